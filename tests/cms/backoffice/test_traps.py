"""Pitfalls of Wagtail's generic views that RecordViewSet prevents.

Pitfall 1, a missing permission check, is covered by tests/project/test_permissions.py.
"""

import csv
import io

import openpyxl
import pytest
from django.urls import NoReverseMatch, reverse
from wagtail.admin.views.bulk_action.registry import bulk_action_registry
from wagtail.admin.viewsets import viewsets
from wagtail.admin.viewsets.chooser import ChooserViewSet
from wagtail.admin.viewsets.model import ModelViewSet
from wagtail.log_actions import LogContext, log
from wagtail.models import RevisionMixin
from wagtail.users.views.groups import GroupViewSet
from wagtail.users.views.users import UserViewSet

from association.membership.models import College
from association.questions.lists import build_list_url
from association.questions.question import Condition
from care.facilities.models import DeclaredActivity
from cms.backoffice.choosers import RecordChooserViewSet
from cms.backoffice.roles import Role
from cms.backoffice.viewsets import RecordViewSet
from cms.core.models import AuditEntry
from tests.cms.backoffice.helpers import get_edit_data
from tests.cms.backoffice.test_list_costs import LISTS
from tests.factories import CollegeFactory, OrganisationFactory, UserFactory
from tests.packages import is_ours
from tests.queries import CapturedQueries

pytestmark = pytest.mark.django_db

NOT_EXPORTED = {
    "questionnaire": "Each questionnaire exports its own answers.",
    "seat": "Seats have no list: they are shown on the page of their body, and exported with the mandates.",
    "declaredactivity": "Facilities declare these figures on the promise that they stay in the back office.",
}


def get_project_viewsets(kind):
    reverse("wagtailadmin_home")  # Loading the URLconf registers the viewsets.
    return [
        viewset
        for viewset in viewsets.viewsets
        if isinstance(viewset, kind)
        and is_ours(type(viewset))
        and not isinstance(viewset, UserViewSet | GroupViewSet)  # These are Wagtail's own, with added checks.
    ]


