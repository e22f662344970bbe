"""Tests of the rates of a year, of who is left to call, and of the call of all members."""

import pytest
from django_tasks_db.models import DBTaskResult

from association.custom_fields.models import CustomField
from association.finance.models import FinanceSettings
from association.membership.dues.services import years
from association.membership.models import Due, DuesRate
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.documents.models import IssuedDocument
from cms.site.pages.models import NetworkSettings
from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.association.finance.rows import ago
from tests.association.membership.dues_factories import AG, create_rate
from tests.association.membership.rows import create_due, create_membership, reload
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
YEAR = today().year
BILLING = "compta@ch.invalid"


@shared_fixture
def members():
    """A member that has a billing address, and one that has no address."""
    set_finance_settings()
    return [create_membership(billing_email=BILLING), create_membership()]


@pytest.fixture
def closing(monkeypatch):
    """Last year is still being closed."""
    monkeypatch.setattr(years, "get_working_year", lambda: YEAR - 1)


def test_rates_replace_those_of_their_college_and_year_and_only_changes_are_logged():
    changed, same, new = factories.CollegeFactory.create_batch(3)
    for college, year in ((changed, YEAR + 1), (changed, YEAR), (same, YEAR)):
        create_rate(college, "120", year)
    amounts = {changed: 150, same: 120, new: 30}
    with record_effects() as effects:
        years.set_rates(
            rates=[DuesRate(college=row, year=YEAR, amount=amounts[row], decision=AG) for row in amounts]
        )
    assert {rate.college: rate.amount for rate in DuesRate.objects.filter(year=YEAR)} == amounts
    assert (effects.actions, effects.entries[0].data["fields"]) == (
        ["wagtail.edit", "wagtail.create"],
        ["amount"],
    )


def test_members_of_a_college_that_pays_nothing_that_year_are_not_to_prepare():
    free, paying, by_bracket = (create_membership(college=factories.CollegeFactory()) for _ in range(3))
    for member, amount, year in (
        (free, 0, YEAR),
        (paying, 0, YEAR - 1),
        (paying, 9, YEAR),
        (by_bracket, 0, YEAR),
    ):
        rate = create_rate(member.college_periods.get().college, amount, year)
    rate.bracket_field = CustomField.objects.create(label="Lits", kind="number")
    rate.save()
    assert set(years.get_members_to_prepare(YEAR)) == {paying, by_bracket}


def test_next_year_is_open_once_it_has_a_due(members, closing):
    create_due(members[0], year=YEAR - 1)
    assert years.get_open_years() == [YEAR, YEAR - 1]
    create_due(members[0], year=YEAR + 1)
    assert years.get_open_years() == [YEAR, YEAR - 1, YEAR + 1]


def test_year_is_called_once_it_has_a_call_and_the_imported_ones_of_a_past_year_do_not_count(members):
    create_due(members[0], year=YEAR - 2, call={})
    create_due(members[0], year=YEAR - 1, call={"number": "H2020-0001"})
    create_due(members[0], year=YEAR, call={"number": "H2020-0002"})
    create_due(members[0], year=YEAR + 1)
    assert [years.is_called(YEAR + offset) for offset in (-2, -1, 0, 1)] == [True, False, True, False]


@pytest.mark.parametrize(
    ("is_this_year_done", "last_year", "expected"),
    [(False, {"call": {}}, YEAR), (True, None, YEAR), (True, {}, YEAR - 1), (True, {"call": {}}, YEAR - 1)],
)
def test_year_to_call_is_the_first_open_one_that_has_members_left(
    members, closing, is_this_year_done, last_year, expected
):
    if is_this_year_done:
        for member in members:
            create_due(member, 0)
    if last_year is not None:
        create_due(members[0], year=YEAR - 1, **last_year)
    assert years.get_year_to_call() == expected


def test_member_is_missed_by_a_call_only_once_that_year_is_called(members, closing):
    create_due(members[0], call={})
    assert years.get_members_missed_by_call() == [(YEAR, members[1])]


def test_chosen_dues_are_called_with_the_words_of_the_network(members):
    chosen, other = (create_due(member) for member in members)
    with record_effects() as effects:
        result = years.call_all(year=YEAR, only=[chosen.pk], due_on=today(), opening="Chers adhérents")
    assert (result, effects.emails) == (years.CallResult(1, 1, ""), [("finance.invoice", BILLING)])
    assert (reload(chosen).invoice.due_on, reload(other).invoice) == (today(), None)
    assert NetworkSettings.objects.get().dues_call_opening == "Chers adhérents"
    assert effects.actions == ["wagtail.edit", "finance.issue", "membership.call_due"]


@pytest.mark.parametrize(("limit", "emails"), [(2, [("finance.invoice", BILLING)]), (1, [])])
def test_large_call_leaves_its_files_and_emails_to_the_worker(members, monkeypatch, limit, emails):
    monkeypatch.setattr(years, "MAX_IMMEDIATE_CALLS", limit)
    for member in members:
        create_due(member)
    with record_effects() as effects:
        assert years.call_all(year=YEAR) == years.CallResult(called_count=2, email_count=1, errors="")
    assert (effects.emails, IssuedDocument.objects.count()) == (emails, len(emails))
    assert DBTaskResult.objects.filter(task_path__endswith="send_invoice").count() == (0 if emails else 2)


def test_call_needs_dues_a_deadline_to_come_and_a_way_to_pay(members):
    create_due(members[0])
    with pytest.raises(BusinessRuleError, match="Aucune cotisation"):
        years.call_all(year=YEAR - 1)
    with pytest.raises(BusinessRuleError, match="date de l’appel"):
        years.call_all(year=YEAR, due_on=ago(1))
    FinanceSettings.objects.update(iban="")
    with pytest.raises(BusinessRuleError, match="comment payer"):
        years.call_all(year=YEAR)
    assert Due.objects.get().invoice is None


@pytest.mark.parametrize(("limit", "ending"), [(2, r"n° \d+$"), (1, "pour 1 autres")])
def test_call_that_fails_for_every_due_gives_the_first_reasons(members, monkeypatch, limit, ending):
    def refuse(due, **options):
        raise BusinessRuleError(f"Refus n° {due.pk}")

    monkeypatch.setattr(years, "MAX_REPORTED_ERRORS", limit)
    monkeypatch.setattr(years.dues, "call_due", refuse)
    for member in members:
        create_due(member)
    with pytest.raises(BusinessRuleError, match=ending):
        years.call_all(year=YEAR)
