"""Tests of what every list offers: choice of columns, exports and bulk actions."""

from datetime import date, datetime

import pytest
from django.urls import reverse

from association.membership.dues.rules import DueState
from association.membership.dues.services import dues
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.security.models import SecurityEvent
from tests import factories
from tests.association.membership.dues_factories import create_called_due, create_prepared_due, reload_due
from tests.cms.backoffice.test_traps import read_export_rows
from tests.shared_fixtures import shared_fixture
from training.charter.models import CharterText

pytestmark = pytest.mark.django_db


@pytest.fixture
def administrator(staff_client):
    return staff_client(Role.MEMBERSHIP_ADMINISTRATOR)


@shared_fixture
def members():
    return [
        factories.create_member(factories.OrganisationFactory(display_name=name, city=city))
        for name, city in (("Clinique A", "Albi"), ("Clinique B & C", "<b>Dax"))
    ]


def get_table_body(response):
    return response.text.split("<tbody>")[1].split("</tbody>")[0]


def test_columns_of_the_url_replace_the_default_ones(administrator, members):
    url = reverse("organisation:index")
    assert "Albi" not in get_table_body(administrator.get(url))
    body = get_table_body(administrator.get(url, {"columns": ["town", "unknown"]}))
    assert "Clinique A" in body and "Albi" in body and "&lt;b&gt;Dax" in body
    assert "w-status" not in body


def test_column_requires_the_permission_of_the_export(administrator, staff_client):
    person = factories.create_person()
    person.declarations.create(declared_on="2020-03-02", valid_until="2021-03-02", source="paper")
    url = reverse("person:index")
    query = {"columns": "declaration-valable-jusquau"}
    assert "01/03/2021" in get_table_body(administrator.get(url, query))
    reader = staff_client(Role.NEWSLETTER_MANAGER)
    assert "01/03/2021" not in get_table_body(reader.get(url, query))
    assert len(read_export_rows(reader.get(url, query | {"export": "csv", "shown": 1}))[0]) == 1


def test_export_of_the_screen_has_its_rows_order_and_columns(administrator, members):
    query = {"columns": "town", "ordering": "-display_name", "export": "csv", "shown": 1}
    rows = read_export_rows(administrator.get(reverse("organisation:index"), query))
    assert rows == [["Nom affiché", "Commune"], ["Clinique B & C", "<b>Dax"], ["Clinique A", "Albi"]]


def test_export_of_a_selection_ignores_malformed_keys(administrator, members):
    query = {
        "columns": "town",
        "export": "xlsx",
        "shown": 1,
        "selected": [members[0].organisation_id, "x", "", "9" * 30],
    }
    assert read_export_rows(administrator.get(reverse("organisation:index"), query))[1:] == [
        ["Clinique A", "Albi"]
    ]


def test_list_of_dues_opens_the_workbook_of_members(administrator):
    assert reverse("imports:upload", args=["memberships"]) in administrator.get(reverse("due:index")).text


def test_record_that_cannot_be_edited_offers_it_neither_in_its_list_nor_on_its_page(admin_client):
    adopted = CharterText.objects.create(version=90, adopted_on=date(2020, 1, 6), decision="Conseil")
    draft = CharterText.objects.filter(adopted_on=None).first() or CharterText.objects.create(version=91)
    pages = [reverse("chartertext:inspect", args=[text.pk]) for text in (adopted, draft)]
    shown = [admin_client.get(url).text for url in (reverse("chartertext:index"), *pages)]
    assert [reverse("chartertext:edit", args=[adopted.pk]) in page for page in shown] == [False] * 3
    assert [reverse("chartertext:edit", args=[draft.pk]) in page for page in shown] == [True, False, True]


def test_export_of_the_screen_keeps_amounts_and_dates(administrator):
    create_called_due(due_on=date(2100, 1, 1), amount="1250.50")
    query = {"columns": ["amount", "due_on"]}
    body = get_table_body(administrator.get(reverse("due:index"), query))
    assert "250,50" in body and "€" in body and "01/01/2100" in body
    rows = read_export_rows(administrator.get(reverse("due:index"), query | {"export": "xlsx", "shown": 1}))
    assert rows[1][1:] == [1250.5, datetime.fromisoformat("2100-01-01")]


def test_export_without_identifying_columns_still_counts_its_people(administrator):
    factories.create_representative(
        factories.create_person(email="anne@chu.invalid"), factories.create_member().organisation
    )
    administrator.get(reverse("organisation:index"), {"columns": "none", "export": "csv", "shown": 1})
    event = SecurityEvent.objects.get(kind=SecurityEvent.Kind.EXPORTED)
    assert (event.row_count, event.person_count) == (1, 1)


def test_bulk_preview_leaves_out_records_whose_state_forbids_the_action(administrator):
    due = create_prepared_due()
    exempt = create_prepared_due()
    dues.exempt_due(due=exempt, reason="x", user=None)
    response = administrator.get(reverse("due:exonerer_bulk"), {"selected": [due.pk, exempt.pk], "q": "a"})
    assert response.context["selected_keys"] == [str(due.pk)]
    assert "ne sont plus dus" in response.text and "1 ligne ignorée" in response.text
    assert response.context["back_url"] == reverse("due:index") + "?q=a"


def test_bulk_action_validates_its_form_then_reports_each_record(administrator, monkeypatch):
    refused = create_prepared_due()
    accepted = create_prepared_due()
    unselected = create_prepared_due()

    def exempt(*, due, **arguments):
        if due == refused:
            raise BusinessRuleError("Une règle l’interdit.")
        dues.exempt_due(due=due, **arguments)

    url = reverse("due:exonerer_bulk")
    data = {"selected": [refused.pk, accepted.pk]}
    monkeypatch.setattr(
        "association.membership.dues.backoffice.dues_actions.ExemptFromDueView.service", staticmethod(exempt)
    )
    assert "reason" in administrator.post(url, data).context["form"].errors
    response = administrator.post(url, data | {"reason": "Décision du bureau"}, follow=True)
    assert "1 ligne sur 2" in response.text and "Une règle l’interdit." in response.text
    assert [reload_due(due).state == DueState.EXEMPT for due in (refused, accepted, unselected)] == [
        False,
        True,
        False,
    ]


def test_bulk_action_is_applied_once_per_confirmation_page(administrator, monkeypatch):
    calls = []
    monkeypatch.setattr(
        "association.membership.dues.backoffice.dues_actions.ExemptFromDueView.service",
        staticmethod(lambda **arguments: calls.append(arguments)),
    )
    url = f"{reverse('due:exonerer_bulk')}?q=a&selected={(key := create_prepared_due().pk)}"

    def open_confirmation():
        return {"selected": key, "reason": "x", "token": administrator.get(url).context["token"]}

    data = open_confirmation()
    result_url = administrator.post(url, data).url
    assert administrator.post(url, data).url == result_url
    for _ in range(2):
        result = administrator.get(result_url)
        assert "1 ligne sur 1" in result.text and result.context["back_url"] == reverse("due:index") + "?q=a"
    assert len(calls) == 1
    assert "sentences" not in str(administrator.session.load()), "the outcomes name people"

    administrator.post(url, open_confirmation())
    assert len(calls) == 2


def test_bulk_action_requires_the_permission_of_the_transition(staff_client):
    membership = factories.create_candidate()
    url = reverse("organisation:admettre_bulk")
    reader = staff_client(Role.GOVERNANCE_SECRETARY)
    assert url not in reader.get(reverse("organisation:index")).text
    assert reader.post(url, {"selected": membership.organisation_id}).url == reverse("wagtailadmin_home")