@pytest.fixture
def administrator(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


def test_all_record_viewsets_share_base_class():
    assert get_project_viewsets(ModelViewSet)
    for viewset in get_project_viewsets(ModelViewSet):
        assert isinstance(viewset, RecordViewSet), viewset
        assert viewset.inspect_view_enabled
        assert not viewset.copy_view_enabled
        assert not issubclass(viewset.model, RevisionMixin), "autosaved onto the live row (trap 3)"


def test_every_list_has_an_export_or_a_reason_to_have_none():
    assert {viewset.name for viewset in get_project_viewsets(RecordViewSet) if not viewset.export} == set(
        NOT_EXPORTED
    )


def test_list_without_export_columns_neither_offers_nor_serves_an_export(client):
    client.force_login(UserFactory(is_superuser=True))
    activity = DeclaredActivity._meta.get_field("activity").related_model.objects.first()
    declared = DeclaredActivity.objects.create(
        organisation=OrganisationFactory(), activity=activity, year=2025, count=12
    )
    url = reverse("declaredactivity:index")
    assert "Exporter" not in client.get(url).text
    for query in ("", "&shown=1", f"&selected={declared.pk}"):
        assert client.get(f"{url}?export=csv{query}").status_code == 404


def test_trap_2_organisation_list_has_no_bulk_action(administrator):
    OrganisationFactory.create_batch(3)
    page = administrator.get(build_list_url("organisation")).text
    assert "data-bulk-action" not in page


def test_trap_2_records_have_no_bulk_action_of_wagtail(client):
    client.force_login(UserFactory(is_superuser=True))

    def request_deletion(record):
        url = reverse("wagtail_bulk_action", args=[record._meta.app_label, record._meta.model_name, "delete"])
        return client.get(url, {"id": record.pk})

    assert request_deletion(UserFactory()).status_code == 200, "the URL works where there is such an action"
    assert request_deletion(OrganisationFactory()).status_code == 404
    for viewset in get_project_viewsets(RecordViewSet):
        options = viewset.model._meta
        assert not bulk_action_registry.get_bulk_actions_for_model(options.app_label, options.model_name)


def test_trap_3_autosave_is_disabled_for_records(administrator):
    url = reverse("organisation:edit", args=[OrganisationFactory().pk])
    assert "w-autosave-interval" not in administrator.get(url).text


@pytest.mark.parametrize(
    ("viewset", "kind"),
    [("organisation", "xlsx"), ("college", "csv"), ("partnership", "csv")],
)
def test_trap_5_export_has_headers_all_rows_and_constant_queries(administrator, viewset, kind):
    create_row, _ = LISTS[f"{viewset}:index"]
    for rank in range(2):
        create_row(rank)
    url = reverse(f"{viewset}:index") + f"?export={kind}"
    administrator.get(url)  # The first request also writes to the session.
    with CapturedQueries() as small_export_queries:
        assert len(read_export_rows(administrator.get(url))) == 3
    for rank in range(2, 4):
        create_row(rank)
    with CapturedQueries() as large_export_queries:
        table = read_export_rows(administrator.get(url))
    assert len(table) == 5
    assert all(heading and heading[0].isupper() for heading in table[0])
    assert len(large_export_queries) == len(small_export_queries)


@pytest.mark.parametrize("kind", ["csv", "xlsx"])
def test_trap_6_export_escapes_formulas(administrator, kind):
    OrganisationFactory(display_name="=HYPERLINK(1)", city="@SUM(1)", phone="+33 5 61")
    response = administrator.get(reverse("organisation:index") + f"?question=[]&export={kind}")
    if kind == "csv":
        cells = [cell for row in read_export_rows(response) for cell in row]
        assert "'=HYPERLINK(1)" in cells
        assert not [cell for cell in cells if cell.startswith(("=", "+", "-", "@"))]
    else:
        workbook = openpyxl.load_workbook(io.BytesIO(response.content))
        assert not [c for row in workbook.active.iter_rows() for c in row if c.data_type == "f"]


def test_trap_6_wagtail_report_export_escapes_formulas(client):
    client.force_login(UserFactory(is_superuser=True))
    college = CollegeFactory(name="=cmd()")
    with LogContext(user=UserFactory(first_name="@SUM(1)", last_name="")):
        log(college, "wagtail.create")
    response = client.get(reverse("wagtailadmin_reports:site_history") + "?export=csv")
    body = b"".join(response.streaming_content).decode()
    assert "'=cmd()" in body
    cells = [cell for row in csv.reader(io.StringIO(body)) for cell in row]
    assert not [cell for cell in cells if cell.startswith(("=", "+", "-", "@"))]


def test_trap_7_viewset_log_actions_are_registered():
    """The log actions of services are covered by the tests of those services."""
    college = CollegeFactory()
    for action in ("wagtail.create", "wagtail.edit", "wagtail.delete", "backoffice.edit"):
        assert log(college, action).action == action


def test_trap_8_an_edit_logs_what_it_changes(administrator):
    organisation = OrganisationFactory(city="Toulouse", department_id="31", phone="05 61 00 00 00")
    url = reverse("organisation:edit", args=[organisation.pk])
    data = get_edit_data(administrator, url, city="Blagnac", phone="")
    response = administrator.post(url, data)
    assert response.status_code == 302, response.context["form"].errors
    entry = AuditEntry.objects.for_instance(organisation).get()
    assert entry.action == "backoffice.edit"
    assert entry.values == {"city": ["Toulouse", "Blagnac"], "phone": ["05 61 00 00 00", ""]}
    assert entry.user.groups.get().name == Role.MEMBERSHIP_ADMINISTRATOR.label


def test_trap_8_log_shows_labels_of_related_records_and_child_rows(administrator):
    parent = OrganisationFactory(display_name="Groupe hospitalier")
    organisation = OrganisationFactory(kind="site")
    url = reverse("organisation:edit", args=[organisation.pk])
    contact = {
        "contacts-TOTAL_FORMS": 1,
        "contacts-0-label": "Secrétariat",
        "contacts-0-phone": "05 61 11 11 11",
    }
    data = get_edit_data(administrator, url, parent=parent.pk) | contact | {"contacts-0-ORDER": 1}
    response = administrator.post(url, data)
    assert response.status_code == 302, response.context["form"].errors
    values = AuditEntry.objects.for_instance(organisation).get().values
    assert values["parent"] == [None, "Groupe hospitalier"]
    assert values["contacts"] == [[], ["Secrétariat, 05 61 11 11 11"]]


def test_trap_8_an_edit_that_changes_nothing_is_not_logged(administrator):
    organisation = OrganisationFactory(department_id="31")
    url = reverse("organisation:edit", args=[organisation.pk])
    assert administrator.post(url, get_edit_data(administrator, url)).status_code == 302
    assert not AuditEntry.objects.for_instance(organisation).exists()


def test_trap_10_all_choosers_extend_record_chooser_viewset():
    assert get_project_viewsets(ChooserViewSet)
    for viewset in get_project_viewsets(ChooserViewSet):
        assert isinstance(viewset, RecordChooserViewSet), viewset


def test_chooser_search_ignores_accents(administrator):
    OrganisationFactory(display_name="Hôpital Saint-Éloi")
    OrganisationFactory(display_name="Clinique des Tilleuls")
    page = administrator.get(reverse("organisation_chooser:choose_results") + "?q=hopital eloi").text
    assert "Saint-Éloi" in page
    assert "Tilleuls" not in page


@pytest.mark.parametrize("view", ["copy", "delete", "usage"])
def test_records_have_no_copy_usage_or_default_delete_url(view):
    organisation = OrganisationFactory()
    for viewset in get_project_viewsets(RecordViewSet):
        if viewset.delete_enabled and view == "delete":
            continue
        with pytest.raises(NoReverseMatch):
            reverse(viewset.get_url_name(view), args=[organisation.pk])


def test_a_list_is_searched_word_by_word(administrator):
    College.objects.all().delete()
    CollegeFactory(name="Établissements autorisés", short_name="Autorisés")
    CollegeFactory(name="Établissements associés", short_name="Associés")
    page = administrator.get(reverse("college:index") + "?q=associés établissements").text
    rows = page.partition("<tbody>")[2]
    assert "Établissements associés" in rows
    assert "Établissements autorisés" not in rows


def test_a_filtered_list_exports_what_it_shows(administrator):
    OrganisationFactory(display_name="Un site", kind="site")
    OrganisationFactory(display_name="Une entité")
    table = read_export_rows(
        administrator.get(build_list_url("organisation", Condition("kind", {"kind": ["site"]}), export="csv"))
    )
    assert [row[1] for row in table[1:]] == ["Un site"]


def read_export_rows(response):
    """Return the rows of an export, headers first."""
    assert response.status_code == 200
    if response["Content-Type"].startswith("text/csv"):
        text = b"".join(response.streaming_content).decode("utf-8-sig")
        return list(csv.reader(io.StringIO(text), delimiter=";"))
    workbook = openpyxl.load_workbook(io.BytesIO(response.content))
    return [list(row) for row in workbook.active.iter_rows(values_only=True)]
