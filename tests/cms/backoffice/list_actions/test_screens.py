"""Tests of the screens of list actions: the form, the preview, the confirmation and the report."""

import pytest
from django.urls import reverse

from association.correspondence.models import Correspondence
from association.correspondence.services import queue_message_emails
from association.custom_fields.models import CustomField
from association.people.models import Person
from cms.backoffice.models import ListActionRun
from cms.backoffice.roles import Role
from cms.backoffice.transitions import STALE_PREVIEW_MESSAGE
from cms.backoffice.views import listing
from cms.core.modules import Module
from cms.security.models import SecurityEvent
from tests import factories
from tests.shared_fixtures import shared_fixture


@shared_fixture
def people():
    return [
        factories.create_person(first_name="Ada", last_name="Zed", email="ada@chu.invalid"),
        factories.create_person(first_name="Bea", last_name="Zed"),
    ]


@shared_fixture
def tag():
    return CustomField.objects.create(target="people.person", label="Vœux", kind=CustomField.Kind.TAG)


@pytest.fixture
def office(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


def get_confirmation(preview):
    context = preview.context
    return dict(context["form_values"]) | {"token": context["token"], "previewed": context["preview"].digest}


def get_tagged(tag):
    return sorted(Person.objects.filter(custom_values__has_key=tag.key).values_list("first_name", flat=True))


def test_action_is_previewed_confirmed_once_and_undone(office, staff_client, people, tag):
    url = reverse("person:etiqueter_bulk", query={"q": "Zed", "shown": 1})
    assert "Pour 2 lignes" in office.get(url).text
    first_preview = office.post(url, {"tag": tag.key})
    assert "Ada Zed" in first_preview.text and "Aucun e-mail" in first_preview.text

    factories.create_person(first_name="Cyd", last_name="Zed")
    preview = office.post(url, get_confirmation(first_preview))
    assert preview.context["form"].non_field_errors() == [STALE_PREVIEW_MESSAGE]
    assert get_tagged(tag) == []

    report_url = office.post(url, get_confirmation(preview)).url
    assert office.post(url, get_confirmation(preview)).url == report_url
    assert get_tagged(tag) == ["Ada", "Bea", "Cyd"]
    report = office.get(report_url)
    assert "3 lignes sur 3" in report.text and people[0].get_backoffice_url() in report.text
    assert report_url in office.get(reverse("list_action_runs")).text

    factories.create_person(first_name="Dee", last_name="Zed", custom_values={tag.key: "yes"})
    undo_url = report.context["undo_button"].url
    preview = office.post(undo_url, office.get(undo_url).context["form"].initial)
    office.post(undo_url, get_confirmation(preview))
    assert get_tagged(tag) == ["Dee"]

    colleague = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    assert [colleague.get(url).status_code for url in (report_url, undo_url)] == [404, 404]
    assert report_url not in colleague.get(reverse("list_action_runs")).text


def test_action_takes_only_ticked_rows_and_nobody_from_a_failing_question(office, people, tag):
    url = reverse("person:etiqueter_bulk", query={"selected": people[1].pk})
    confirmation = get_confirmation(office.post(url, {"tag": tag.key}))
    assert office.post(f"{url}&question=x", confirmation).url == f"{reverse('person:index')}?question=x"
    assert get_tagged(tag) == []
    office.post(url, confirmation)
    assert get_tagged(tag) == ["Bea"]


def test_actions_of_a_module_that_is_off_are_gone(office, people, disable_modules):
    url = reverse("person:changer-de-groupe_bulk")
    assert url in office.get(reverse("person:index")).text
    disable_modules(Module.GROUPS)
    assert url not in office.get(reverse("person:index")).text
    assert office.get(url).status_code == 404


def test_long_export_is_prepared_then_logged_when_downloaded(office, people, monkeypatch, empty_storages):
    monkeypatch.setattr(listing, "MAX_DIRECT_EXPORT_ROWS", 1)
    url = office.get(reverse("person:index"), {"q": "Zed", "export": "csv"}).url
    preview = office.post(url, office.get(url).context["form"].initial)
    report = office.post(url, get_confirmation(preview), follow=True)
    assert b"ada@chu.invalid" in office.get(report.context["file_url"]).getvalue()
    assert SecurityEvent.objects.get(kind=SecurityEvent.Kind.EXPORTED).person_count == 2


def test_message_goes_to_the_rows_shown_and_reports_who_was_left_out(office, people):
    url = reverse("person:write", query={"q": "Zed"})
    message = {"subject": "Vœux", "body": "Bonne année", "previewed": office.get(url).context["previewed"]}
    factories.create_person(first_name="Cyd", last_name="Zed", email="cyd@chu.invalid")
    page = office.post(url, message)
    assert page.context["form"].non_field_errors() == [STALE_PREVIEW_MESSAGE]

    office.post(url, message | {"previewed": page.context["previewed"]})
    queue_message_emails.call(Correspondence.objects.get().pk)
    report = office.get(ListActionRun.objects.get().get_backoffice_url())
    assert "2 lignes sur 3" in report.text and "Aucune adresse e-mail." in report.text
