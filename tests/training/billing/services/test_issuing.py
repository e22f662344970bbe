"""Issuing quotes, agreements and invoices, and recording their acceptance."""

from datetime import timedelta
from functools import partial
from importlib import import_module

import pytest
from dateutil.relativedelta import relativedelta
from django.apps import apps
from django.core.files.base import ContentFile
from django.utils import timezone

from association.finance.journal.models import JournalLine
from association.finance.models import Invoice
from association.finance.services.invoices import issue_credit_note
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.effects import record_effects
from tests.training.billing.helpers import SIRET
from tests.training.registration.helpers import FEE, OFFICE
from tests.training.rows import (
    EMPLOYER,
    HERSELF,
    create_hospital,
    create_nurse,
    create_seat,
    issue_for,
    list_queued,
    mark,
    reload,
    update,
    update_fee,
)
from training.billing.models import BillingDocument, Fee
from training.billing.services.issuing import (
    accept_document,
    attach_signed_copy,
    create_document,
    create_invoice,
    issue,
    issue_all,
    record_acceptance_by_staff,
)
from training.billing.services.payers import get_session_payers
from training.catalogue.services import update_session_dates


def issue_to_first(session, kind, **options):
    return issue(session=session, payer=get_session_payers(session)[0].key, kind=kind, **options)


def test_quote_is_numbered_logged_and_sent_to_its_payer_only(lesson):
    seat = create_seat(lesson, "Aubry", fee=EMPLOYER)
    create_seat(lesson, create_nurse("Blanc", first_name="Zoé"), fee=HERSELF)

    with record_effects() as effects:
        quote = issue_to_first(lesson, "quote")

    assert (quote.number[0], quote.issued_on, quote.due_on) == ("D", today(), today() + timedelta(days=60))
    assert list(quote.lines.values_list("label", "total")) == [("Anne Aubry", 100)]
    assert list(Fee.objects.exclude(announced_session={})) == [seat.fee]
    assert (effects.actions, effects.emails) == (["billing.issue"], [("billing.paper", OFFICE)])


def test_document_is_created_for_the_given_seats_without_being_sent(lesson):
    seat, _ = (create_seat(lesson, name, fee=EMPLOYER) for name in ("Aubry", "Blanc"))
    (payer,) = get_session_payers(lesson)

    with record_effects() as effects:
        create_document(lesson, payer, [seat.fee], "agreement", today(), None)

    agreement = BillingDocument.objects.get()
    assert (agreement.kind, agreement.total, agreement.due_on) == ("agreement", 100, None)
    assert agreement.lines.get().registration == seat
    assert (effects.actions, effects.emails) == (["billing.issue"], [])


