"""Tests of who sees a member's page, of its links, and of the order number that it asks for."""

from datetime import date

import pytest
from django.core.cache import cache

from association.finance.journal.models import FinancialYear
from association.finance.services.chorus_pro import correct_references
from association.membership.organisation_page import services
from association.membership.organisation_page.services import Access, get_access
from association.organisations.models import Organisation
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import create_invoice, create_payment
from tests.association.membership.rows import (
    create_contact,
    create_due,
    create_membership,
    create_term,
    reload,
)
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("blank_invoices")]
YEAR = today().year
KIND = "membership.page_link"
DESK = "accueil@ch.invalid"
DIRECTOR = "direction@ch.invalid"
ASSISTANT = "assistante@ch.invalid"
ACCOUNTS = "compta@ch.invalid"
TRAINING = "formation@ch.invalid"
REJECTED = {"rejected_on": today(), "rejection_reason": "Engagement inconnu"}


@shared_fixture
def member():
    membership = create_membership(sector="public", email=DESK)
    create_term(membership.organisation, DIRECTOR)
    for role, address in (("correspondent", ASSISTANT), ("billing", ACCOUNTS), ("training", TRAINING)):
        create_contact(membership.organisation, role=role, email=address)
    return membership


@shared_fixture
def hospital(member):
    return reload(member.organisation)


def give(hospital, number, year=YEAR, service_code="DAF"):
    return services.give_order_number(
        organisation=hospital, year=year, order_number=number, service_code=service_code
    )


def test_each_role_sees_its_own_part(hospital):
    director = hospital.representatives.get().person
    assert get_access(hospital, director) == get_access(hospital, ASSISTANT) == Access(True, True, True)
    assert get_access(hospital, ACCOUNTS) == Access(False, True, False)
    assert get_access(hospital, TRAINING) == Access(False, False, True)
    assert (
        get_access(hospital, factories.create_person())
        == get_access(hospital, None)
        == Access(False, False, False)
    )


def test_mailbox_that_stands_in_for_a_representative_sees_invoices_only_if_it_receives_them():
    clinic = create_membership(email=DESK).organisation
    assert get_access(clinic, DESK) == Access(True, True, False)
    create_contact(clinic, role="billing", email=ACCOUNTS)
    assert get_access(reload(clinic), DESK) == Access(True, False, False)


def test_call_of_a_year_is_that_of_the_member_while_it_is_made_out_to_it(member, hospital):
    create_invoice(organisation=hospital)
    create_due(create_membership(), call={"organisation": hospital})
    create_due(member, year=YEAR + 1, call={"organisation": factories.OrganisationFactory()})
    last = create_due(member, year=YEAR - 1, call={}).invoice
    assert [services.get_call(hospital, YEAR + offset) for offset in (-1, 0, 1)] == [last, None, None]


def test_number_of_next_year_waits_for_this_call_and_a_settled_year_takes_none(member, hospital):
    assert services.get_order_years(hospital) == [YEAR, YEAR + 1]
    hospital.order_number = "EJ-1"
    hospital.order_year = YEAR
    assert services.get_order_years(hospital) == [YEAR]
    call = create_due(member, call={}).invoice
    assert services.get_order_years(hospital) == [YEAR, YEAR + 1]
    create_payment(call)
    assert services.get_order_years(hospital) == [YEAR + 1]
    with pytest.raises(BusinessRuleError, match="n’attend pas"):
        give(hospital, "EJ-2")


@pytest.mark.parametrize(
    ("held_year", "is_called", "given", "expected"),
    [
        (None, False, "EJ-2", "EJ-2"),
        (YEAR, False, "", ""),
        (YEAR - 1, False, "", "EJ-1"),
        (YEAR - 1, True, "EJ-2", "EJ-2"),
        (YEAR + 1, False, "EJ-2", "EJ-2"),
        (YEAR + 1, True, "EJ-2", "EJ-1"),
    ],
)
def test_record_takes_the_number_unless_that_would_lose_the_one_of_another_year(
    member, hospital, held_year, is_called, given, expected
):
    Organisation.objects.update(order_number="EJ-1" if held_year else "", order_year=held_year)
    if is_called:
        create_due(member, call={})
    with record_effects() as effects:
        call = give(hospital, given)
    assert (reload(hospital).order_number, reload(hospital).service_code) == (expected, "DAF")
    assert (call.order_number if call else None) == (given if is_called else None)
    assert (effects.actions[-1], effects.emails, hospital.proposals.count()) == (
        services.ANSWER_ACTION,
        [],
        0,
    )


