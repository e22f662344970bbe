"""A filter that fails shows no row and says why, in every list of the back office."""

import json

import django_filters
import pytest
from django.contrib.auth.models import Group
from django.test import RequestFactory
from django.urls import URLResolver, get_resolver, reverse
from wagtail.admin.views.generic.base import BaseListingView
from wagtail.documents import get_document_model
from wagtail.models import Page
from wagtail.search.backends import get_search_backend

from association.custom_fields.models import CustomField
from association.custom_fields.services import delete_field
from association.questions.lists import build_list_url
from association.questions.question import Condition
from cms.backoffice.bulk_actions import get_listed_pks
from cms.backoffice.roles import Role
from cms.backoffice.views.listing import RecordIndexView
from cms.security.middleware import MalformedRequestMiddleware
from cms.site.pages.models import MenuAndFooterSettings
from tests import factories

pytestmark = pytest.mark.django_db
NOTICE = "Aucune ligne n’est affichée"
HUGE_ID = "9" * 20


def find_lists(patterns, prefix=""):
    """Yield the path and the view of each list whose URL takes no argument."""
    for pattern in patterns:
        path = prefix + str(pattern.pattern)
        if isinstance(pattern, URLResolver):
            yield from find_lists(pattern.url_patterns, path)
        elif issubclass(getattr(pattern.callback, "view_class", object), BaseListingView) and "<" not in path:
            yield f"/{path}", pattern.callback


def get_bad_queries(filters):
    """Yield, for each filter that is not a free text, the queries that it cannot apply."""
    for name, list_filter in filters.filters.items():
        if isinstance(list_filter, django_filters.DateFromToRangeFilter):
            yield from ({f"{name}_from": day} for day in ("0001-01-01", "jamais"))
        elif isinstance(list_filter, django_filters.NumberFilter):
            yield {name: "supprimé"}
        elif not isinstance(list_filter, django_filters.CharFilter):
            yield from ({name: value} for value in ("supprimé", HUGE_ID))


def build_view(callback, path, user, query):
    request = RequestFactory().get(path, query)
    request.user = user
    view = callback.view_class(**callback.view_initkwargs)
    view.setup(request)
    return view


@pytest.mark.slow
def test_every_list_refuses_every_bad_filter(admin_client, admin_user):
    """Each filter is tried on its view, with rows that would show. Each template is rendered once."""
    lists = {path: view for path, view in find_lists(get_resolver().url_patterns) if "results" not in path}
    assert len(lists) > 80
    assert Group.objects.exists()
    failures = []
    rendered = set()
    for path, callback in lists.items():
        filters = build_view(callback, path, admin_user, {}).filters
        queries = list(get_bad_queries(filters)) if filters else []
        if issubclass(callback.view_class, RecordIndexView):
            queries.append({"custom_999": "oui"})
        for query in queries:
            view = build_view(callback, path, admin_user, query)
            if view.filter_queryset(Group.objects.all()).exists() or not view.filter_errors:
                failures.append((path, query))
        if queries and (templates := str([view.template_name, view.results_template_name])) not in rendered:
            rendered.add(templates)
            if NOTICE not in admin_client.get(path, queries[-1]).text:
                failures.append((path, "no notice"))
    assert failures == []


def test_deleted_tag_empties_the_list_its_export_and_its_mailing(admin_client):
    tag = CustomField.objects.create(label="Visite", kind="tag")
    factories.create_member(factories.OrganisationFactory(custom_values={tag.key: "oui"}))
    factories.create_member(factories.OrganisationFactory())
    url = reverse("organisation:index")
    query = {"question": json.dumps([{"is": "tag", "where": {"tag": [tag.key]}}])}
    not_filters = {"utm_source": "lettre", "p": "1", "ordering": "membership_status", "gone": ""}
    assert admin_client.get(url, query | not_filters).context["items_count"] == 1
    delete_field(field=tag, user=None)
    message = {"subject": "Visite", "body": "Bonjour", "roles": "holder"}
    for response in (
        admin_client.get(url, query),
        admin_client.get(url, query | {"export": "csv"}, follow=True),
        admin_client.post(reverse("organisation:write", query=query), message, follow=True),
    ):
        assert response.context["items_count"] == 0
        assert NOTICE in response.text


