"""What the events of a person or an organisation do to a coming registration, and their undo."""

from datetime import timedelta
from decimal import Decimal

import pytest

from association.finance.models import Invoice
from association.finance.services.payments import record_payment
from association.involvements.events import EventKind
from association.life_events.plans import plan_event
from association.life_events.services import Choice
from association.life_events.undoing import cancel_event
from cms.core.dated import today
from tests import factories
from tests.association.life_events.helpers import build_event, enter_event
from tests.effects import record_effects
from tests.training.registration.helpers import get_counts, move_to_past
from tests.training.rows import (
    OTHER_SIRET,
    create_claim,
    create_hospital,
    create_line,
    create_nurse,
    create_order,
    create_seat,
    create_ticket,
    issue_for,
    list_live_invoices,
    list_states,
    mark,
    refused,
    reload,
    sent,
    update,
)
from training.billing.services.fees import get_order_fees, save_order_payer
from training.catalogue.models import TrainingNeed
from training.registration.services import employers, reinstating


@pytest.fixture
def manager():
    return factories.UserFactory(is_superuser=True)


@pytest.fixture
def hospital():
    return create_hospital(name="CH du Tarn")


@pytest.fixture
def clinic():
    return create_hospital(OTHER_SIRET, name="Clinique du Lac")


@pytest.fixture
def seat(event, hospital):
    """The seat of Anne Aubry, which her hospital is to pay."""
    person = create_nurse("Aubry")
    person.affiliations.create(organisation=hospital, start_on=today() - timedelta(days=400), main=True)
    fee = {"payer": "employer", "billing_email": "compta@tarn.invalid"}
    return create_seat(event, person, fee=fee, organisation=hospital)


def move(seat, clinic, user=None, outcome=None):
    fields = {"organisation": seat.organisation, "new_organisation": clinic, "details": {"function": "IDE"}}
    return enter_event(EventKind.EMPLOYER, seat.person, user=user, choose={"registration": outcome}, **fields)


def get_item(event, code="registration"):
    return next((item for item in plan_event(event, None) if item.involvement_code == code), None)


def plan_move(seat, clinic, **fields):
    fields = {"organisation": seat.organisation, "new_organisation": clinic, "details": {}} | fields
    return get_item(build_event(EventKind.EMPLOYER, seat.person, **fields))


def test_seat_not_yet_invoiced_follows_her_and_waits_for_a_payer(seat, clinic, hospital):
    item = plan_move(seat, clinic)
    assert "ne seront plus facturés" in item.usual.get_details(item.row, item.change)[0]
    event = move(seat, clinic)
    assert (reload(seat).organisation, reload(seat).fee.billing_email) == (clinic, "")
    assert "Payeur à renseigner" in employers.get_payer(reload(seat)).missing_details_message
    assert cancel_event(event=event, user=None) == []
    assert employers.get_payer(reload(seat)).organisation == hospital


def test_seat_that_she_pays_keeps_its_payer(event, hospital, clinic):
    seat = create_seat(event, "Brun", fee={"payer": "person"}, organisation=hospital)
    with record_effects() as effects:
        employers.follow_holder(registration=seat, left_ids={hospital.pk}, organisation=clinic)
    assert (reload(seat).organisation, reload(seat).fee.payer) == (clinic, "person")
    assert (effects.actions, effects.emails) == (["registration.change_employer"], [])


def test_invoiced_seat_stays_with_the_former_employer_under_the_name_that_it_knows(seat, clinic, manager):
    issue_for(seat)
    with refused("commandée ou facturée"):
        employers.follow_holder(registration=seat, left_ids={seat.organisation_id}, organisation=clinic)
    with record_effects() as effects:
        move(seat, clinic, manager)
    update(seat.person, last_name="Durand")
    kept = reload(seat)
    assert (kept.organisation, kept.name_for_payer, kept.state) == (
        seat.organisation,
        "Anne Aubry",
        "confirmed",
    )
    assert (Invoice.objects.count(), effects.emails) == (1, [])


def test_ordered_seat_is_left_to_whoever_manages_registrations(seat, clinic):
    update(seat, order=create_order(seat.session))
    step = move(seat, clinic).steps.get(involvement="registration")
    assert (step.state, step.outcome) == ("to_decide", "keep_payer")


def test_move_concerns_neither_another_employers_seat_nor_an_earlier_session(seat, clinic):
    assert plan_move(seat, clinic, on=today() + timedelta(days=31)) is None
    update(seat, organisation=clinic)
    assert plan_move(seat, clinic) is None


def test_cancelled_seat_is_credited_and_offered_and_then_cannot_be_taken_back(seat, clinic, manager):
    record_payment(invoices=[issue_for(seat)], amount=Decimal(100), received_on=today(), means="transfer")
    waiting = create_seat(update(seat.session, capacity=1), "Brun", "waiting")
    item = plan_move(seat, clinic)
    outcome = next(outcome for outcome in item.outcomes if outcome.code == "cancel")
    assert "100,00\xa0€ seront à rembourser" in outcome.get_details(item.row, item.change)[0]
    assert {seat.person, waiting.person} < set(outcome.get_told(item.row, item.change))
    with record_effects() as effects:
        event = move(seat, clinic, manager, "cancel")
    assert (list_states(seat, waiting), list_live_invoices()) == (["cancelled", "offered"], [])
    assert set(sent("cancelled", "Aubry") + sent("offered", "Brun")) <= set(effects.emails)
    [step] = cancel_event(event=event, user=manager)
    assert "Inscrire une personne" in step.refusal
    update(waiting, person=seat.person)  # She is registered again, as the message advises.
    assert cancel_event(event=event, user=manager) == []
    assert list_states(seat) == ["cancelled"]


