"""Who pays for each seat of a session, and which documents each payer still needs."""

from django.db import connection
from django.db.models import Q
from django.test.utils import CaptureQueriesContext

from association.finance.rules import VatRegime
from association.finance.services.invoices import issue_credit_note
from association.organisations.models import Organisation
from association.people.models import Person
from tests import factories
from tests.association.finance.factories import set_finance_settings
from tests.clock import advance_clock
from tests.training.billing.helpers import SIRET
from tests.training.factories import create_funder, create_session
from tests.training.registration.helpers import FEE, OFFICE
from tests.training.rows import (
    EMPLOYER,
    FUND,
    HERSELF,
    OTHER_SIRET,
    create_hospital,
    create_line,
    create_nurse,
    create_order,
    create_seat,
    issue_for,
    mark,
    reload,
    update,
    update_fee,
)
from training.billing.models import Fee
from training.billing.services.payers import (
    Payer,
    get_employer,
    get_keys_ordered_by_representative,
    get_payer_warnings,
    get_session_payers,
)
from training.charter.companies import CompanySeat
from training.registration.models import Registration

KINDS = ("quote", "agreement", "invoice")


def get_payer(seat):
    [payer] = get_session_payers(reload(seat.session), Q(registration=seat))
    return payer


def list_names(fees):
    return [fee.registration.person.last_name for fee in fees]


def group(session, **options):
    return [list_names(payer.fees) for payer in get_session_payers(session, **options)]


def list_due(session, kind):
    payers = get_session_payers(reload(session))
    return [name for payer in payers for name in list_names(payer.get_fees_to_list(kind))]


def test_payers_are_sorted_by_name_and_hold_only_the_seats_that_may_be_owed(event):
    create_seat(event, "Unknown", fee={})
    create_seat(event, "Zola", fee=HERSELF)
    create_seat(event, "Waiting", "waiting", fee=EMPLOYER)
    create_seat(event, "Absent", "absent", fee=EMPLOYER)
    create_seat(event, "Free", fee=EMPLOYER | {"price": 0})
    create_seat(event, "Cancelled", "cancelled", fee=EMPLOYER)
    create_seat(event, None, fee=EMPLOYER)
    create_seat(create_session(event.course), "Elsewhere", fee=EMPLOYER)

    assert group(event) == [["Zola"], ["Absent", "Waiting"], ["Unknown"]]
    assert group(event, with_free=True)[1] == ["Absent", "Free", "Waiting"]
    assert group(event, with_withdrawn=True)[1] == ["Absent", "Cancelled", "Waiting"]
    assert [(str(payer), payer.kind, payer.total) for payer in get_session_payers(event)] == [
        ("Anne Zola", "person", 100),
        ("Clinique du Parc", "employer", 200),
        ("Payeur à renseigner", "", 100),
    ]


def test_seats_share_a_payer_only_if_all_their_details_are_the_same(event):
    """Anybody can type a hospital's name or SIRET, and would then get the documents of its staff."""
    for name in ("Aubry", "Blanc"):
        create_seat(event, name, fee=EMPLOYER)
    for values in ({"billing_email": "x@ailleurs.invalid"}, {"order_number": "7"}, {"siret": SIRET}, FUND):
        create_seat(event, "Autre", fee=EMPLOYER | values)
    create_seat(event, "Autre", fee=EMPLOYER, organisation=create_hospital(None))
    create_line(create_order(event), "Autre")

    assert sorted(group(event)) == [["Aubry", "Blanc"]] + [["Autre"]] * 6


def test_key_changes_with_the_amounts_and_the_names_that_staff_saw(event):
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    keys = {get_payer(seat).key, get_payer(update_fee(seat, price=1)).key}
    update(seat.person, last_name="Directeur")

    assert len(keys | {get_payer(seat).key}) == 3


def test_own_name_comes_first_and_once_in_the_address_of_somebody_who_pays(event):
    seat = create_seat(event, "Aubry", fee=HERSELF)

    for typed, lines in (
        ("", ["Anne Aubry"]),
        ("CHU de Toulouse\n \n Purpan ", ["Anne Aubry", "CHU de Toulouse", "Purpan"]),
        ("Dr Anne AUBRY\nAlbi", ["Dr Anne AUBRY", "Albi"]),
    ):
        assert get_payer(update_fee(seat, billed_to=typed)).lines == lines


