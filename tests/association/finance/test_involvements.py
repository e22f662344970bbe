"""Tests of what a record tells of its invoices and payments, and of its line « Reste dû »."""

from datetime import date

import pytest
from django.urls import reverse

from association.finance.models import Invoice
from association.finance.querysets import build_is_unpaid
from association.finance.rules import InvoiceState
from association.involvements.registry import Line
from association.membership.services import memberships
from cms.backoffice.roles import Role
from tests import factories
from tests.association.finance.rows import ago, create_credit_note, create_invoice, create_payment
from tests.association.membership.rows import create_due, create_membership
from tests.association.membership.stories import read_held, read_line, read_thread

pytestmark = pytest.mark.django_db

MONEY = ("invoice", "payment", "due", "uncalled_due")


def test_each_role_reads_what_is_owed_in_its_own_part_of_the_ledger(create_staff_user):
    membership = create_membership()
    clinic = membership.organisation
    create_due(membership, 900, call={})
    create_invoice(200, organisation=clinic, due_on=ago(0))
    create_invoice(40, organisation=clinic, source="other", due_on=ago(0))
    create_invoice(7, organisation=factories.OrganisationFactory(kind="site", parent=clinic))
    create_payment(amount=30, organisation=clinic, source="dues")
    create_payment(amount=5, organisation=clinic)
    expected = {
        Role.MEMBERSHIP_ADMINISTRATOR: [
            "1 140,00 € Dont 900,00 € en retard · Relevé de compte",
            "Trop-perçu : 35,00 €",
        ],
        Role.TRAINING_MANAGER: ["200,00 € pour les formations · Relevé de compte", "Trop-perçu : 5,00 €"],
        Role.GOVERNANCE_SECRETARY: [
            "900,00 € pour les cotisations En retard · Détail",
            "Trop-perçu sur les cotisations : 30,00 €",
        ],
        Role.DIRECTORY_MANAGER: None,
    }
    counts = []
    for role, items in expected.items():
        user = create_staff_user(role)
        assert read_line(clinic, user, Line.OWED) == items
        counts.append(len(read_thread(clinic, user, *MONEY)))
    assert counts == [5, 2, 1, 0]


def test_site_does_not_read_as_if_its_legal_entity_owed_nothing(create_staff_user):
    site = factories.OrganisationFactory(kind="site", parent=factories.OrganisationFactory())
    items = read_line(site, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), Line.OWED)
    assert items == ["Rien · Relevé de compte", "Pour ce site seul : voir aussi son entité juridique"]


def test_due_is_told_once_whether_or_not_it_is_called(create_staff_user):
    membership = create_membership()
    call = create_due(membership, 900, year=2020, call={}).invoice
    create_due(membership, 950, year=2021)
    create_due(membership, 80, year=2019, reduction=80, reduction_reason="Incendie")
    clinic = membership.organisation
    uncalled = [
        "Cotisation 2019 : 0,00 € | Exonérée | Réduction : Incendie",
        "Cotisation 2021 : 950,00 € | À appeler",
    ]
    secretary = create_staff_user(Role.GOVERNANCE_SECRETARY)
    assert read_thread(clinic, secretary, *MONEY) == [*uncalled, "Cotisation 2020 : 900,00 € | En retard"]
    administrator = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    assert len(read_thread(clinic, administrator, *MONEY)) == 3
    unpaid, to_call = read_held(clinic, administrator, *MONEY)
    assert call.number in unpaid and unpaid.endswith("| Enregistrer un paiement | Relancer")
    assert to_call == "Cotisation 2021 : 950,00 € | À appeler | Envoyer l’appel"


def test_absorbing_member_reads_the_account_and_the_dues_of_the_absorbed_one(create_staff_user):
    absorbed = create_membership(display_name="Clinique")
    hospital = create_membership(display_name="Hôpital").organisation
    memberships.merge(membership=absorbed, into=hospital, on=date(2024, 6, 1))
    create_invoice(200, organisation=absorbed.organisation)
    create_due(absorbed, 900, year=2024, call={"organisation": hospital, "due_on": ago(0)})
    assert read_line(hospital, create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR), Line.OWED) == [
        "900,00 € · Relevé de compte",
        "Au nom de « Clinique » : 200,00 € à recevoir · Relevé de compte",
    ]
    secretary = create_staff_user(Role.GOVERNANCE_SECRETARY)
    assert len(read_line(hospital, secretary, Line.OWED)) == 1
    assert read_thread(hospital, secretary, *MONEY)[0].endswith("Reprise de « Clinique »")
    assert read_thread(absorbed.organisation, secretary, *MONEY)[0].endswith("Reprise par « Hôpital »")
    assert read_thread(hospital, secretary, "membership_event")[0].startswith("Fusion : absorbe « Clinique »")


def test_person_owes_only_what_is_in_their_own_name(create_staff_user):
    person = factories.create_person()
    create_invoice(500, person=person, organisation=factories.OrganisationFactory())
    invoice = create_invoice(person=person)
    create_credit_note(invoice, 100, person=person)
    returned = create_payment(person=person, cancelled_on=ago(0))
    create_payment(amount=20, person=person, refunded_payment=returned)
    manager = create_staff_user(Role.TRAINING_MANAGER)
    assert read_line(person, manager, Line.OWED) == [
        "Rien pour les formations · Relevé de compte",
        "Remboursement à récupérer : 20,00 €",
    ]
    assert len(read_thread(person, manager, *MONEY)) == 4
    (held,) = read_held(person, manager, *MONEY)
    assert "À récupérer" in held


def test_light_filter_agrees_with_the_balance_in_every_state():
    public = factories.OrganisationFactory(sector="public")
    for fields in ({}, {"due_on": ago(0)}, {"organisation": public}, {"unexplained_refund": 60}):
        for paid in (0, 40, 100):
            untouched, credited, lost = (create_invoice(**fields) for _ in range(3))
            if paid:
                create_payment(untouched, credited, lost, amount=3 * paid)
            if paid < 100:
                create_credit_note(credited, 100 - paid)
                lost.write_offs.create(amount=100 - paid, written_off_on=ago(0), reason="Liquidation")
    states = dict(Invoice.objects.with_balance().values_list("pk", "state"))
    assert set(states.values()) == set(InvoiceState.values)
    assert list(Invoice.objects.filter(build_is_unpaid(Invoice))) == list(Invoice.objects.unpaid())


def test_statement_of_a_record_keeps_to_the_role_and_needs_no_invoice(staff_client):
    clinic = factories.OrganisationFactory()
    payment = create_payment(organisation=clinic)
    call = create_invoice(organisation=clinic, source="dues")
    client = staff_client(Role.TRAINING_MANAGER)
    page = client.get(reverse("invoice:organisation_account", args=[clinic.pk])).text
    assert payment.number in page
    assert call.number not in page
    url = reverse("invoice:person_account", args=[factories.create_person().pk])
    assert "Aucune opération." in client.get(url).text
    assert client.get(reverse("invoice:person_account", args=[0])).status_code == 404