def test_filter_of_a_module_that_is_off_fails(staff_client, disable_modules):
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    disable_modules("billing")
    assert NOTICE in client.get(build_list_url("organisation", Condition("due"))).text


def test_select_all_takes_no_page_if_a_filter_fails(admin_client, admin_user):
    for query, is_empty in (({}, False), ({"owner": "987654"}, True)):
        request = admin_client.get(reverse("wagtailadmin_explore", args=[1]), query).wsgi_request
        assert (get_listed_pks(request, Page, "1") == []) is is_empty


def test_year_one_in_a_history_or_an_explorer_is_refused(admin_client):
    history = reverse("college:history", args=[factories.CollegeFactory().pk])
    explorer = reverse("wagtailadmin_explore", args=[1])
    for url, name in ((history, "timestamp_from"), (explorer, "latest_revision_created_at_from")):
        page = admin_client.get(url, {name: "0001-01-01"}).text
        assert "entre 1901 et 2200" in page
        assert NOTICE in page


@pytest.mark.search_index
@pytest.mark.parametrize("text", ["\"d'onco", 'guide"', '"guide d\'onco"'])
def test_wagtail_search_accepts_quotation_marks(text):
    model = get_document_model()
    backend = get_search_backend()
    document = model.objects.create(title="Guide d'onco")
    backend.add(document)
    assert list(backend.autocomplete(text, model)) == [document]
    assert list(backend.search('"', model)) == []


def test_lists_are_in_french_alphabetical_order(admin_client):
    names = ["Centre", "CHP", "clinique", "CMP", "École", "Zénith"]
    for name in reversed(names):
        CustomField.objects.create(label=name)
        factories.create_member(factories.OrganisationFactory(display_name=name))
    members = admin_client.get(reverse("organisation:index")).context["object_list"]
    assert list(map(str, members)) == names
    fields = admin_client.get(reverse("customfield:index"), {"ordering": "-label"}).context["object_list"]
    assert list(map(str, fields)) == names[::-1]


@pytest.mark.parametrize("typed", ["05 61 02 24 00", "0561022400", "05.61.02.24.00", "+33 5 61 02 24 00"])
def test_telephone_number_finds_its_person_and_organisation(admin_client, typed):
    factories.OrganisationFactory(display_name="Clinique du Combiné", phone="05 61 02 24 00")
    factories.create_person(last_name="Standard", phone="05 61 02 24 00")
    factories.create_person(last_name="Voisin", phone="05 61 02 24 01")
    page = admin_client.get(reverse("global_search"), {"q": typed}).text
    assert [name in page for name in ("Combiné", "Standard", "Voisin")] == [True, True, False]


@pytest.mark.parametrize("value", ["9" * 20, "d'o"])
@pytest.mark.parametrize(
    "url",
    [
        "/admin/pages/?owner=",
        "/admin/choose-page/?target_pages[]=",
        "/admin/choose-anchor-link/?parent_page_id=",
        "/admin/course_chooser/chosen-multiple/?id=",
        "/admin/careservice/ecrire/?selected=",
    ],
)
def test_forged_id_is_no_server_error(admin_client, site, url, value):
    assert admin_client.get(url + value).status_code < 500


def test_same_error_about_a_value_of_our_own_is_not_blamed_on_the_client(rf):
    middleware = MalformedRequestMiddleware(lambda request: None)
    for error in (OverflowError(), ValueError("Field 'id' expected a number but got 'ours'.")):
        assert middleware.process_exception(rf.get("/", {"id": "theirs"}), error) is None


def test_form_without_its_hidden_fields_is_a_bad_request(admin_client, site):
    menu = reverse(
        "wagtailsettings:edit", args=["pages", "menuandfootersettings", MenuAndFooterSettings.load().pk]
    )
    for url in (menu, reverse("wagtailadmin_pages:copy", args=[site.home.pk])):
        assert admin_client.post(url).status_code == 400