@pytest.mark.parametrize(
    ("call", "number", "service_code", "words"),
    [
        ({"number": "H2020-0001"}, "EJ-2", "DAF", "DAF. Pour les porter"),
        ({"number": "H2020-0001"}, "EJ-2", "", "vide. Pour les porter"),
        ({"number": "H2020-0001"}, "", "DAF", None),
        ({"deposited_on": today()}, "EJ-2", "DAF", "DAF. Si Chorus Pro"),
        ({"deposited_on": today()}, "EJ-1", "", None),
        ({"issued_on": date(2020, 12, 31)}, "EJ-2", "", "vide. Si Chorus Pro"),
    ],
)
def test_staff_are_told_of_new_references_that_the_call_cannot_take(
    member, hospital, call, number, service_code, words
):
    FinancialYear.objects.create(year=2020, closed_on=today())
    create_due(member, call={"order_number": "EJ-1"} | call)
    assert give(hospital, number, service_code=service_code).order_number == "EJ-1"
    assert [words in proposal.comment for proposal in hospital.proposals.all()] == ([True] if words else [])


def test_number_is_lacking_for_the_public_or_requiring_members_whose_dues_still_need_one(member, hospital):
    create_due(member, 0, YEAR - 1)
    create_due(member, call={})
    audit.record(hospital, services.ANSWER_ACTION, data={"year": YEAR - 1})
    audit.record(hospital, services.ASK_ACTION, data={"year": YEAR})
    clinic = create_membership(requires_order_number=True).organisation
    create_membership(sector="private")
    create_membership(sector="public", order_number="EJ-1", order_year=YEAR)
    audit.record(create_membership(sector="public").organisation, services.ANSWER_ACTION, data={"year": YEAR})
    for amount, call in ((0, None), (9, {"order_number": "EJ-1"}), (9, {"deposited_on": today()})):
        create_due(create_membership(sector="public"), amount, call=call)
    assert set(services.get_members_without_order_number(YEAR)) == {hospital, clinic}
    assert services.get_members_without_order_number(YEAR, only=clinic) == [clinic]


def test_number_is_asked_once_a_day_of_the_office_or_else_of_the_usual_recipient(hospital):
    clinic = create_membership(email="a@clinique.invalid").organisation
    unreachable = create_membership().organisation
    with record_effects() as effects:
        for _ in range(2):
            assert services.ask_order_numbers(year=YEAR, organisations=[hospital, clinic, unreachable]) == 2
    assert effects.emails == [(KIND, address) for address in (clinic.email, ASSISTANT, ACCOUNTS)]
    assert services.get_request_days(YEAR) == {hospital.pk: today(), clinic.pk: today()}
    with pytest.raises(BusinessRuleError, match="Aucun adhérent"):
        services.ask_order_numbers(year=YEAR, organisations=[unreachable])


def test_call_awaits_its_number_while_a_member_that_was_asked_is_silent(member, hospital):
    answered, unasked = (create_membership(sector="public") for _ in range(2))
    calls = [create_due(row, call={}).invoice for row in (member, answered, unasked)]
    for organisation in (hospital, answered.organisation):
        audit.record(organisation, services.ASK_ACTION, data={"year": YEAR})
    audit.record(answered.organisation, services.ANSWER_ACTION, data={"year": YEAR})
    assert (
        services.get_calls_awaiting_order_number([*calls, create_invoice(organisation=hospital)]) == calls[:1]
    )