def test_agreement_replaces_the_unanswered_or_outdated_quotes_but_a_quote_no_agreement(lesson):
    seats = [create_seat(lesson, name, fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes")]
    unanswered, accepted = (issue_for(seat, kind="quote") for seat in seats[:2])
    update(accepted, agreed_on=today())
    earlier = issue_for(seats[2], kind="agreement")
    yesterday = today() - timedelta(days=1)
    kept = issue_for(update_fee(seats[0], price=90), kind="quote")
    assert reload(unanswered).replaced_by is None

    agreement = issue_for(*seats, kind="agreement", on=yesterday)

    assert (agreement.number[0], agreement.issued_on, agreement.due_on) == ("C", yesterday, None)
    assert [reload(old).replaced_by for old in (unanswered, kept, accepted, earlier)] == [
        agreement,
        agreement,
        None,
        None,
    ]
    update(lesson, city="Rodez")
    quote = issue_for(*seats, kind="quote")
    assert [reload(old).replaced_by for old in (accepted, agreement)] == [quote, None]


def test_invoice_goes_on_the_account_of_the_employer_but_not_of_a_fund_or_an_unchecked_payer(event):
    hospital = create_hospital(service_code="FORM", order_number="EJ-1")
    fee = {"payer": "employer", "siret": SIRET, "card_deadline": timezone.now()}
    waiting = create_seat(event, "Waiting", "waiting", fee=fee)

    with record_effects() as effects:
        invoices = [
            issue_for(create_seat(event, "Aubry", fee=fee), waiting),
            issue_for(create_seat(event, "Blanc", fee=fee | {"payer": "fund", "fund": "ANFH\nLabège"})),
            issue_for(create_seat(event, "Costes", fee=fee), on_account=False),
        ]

    assert [(row.organisation, row.siret, row.service_code, row.order_number) for row in invoices] == [
        (hospital, SIRET, "FORM", ""),
        (None, "", "", ""),
        (None, SIRET, "", ""),
    ]
    assert [row.lines.get().seat.employer for row in invoices] == [hospital, hospital, None]
    assert list(Fee.objects.exclude(card_deadline=None)) == [waiting.fee]
    assert (effects.actions, effects.emails) == (["finance.issue"] * 3, [])


def test_invoice_states_the_days_of_each_trainee_once_one_has_missed_some(lesson):
    seats = [create_seat(lesson, name, "attended", fee=EMPLOYER) for name in ("Aubry", "Blanc", "Costes")]
    whole = create_seat(lesson, "Delmas", "attended", fee=EMPLOYER)
    morning, afternoon = lesson.slots.all()
    mark(seats[0], morning)
    for seat in (seats[1], whole):
        mark(seat, morning)
        mark(seat, afternoon)

    lines = issue_for(*seats).lines.all()

    assert [(line.total, "suivies sur" in line.description) for line in lines] == [
        (50, True),
        (100, True),
        (100, False),
    ]
    assert issue_for(whole).lines.get().description == ""


@pytest.mark.parametrize(("years_ahead", "role"), [(0, "training"), (1, "deferred_income")])
def test_session_of_a_later_year_is_income_of_that_year(event, years_ahead, role):
    starts_at = timezone.now() + relativedelta(years=years_ahead, hours=1)
    update(event, starts_at=starts_at, ends_at=starts_at + timedelta(hours=1))
    invoice = issue_for(create_seat(event, "Aubry", fee=EMPLOYER))
    lines = JournalLine.objects.filter(entry__booked_on=today(), amount__lt=0)
    assert (invoice.income_year, lines.get().role) == (starts_at.year, role)


def test_income_follows_a_session_that_moves_to_another_year(event):
    invoice = issue_for(create_seat(event, "Aubry", fee=EMPLOYER))
    day = event.starts_on + relativedelta(years=1)
    event.slots.update(day=day)
    update_session_dates(event)
    income = JournalLine.objects.filter(role="training", entry__booked_on__year=day.year)
    assert (reload(invoice).income_year, income.get().amount) == (day.year, -invoice.net)


def test_migration_gives_older_invoices_the_year_of_their_session(event):
    issue_credit_note(
        invoice=issue_for(create_seat(event, "Aubry", fee=EMPLOYER)), reason="Geste", send=False
    )
    Invoice.objects.update(income_year=None)
    import_module("training.billing.migrations.0013_income_years").set_income_years(apps, None)
    assert [invoice.income_year for invoice in Invoice.objects.all()] == [event.starts_on.year] * 2


def test_new_invoice_keeps_the_references_added_to_the_one_of_the_same_customer_that_it_replaces(event):
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    old = update(issue_for(seat), service_code="SVC", order_number="BC-1")

    def replace_invoice(**values):
        [payer] = get_session_payers(update_fee(seat, **values).session)
        return create_invoice(event, payer, payer.fees, send=True, replaces=[old], user=None)

    issue_credit_note(invoice=old, reason="Erreur", send=False)
    same = replace_invoice(price=90)
    old = same
    issue_credit_note(invoice=old, reason="Erreur", send=False)
    other = replace_invoice(billed_to="CH\nAlbi")

    assert (same.service_code, same.order_number, other.service_code) == ("SVC", "BC-12", "")
    assert list_queued("store_and_send_invoice") == [same.pk, other.pk]


def test_document_of_a_training_is_refused_with_the_reason(lesson):
    seat = create_seat(lesson, "Aubry", "waiting", fee={"payer": "person"})

    def assert_refused(kind, message):
        with pytest.raises(BusinessRuleError, match=message):
            issue_to_first(reload(lesson), kind, send=False)

    with pytest.raises(BusinessRuleError, match="rechargez la page"):
        issue(session=lesson, payer="ancien", kind="quote")
    assert_refused("quote", "manque l’adresse")
    update_fee(seat, **HERSELF)
    assert_refused("agreement", "aucune place n’est confirmée")
    assert_refused("invoice", "personnes présentes")
    update(lesson.course, evaluation="")
    issue_for(seat, kind="quote")
    assert_refused("quote", "figurent déjà")
    update(seat, state="confirmed", seat=1)
    assert_refused("agreement", "doit indiquer l’évaluation")
    assert BillingDocument.objects.count() == 1


def test_document_of_an_event_is_refused_with_the_reason(event):
    seat = create_seat(event, "Aubry", "waiting", fee=EMPLOYER)

    for kind, message in (("agreement", "pas de convention"), ("invoice", "aucune place n’est confirmée")):
        with pytest.raises(BusinessRuleError, match=message):
            issue_to_first(event, kind)
    issue_for(update(seat, state="attended", seat=1))
    with pytest.raises(BusinessRuleError, match="session est terminée"):
        issue_to_first(event, "quote")
    create_seat(event, "Blanc", "waiting", fee=EMPLOYER)
    with pytest.raises(BusinessRuleError, match="figurent déjà"):
        issue_to_first(event, "invoice")


def test_each_payer_gets_its_document_whatever_the_others_lack_and_numbers_have_no_gap(lesson):
    create_seat(lesson, "Aubry", fee=HERSELF)
    create_seat(lesson, "Blanc", fee={"payer": "employer", "billed_to": "CH sans adresse"})
    create_seat(lesson, "Costes", fee=FEE)
    keys = [payer.key for payer in get_session_payers(lesson)]

    with record_effects() as effects:
        summary = issue_all(session=lesson, payers=keys, kind="agreement")

    first, second = BillingDocument.objects.order_by("number").values_list("number", flat=True)
    assert (first[-4:], second[-4:]) == ("0001", "0002")
    assert " ".join(summary.split()).startswith("1 contrat et 1 convention. À envoyer par courrier")
    assert second in summary and first not in summary and "manque l’adresse" in summary
    assert effects.emails == [("billing.paper", "aubry@chu.invalid")]
    with pytest.raises(BusinessRuleError, match="figurent déjà"):
        issue_all(session=lesson, payers=keys, kind="agreement")


def test_quote_is_accepted_once_until_its_last_day_and_takes_one_signed_copy(lesson):
    quote = issue_for(create_seat(lesson, "Aubry", fee=EMPLOYER), kind="quote")
    copy = ContentFile(b"%PDF", "devis.pdf")
    with pytest.raises(BusinessRuleError, match="plus valable"):
        accept_document(document=quote, by="Claude Petit", on=quote.due_on + timedelta(days=1))
    with pytest.raises(BusinessRuleError, match="Impossible de joindre"):
        attach_signed_copy(document=quote, signed=copy)

    with record_effects() as effects:
        accept_document(document=quote, by=" Claude Petit ")
        attach_signed_copy(document=quote, signed=copy)

    quote = reload(quote)
    assert (quote.agreed_on, quote.agreed_by, quote.signed.read()) == (today(), "Claude Petit", b"%PDF")
    quote.signed.close()
    assert (effects.actions, effects.emails) == (["billing.agree", "billing.join_signed"], [])
    with pytest.raises(BusinessRuleError, match="n’attend pas d’accord"):
        accept_document(document=quote, by="Claude Petit")


def test_acceptance_recorded_by_staff_says_so_and_is_told_to_the_payer_and_its_address_on_file(lesson):
    hospital = create_hospital(email="compta@chu.invalid")
    quote = issue_for(create_seat(lesson, "Aubry", fee=EMPLOYER, organisation=hospital), kind="quote")
    record = partial(record_acceptance_by_staff, document=quote, by="M. Petit", user=factories.UserFactory())
    for days in (-1, 1):
        with pytest.raises(BusinessRuleError, match="comprise entre"):
            record(on=today() + timedelta(days=days))

    with record_effects() as effects:
        record(on=today(), signed=ContentFile(b"%PDF", "devis.pdf"))

    assert reload(quote).agreed_by == "M. Petit (enregistré par le réseau)"
    assert effects.actions == ["billing.agree", "billing.join_signed"]
    assert effects.emails == [("billing.agreement_noted", to) for to in ("compta@chu.invalid", OFFICE)]