def test_employer_and_fund_take_what_was_typed_or_else_what_is_on_file(event):
    hospital = create_hospital()
    seat = create_seat(event, "Aubry", fee={"payer": "employer"}, organisation=hospital)

    payer = get_payer(seat)
    assert (payer.lines, payer.siret, payer.organisation) == (hospital.billing_lines, SIRET, hospital)
    payer = get_payer(update_fee(seat, **FUND, siret=OTHER_SIRET))
    assert (payer.lines[0], payer.employer[0], payer.siret) == ("ANFH", "Clinique du Parc", OTHER_SIRET)
    assert get_payer(update(update_fee(seat, siret=""), organisation=None)).siret == ""


def test_unknown_siret_never_leads_to_the_account_of_the_sending_organisation():
    known = Organisation(pk=1, siret=SIRET)
    unnumbered = Organisation(pk=2)

    def find(sender, **values):
        return get_employer(Fee(registration=Registration(organisation=sender), **values), {SIRET: known})

    assert find(None, siret=SIRET) == find(unnumbered, siret=SIRET, billed_to="CH") == find(known) == known
    assert find(unnumbered, siret=OTHER_SIRET) == find(unnumbered, billed_to="CH") == unnumbered
    assert find(None, siret=OTHER_SIRET) is None
    assert find(known, siret=OTHER_SIRET) is None
    assert find(unnumbered, siret=OTHER_SIRET, billed_to="CH") is None


def test_payer_is_incomplete_without_a_name_an_address_an_employer_or_a_declared_funding():
    def explain(kind="employer", lines=("CH", "Albi"), **fields):
        return Payer("", kind, list(lines), **fields).missing_details_message

    def company(is_employer, is_declared):
        return CompanySeat(1, 1, "Labo", is_employer, is_declared)

    assert "Payeur à renseigner" in explain(lines=[])
    assert "manque l’adresse" in explain(lines=["CH"], is_training=False)
    assert "manque l’adresse" in explain("person", ["Anne"], person=Person())
    assert "Indiquez l’employeur" in explain("fund")
    assert "ne doit pas recevoir" in explain(company_seat=company(False, True))
    assert "figurer au registre" in explain(company_seat=company(True, False))
    assert explain() == explain("fund", employer=["CH"]) == explain(company_seat=company(True, True)) == ""
    assert explain("person", ["Anne"], person=Person(), is_training=False) == ""


def test_company_that_pays_for_one_of_the_seats_blocks_the_documents_of_that_payer(event):
    create_funder("Laboratoire Zéphyr", signed=False)
    create_seat(event, "Aubry", fee=EMPLOYER | {"billed_to": "Laboratoire Zéphyr\nParis"})
    create_seat(event, "Blanc", fee=EMPLOYER | {"billed_to": "Laboratoire Zéphyr\nParis", "price": 0})
    create_seat(event, "Costes", fee=EMPLOYER)

    assert [payer.can_be_issued("invoice") for payer in get_session_payers(event, with_free=True)] == [
        True,
        False,
    ]


def test_order_number_is_lacking_only_for_an_employer_that_requires_one():
    strict = Organisation(requires_order_number=True)

    assert Payer("", "employer", [], organisation=strict).lacks_order_number
    for payer in (
        Payer("", "employer", [], organisation=strict, order_number="BC-1"),
        Payer("", "employer", [], organisation=Organisation()),
        Payer("", "employer", []),
        Payer("", "fund", [], organisation=strict),
    ):
        assert not payer.lacks_order_number


def test_payer_named_by_a_guest_is_suspect_until_it_has_a_document_with_the_same_names(event):
    guest = create_nurse("Aubry", to_confirm="identity", source=Person.SIGNED_UP)
    seat = create_seat(event, guest, fee=HERSELF)
    colleague = create_seat(event, "Blanc", fee=EMPLOYER)
    assert not get_payer(seat).is_named_by_stranger
    assert not get_payer(colleague).is_named_by_stranger

    update_fee(seat, **EMPLOYER)
    assert get_session_payers(event)[0].is_named_by_stranger
    issue_for(seat, kind="quote")
    assert not get_payer(seat).is_named_by_stranger
    assert get_payer(update(seat, ordered_name="Autre Nom")).is_named_by_stranger
    issue_for(seat)
    assert not get_payer(seat).is_named_by_stranger