def test_chosen_readers_get_their_link_and_only_those_who_see_invoices_read_of_a_rejection(member, hospital):
    create_due(member, call=REJECTED)
    with record_effects() as effects:
        services.send_page_links(organisation=hospital, addresses=[ACCOUNTS, TRAINING, "x@ch.invalid"])
    told = {message.address: "Engagement inconnu" in message.text for message in effects.messages}
    assert (told, effects.actions) == ({ACCOUNTS: True, TRAINING: False}, ["membership.send_page_link"])
    with pytest.raises(BusinessRuleError, match="organisation admise"):
        services.send_page_links(organisation=create_membership("candidate").organisation, addresses=[])


@pytest.mark.parametrize(
    ("fields", "then"),
    [
        ({}, None),
        (REJECTED, create_payment),
        (REJECTED, lambda call: correct_references(invoice=call, order_number="2")),
    ],
)
def test_call_that_is_accepted_paid_or_corrected_is_not_shown_as_rejected(member, hospital, fields, then):
    assert services.get_call_to_correct(hospital) is None
    call = create_due(member, call=fields).invoice
    if then:
        then(call)
    assert services.get_call_to_correct(hospital) is None


def test_link_is_sent_on_request_only_to_those_who_may_open_the_page(hospital):
    cache.clear()
    create_membership(email="a@clinique.invalid")
    with record_effects() as effects:
        for address in (DIRECTOR, ACCOUNTS, ACCOUNTS, "a@clinique.invalid", DESK, "x@ch.invalid"):
            services.send_requested_links(address=address)
    assert effects.emails == [
        (KIND, address) for address in ("a@clinique.invalid", ACCOUNTS, ACCOUNTS, DIRECTOR)
    ]
    assert effects.actions == []


def test_references_go_on_the_invoice_that_they_were_given_for_even_in_a_closed_year(member, hospital):
    FinancialYear.objects.create(year=2020, closed_on=today())
    fields = {"order_number": "EJ-OLD", "issued_on": date(2020, 12, 31)} | REJECTED
    rejected = create_due(member, year=2020, call=fields).invoice
    current = create_due(member, call={}).invoice
    assert services.get_call_to_correct(hospital) == rejected
    with record_effects() as effects:
        services.give_references(
            organisation=hospital, invoice=rejected, order_number="EJ-2", service_code=""
        )
    assert (effects.actions, effects.emails) == (["finance.chorus_pro", services.ANSWER_ACTION], [])
    assert [reload(row).order_number for row in (rejected, current, hospital)] == ["EJ-2", "", ""]
    assert services.get_call_to_correct(hospital) is None


def test_only_its_own_unpaid_invoices_that_are_not_deposited_take_a_members_references(hospital):
    create_payment(paid := create_invoice(organisation=hospital))
    for invoice in (
        paid,
        create_invoice(organisation=hospital, deposited_on=today()),
        create_invoice(organisation=hospital, number="H2020-0001"),
        create_invoice(organisation=factories.OrganisationFactory()),
    ):
        with pytest.raises(BusinessRuleError, match="ne change plus"):
            services.give_references(
                organisation=hospital, invoice=invoice, order_number="1", service_code=""
            )


@pytest.mark.parametrize("number", ["EJ-2", ""])
def test_balance_taken_over_by_a_public_member_awaits_an_answer_of_its_own(hospital, number):
    balance = create_due(create_membership(), call={"organisation": hospital}).invoice
    clinic = create_membership(sector="private").organisation
    private = create_due(create_membership(), call={"organisation": clinic}).invoice
    give(hospital, "EJ-1")
    assert services.get_calls_awaiting_order_number([reload(balance), private]) == [balance]
    with record_effects() as effects:
        services.send_page_links(organisation=hospital, addresses=[ACCOUNTS])
    assert balance.number in effects.messages[0].subject
    services.give_references(organisation=hospital, invoice=balance, order_number=number, service_code="DAF")
    assert (reload(balance).order_number, reload(hospital).order_number) == (number, "EJ-1")
    assert services.get_calls_awaiting_order_number([reload(balance)]) == []