def test_undone_death_gives_the_free_seat_back_with_its_claims(seat):
    claim = create_claim(create_order(seat.session), seat)
    with record_effects() as effects:
        event = enter_event(EventKind.DEATH, seat.person)
    assert (list_states(seat), reload(claim).ordered_state, effects.emails) == (["cancelled"], "", [])
    with record_effects() as effects:
        assert cancel_event(event=event, user=None) == []
    assert (reload(seat).state, reload(seat).seat, reload(claim).ordered_state) == (
        "confirmed",
        1,
        "confirmed",
    )
    assert effects.emails[1:] == sent("confirmed", "Aubry")  # After the notice of her return.


def test_retirement_concludes_a_seat_with_attendance_and_spares_an_earlier_session(seat):
    mark(seat, seat.session.slots.first(), present=False)
    event = enter_event(EventKind.RETIREMENT, seat.person)
    assert list_states(seat) == ["absent"]
    assert "Saisir les présences" in cancel_event(event=event, user=None)[0].refusal
    earlier = create_seat(move_to_past(seat.session), "Brun")
    enter_event(EventKind.RETIREMENT, earlier.person)
    assert list_states(earlier) == ["confirmed"]


def test_seat_is_reinstated_only_if_it_is_free(event):
    session = update(event, capacity=1)
    former = create_seat(session, "Aubry", "cancelled")
    offered = create_seat(session, "Brun", "offered")
    with refused("Attribuer une place"):
        reinstating.reinstate(registration=former, state="confirmed", seat=1)
    update(offered, state="waiting", seat=None, offered_until=None)
    with record_effects() as effects:
        reinstating.reinstate(registration=former, state="confirmed", seat=1)
    assert (list_states(former, offered), get_counts(session)) == (["confirmed", "waiting"], (1, 0, 1))
    assert (effects.actions, effects.emails) == (["registration.reinstate"], sent("confirmed", "Aubry"))


@pytest.mark.parametrize("is_invoiced", [False, True])
def test_seat_passes_to_a_colleague_and_returns_unless_it_is_on_an_invoice(
    seat, clinic, manager, is_invoiced
):
    if is_invoiced:
        issue_for(seat)
    colleague = create_nurse("Brun")
    event = move(seat, clinic, manager, Choice("pass", colleague))
    replacement = colleague.registrations.get()
    assert (replacement.seat, replacement.organisation) == (1, seat.organisation)
    refusals = [step.refusal for step in cancel_event(event=event, user=manager)]
    if is_invoiced:
        assert list_live_invoices() == [["Brun"]]
        assert "Remplacer par un collègue" in refusals[0]
    else:
        assert (refusals, list_states(seat, replacement)) == ([], ["confirmed", "cancelled"])


def test_seat_taken_back_is_told_to_both_people_and_one_left_to_the_employer_to_nobody(event):
    former = create_seat(event, "Aubry", "cancelled", cancellation_reason="replaced")
    replacement = create_seat(event, "Brun", replaces=former)
    with record_effects() as effects:
        reinstating.take_back(replacement=replacement)
        employers.leave_with_employer(registration=former)
    assert (list_states(former, replacement), reload(former).ordered_name) == (
        ["confirmed", "cancelled"],
        "Anne Aubry",
    )
    assert effects.actions == ["registration.cancel", "registration.reinstate", "registration.keep_employer"]
    assert effects.emails == sent("cancelled", "Brun") + sent("confirmed", "Aubry")


def test_absorber_pays_the_whole_order_of_the_absorbed_but_not_its_invoiced_seat(seat, hospital, clinic):
    issue_for(seat)
    order = create_order(seat.session)
    payer = dict.fromkeys(("billed_to", "fund", "order_number", "billing_email"), "")
    payer |= {"payer": "employer", "siret": hospital.siret}
    save_order_payer(order, payer)
    lines = [create_line(order, name, fee=payer, organisation=hospital) for name in ("Brun", "Caron")]
    with record_effects() as effects:
        for line in lines:
            employers.pass_to_absorber(registration=line, absorber=clinic)
    assert [employers.get_payer(reload(line)).organisation for line in lines] == [clinic, clinic]
    assert (get_order_fees(reload(order)).count(), effects.emails) == (2, [])
    with refused("déjà facturée"):
        employers.pass_to_absorber(registration=seat, absorber=clinic)


def test_absorption_moves_seats_and_needs_and_is_undone(seat, hospital, clinic, manager):
    for organisation in (hospital, clinic):
        factories.create_member(organisation)
    need = TrainingNeed.objects.create(subject="Annonce", organisation=hospital)
    event = enter_event(EventKind.ABSORPTION, hospital, user=manager, new_organisation=clinic)
    assert (reload(seat).organisation, reload(need).organisation) == (clinic, clinic)
    assert cancel_event(event=event, user=manager) == []
    assert (reload(seat).organisation, reload(need).organisation) == (hospital, hospital)


def test_member_who_leaves_keeps_the_price_agreed(seat, hospital):
    factories.create_member(hospital)
    event = build_event(EventKind.LEAVING, hospital, details={"cause": "resignation"})
    assert get_item(event, "staff_registration") is None
    update(seat, ticket_type=create_ticket(seat.session, "Adhérent", Decimal(100), access="members"))
    assert get_item(event, "staff_registration").usual.label == "Garde le tarif adhérent"