def test_each_document_lists_the_seats_in_its_states_that_none_of_its_kind_covers(lesson):
    waiting = create_seat(lesson, "Aubry", "waiting", fee=EMPLOYER)
    seated = create_seat(lesson, "Blanc", fee=EMPLOYER)
    attended = create_seat(lesson, "Costes", "attended", fee=EMPLOYER)
    assert [list_due(lesson, kind) for kind in KINDS] == [["Aubry", "Blanc"], ["Blanc", "Costes"], ["Costes"]]

    issue_for(waiting, seated, kind="quote")
    invoice = issue_for(attended)
    assert [list_due(lesson, kind) for kind in KINDS] == [[], ["Blanc", "Costes"], []]
    assert [get_payer(seated).can_be_issued(kind) for kind in KINDS] == [False, True, False]

    update_fee(waiting, price=90)
    update_fee(seated, billed_to="Polyclinique\nAlbi")
    update_fee(attended, price=90)
    assert [list_due(lesson, kind) for kind in ("quote", "invoice")] == [["Aubry", "Blanc"], []]
    issue_credit_note(invoice=invoice, reason="Erreur", send=False)
    assert list_due(lesson, "invoice") == ["Costes"]


def test_event_has_no_agreement_and_an_invoiced_seat_needs_no_quote(event):
    issue_for(create_seat(event, "Aubry", fee=EMPLOYER))
    create_seat(event, "Blanc", fee=EMPLOYER)

    assert [list_due(event, kind) for kind in KINDS] == [["Blanc"], [], ["Blanc"]]


def test_quote_of_a_moved_session_is_due_again_until_all_its_seats_are_invoiced(event):
    first, second = (create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc"))
    quote = issue_for(first, second, kind="quote")
    update(event, city="Rodez")
    issue_for(first)

    assert get_session_payers(reload(event))[0].outdated_documents == {quote}
    assert list_due(event, "quote") == ["Aubry", "Blanc"]
    issue_for(second)
    assert (get_session_payers(reload(event))[0].outdated_documents, list_due(event, "quote")) == (set(), [])


def test_agreement_is_outdated_by_a_move_until_it_is_replaced_or_the_session_ends(lesson):
    seat = create_seat(lesson, "Aubry", "attended", fee=EMPLOYER)
    first = issue_for(seat, kind="agreement")
    issue_for(seat)
    assert get_payer(seat).outdated_documents == set()

    update(lesson, city="Rodez")
    assert get_payer(seat).outdated_documents == {first}
    second = issue_for(seat, kind="agreement")
    assert (get_payer(seat).outdated_documents, list_due(lesson, "agreement")) == (set(), [])

    update(lesson, city="Albi")
    assert (get_payer(seat).outdated_documents, list_due(lesson, "agreement")) == ({second}, ["Aubry"])
    advance_clock(lesson.ends_at)
    assert get_payer(seat).outdated_documents == set()


def test_cancelled_seat_outdates_a_quote_unless_it_stays_owed(event):
    staying, leaver = (create_seat(event, name, fee=EMPLOYER) for name in ("Aubry", "Blanc"))
    quote = issue_for(staying, leaver, kind="quote")
    update(leaver, state="cancelled", seat=None)

    assert get_payer(staying).outdated_documents == {quote}
    update_fee(leaver, is_cancelled_late=True)
    assert get_payer(staying).outdated_documents == set()


def test_newcomer_inherits_the_agreement_of_the_same_payer_only_even_after_the_session(lesson):
    former = create_seat(lesson, "Aubry", fee=EMPLOYER)
    agreement = issue_for(former, kind="agreement")
    update(former, state="cancelled", seat=None)
    between = create_seat(lesson, "Blanc", "cancelled", replaces=former)
    seat = create_seat(lesson, "Costes", fee=EMPLOYER, replaces=between)
    advance_clock(lesson.ends_at)

    assert get_payer(seat).outdated_documents == {agreement}
    assert get_payer(update_fee(seat, **HERSELF)).issued_lines == []


def test_vat_regime_is_that_of_the_latest_quote_even_under_a_corrected_name(event):
    seat = create_seat(event, "Aubry", fee=EMPLOYER)
    issue_for(seat, kind="quote")
    former = get_payer(seat).get_vat_regime()
    set_finance_settings(vat=VatRegime.FULL)

    assert get_payer(update_fee(seat, billed_to="CH\nAlbi")).get_vat_regime() == former == VatRegime.SMALL
    assert get_payer(create_seat(event, "Blanc", fee=EMPLOYER)).get_vat_regime() == VatRegime.FULL
    latest = issue_for(seat, kind="quote")
    update(latest, content=latest.content | {"vat_regime": VatRegime.NON_PROFIT})
    assert get_payer(seat).get_vat_regime() == VatRegime.NON_PROFIT


def test_staff_are_warned_of_each_payer_that_a_stranger_could_have_typed(event):
    hospital = create_hospital()
    site = factories.OrganisationFactory(kind="site", parent=hospital)
    on_file = {"payer": "employer", "siret": SIRET}
    third_party = factories.UserFactory()

    def employ(name, employer=hospital, **fields):
        return factories.create_affiliation(create_nurse(name, **fields), employer).person

    create_seat(event, "Unknown", fee={"billed_to": "CH"})
    create_seat(event, "Herself", fee=HERSELF)
    create_seat(event, "Unaddressed", fee={"payer": "person"}, asked_by=third_party)
    create_seat(event, "Addressed", fee=HERSELF, asked_by=third_party)
    create_seat(event, employ("Employee"), fee=on_file, organisation=hospital)
    create_seat(event, employ("OnSite", site), fee=on_file, organisation=site)
    create_seat(event, employ("Sent"), fee=on_file, organisation=factories.OrganisationFactory())
    create_seat(event, create_nurse("Guest", to_confirm="identity", source=Person.SIGNED_UP), fee=on_file)
    create_seat(event, employ("Unconfirmed", to_confirm="work", user=factories.UserFactory()), fee=on_file)
    create_seat(event, employ("Mailed"), fee=on_file | {"billing_email": OFFICE})
    create_seat(event, employ("Funded"), fee=on_file | {"payer": "fund", "fund": "ANFH"})
    create_seat(event, "Typed", fee=FEE)
    issue_for(create_seat(event, "Quoted", fee=FEE), kind="quote")
    create_seat(event, "Jobless", fee=on_file)

    warnings = get_payer_warnings(get_session_payers(event))

    assert {fee.registration.person.last_name: text.split()[1:3] for fee, text in warnings.items()} == {
        "Addressed": ["et", "adresse"],
        "Sent": ["faite", "au"],
        "Jobless": ["poste", "confirmé"],
        "Unconfirmed": ["poste", "confirmé"],
        "Mailed": ["ou", "adresse"],
        "Funded": ["ou", "adresse"],
        "Typed": ["ou", "adresse"],
    }


def test_attendance_of_a_closed_session_is_read_in_a_fixed_number_of_queries(lesson):
    def count_queries(name):
        mark(create_seat(lesson, name, "attended", fee=EMPLOYER), lesson.slots.first())
        with CaptureQueriesContext(connection) as queries:
            get_session_payers(lesson)
        return len(queries)

    assert count_queries("Aubry") == count_queries("Blanc")
    assert get_session_payers(lesson)[0].total == 100


def test_order_is_vouched_for_only_by_the_address_of_a_representative_of_its_payer(event):
    hospital = create_hospital()
    factories.create_representative(create_nurse("Petit"), hospital)
    factories.create_representative(create_nurse("Roux"), create_hospital(OTHER_SIRET))
    create_nurse("Vidal")
    fee = {"payer": "employer", "siret": hospital.siret}
    lines = [
        create_line(create_order(event, f"{name}@chu.invalid"), "Aubry", fee=fee)
        for name in ("petit", "roux", "vidal")
    ]
    create_seat(event, "Blanc", fee=fee)
    assert get_keys_ordered_by_representative(get_session_payers(event)) == {get_payer(lines[0]).key}
