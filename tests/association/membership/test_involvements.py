"""Tests of what a record tells of memberships, signatures, confirmations and representatives."""

from datetime import date

import pytest
from django.contrib.auth.models import Permission
from django.utils import timezone

from association.involvements.registry import Line
from association.involvements.story import Story
from association.membership.leaving.models import Resignation
from association.membership.models import (
    ChangeProposal,
    ConfirmationCampaign,
    FoundingText,
    MembershipRules,
    SignatureCampaign,
)
from association.membership.services import memberships
from cms.backoffice.roles import Role
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_application, create_link, create_membership, create_term
from tests.association.membership.stories import read_held, read_line, read_thread

pytestmark = pytest.mark.django_db


@pytest.fixture
def administrator(create_staff_user):
    return create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)


@pytest.fixture
def reader(create_staff_user):
    return create_staff_user(Role.TRAINING_MANAGER)


def create_charter(version="1"):
    return FoundingText.objects.create(kind="network_charter", version=version, adopted_on=date(2019, 1, 1))


def test_only_decision_makers_read_a_grievance(administrator, reader, create_staff_user):
    membership = create_membership()
    for kind in ("refusal", "suspension", "exclusion"):
        membership.events.create(kind=kind, on=ago(9), reason="Grief", decision="Bureau")
    membership.events.create(kind="reinstated", on=ago(8), reason="Régularisé")
    clinic = membership.organisation
    assert str(read_thread(clinic, administrator, "membership_event")).count("Grief") == 3
    told = str(read_thread(clinic, reader, "membership_event"))
    assert (told.count("Grief"), told.count("Bureau"), told.count("Régularisé")) == (0, 3, 1)
    assert read_thread(clinic, create_staff_user(Role.DIRECTORY_MANAGER), "membership_event") == []


def test_departure_is_dated_by_the_last_day_of_membership(reader):
    membership = create_membership()
    memberships.resign(membership=membership, on=date(2024, 6, 1))
    events = Story(membership.organisation, reader).get_events()
    assert next(event.day for event in events if event.code == "membership_event") == date(2024, 5, 31)
    assert read_held(membership.organisation, reader, "membership", "membership_event") == []


def test_resignation_to_come_is_held_and_its_letter_is_for_managers(administrator, reader):
    membership = create_membership()
    membership.events.create(kind="resignation", on=ago(-30))
    Resignation.objects.create(
        membership=membership, received_on=ago(2), effective_on=ago(-30), signatory="Léa Roux", letter="a.pdf"
    )
    clinic = membership.organisation
    assert "Démission" not in str(read_thread(clinic, administrator, "membership_event"))
    (held,) = read_held(clinic, administrator, "membership_event")
    assert held.startswith("Démission | À venir | Dernier jour d’adhésion")
    assert "Léa Roux" in held and held.endswith("Télécharger la lettre | Remplacer la lettre")
    (held,) = read_held(clinic, reader, "membership_event")
    assert "Léa Roux" not in held and "lettre" not in held


def test_change_of_college_names_both(reader):
    membership = create_membership(college=factories.CollegeFactory(name="Public"))
    membership.college_periods.update(end_on=ago(5))
    private = factories.CollegeFactory(name="Privé")
    membership.college_periods.create(college=private, start_on=ago(5), decision="Bureau")
    assert read_thread(membership.organisation, reader, "college") == [
        "Changement de collège : Public → Privé | Bureau",
        "Collège : Public",
    ]


def test_admitted_member_holds_what_it_must_sign_with_the_actions_of_the_role(administrator, reader):
    create_charter()
    MembershipRules.objects.all().delete()
    MembershipRules.objects.create(required_texts=["network_charter"])
    membership = create_membership("admitted")
    create_link(membership)
    clinic = membership.organisation
    (held,) = read_held(clinic, reader, "membership", "signing_link")
    assert held.endswith("Il manque : la charte du réseau signée")
    (held,) = read_held(clinic, administrator, "membership")
    assert "Enregistrer une signature | Envoyer le lien de signature" in held
    assert "Changer de collège" in held
    assert read_line(clinic, administrator, Line.OPEN) == ["Signature attendue : admission"]


def test_signature_is_awaited_until_it_is_given_and_its_scan_is_for_managers(administrator, reader):
    membership = create_membership()
    clinic = membership.organisation
    charter = create_charter("2")
    campaign = SignatureCampaign.objects.create(text=charter, due_on=ago(0), opened_at=timezone.now())
    link = create_link(membership, campaign=campaign, revoked_at=timezone.now())
    assert read_line(clinic, administrator, Line.OPEN) == []
    link.revoked_at = None
    link.save()
    assert read_line(clinic, administrator, Line.OPEN) == [f"Signature attendue : {charter}"]
    membership.signatures.create(text=charter, signed_on=ago(0), signatory="Léa Roux", scan="a.pdf")
    assert read_line(clinic, administrator, Line.OPEN) == []
    told = f"Signature : {charter} | Léa Roux · sur papier · exemplaire joint"
    assert read_thread(clinic, reader, "signature", "signing_link") == [told]
    assert read_thread(clinic, administrator, "signature") == [f"{told} | Exemplaire signé"]


def test_what_awaits_an_answer_is_open_for_those_who_may_read_it(administrator, reader):
    clinic = create_membership().organisation
    for state in ("unconfirmed", "received", "refused"):
        create_application(state, organisation=clinic)
    for state in ("waiting", "accepted"):
        ChangeProposal.objects.create(organisation=clinic, state=state, values={"phone": ["", "1"]})
    remarks = {"answered_at": timezone.now(), "remarks": "Nouvelle directrice"}
    for year, days, fields in ((2020, 1, {}), (2021, 1, remarks), (2022, 0, {})):
        campaign = ConfirmationCampaign.objects.create(year=year, due_on=ago(days))
        campaign.confirmations.create(organisation=clinic, **fields)
    assert read_line(clinic, administrator, Line.OPEN) == [
        "Candidature : à étudier",
        "Proposition de modification à examiner",
        "Confirmation annuelle 2022 : sans réponse",
        "Confirmation annuelle 2021 : changements de personnes à traiter",
    ]
    codes = ("application", "change_proposal", "confirmation")
    assert len(read_thread(clinic, administrator, *codes)) == 7
    assert read_thread(clinic, reader, *codes) == []


def test_whom_to_call_is_the_holder_of_today_then_the_deputies(administrator, create_staff_user):
    clinic = factories.OrganisationFactory(display_name="Clinique", phone="", email="")
    paul = factories.create_person(first_name="Paul", last_name="Roux", email="paul@a.invalid")
    anne = factories.create_person(
        first_name="Anne", last_name="Roux", email="anne@a.invalid", phone="05 61 00 00 01"
    )
    create_term(clinic, person=paul, kind="deputy")
    create_term(clinic, "ancien@a.invalid", end_on=ago(9))
    create_term(clinic, person=anne, start_on=ago(9))
    future = create_term(clinic, "futur@a.invalid", kind="deputy", start_on=ago(-9)).person
    assert read_line(clinic, administrator, Line.CALL) == [
        "Anne Roux, titulaire · 05 61 00 00 01 · anne@a.invalid",
        "Paul Roux, suppléant · paul@a.invalid",
    ]
    assert 'href="tel:' in Story(clinic, administrator).get_lines()[Line.CALL][0]
    holder, _, coming = read_held(clinic, administrator, "representative")
    assert "N’y exerce pas" in holder and holder.endswith("Remplacer le représentant | Terminer | Corriger")
    assert "À venir" in coming
    assert "ancien@" not in str(read_thread(clinic, administrator, "representative"))
    assert read_line(anne, administrator, Line.SEATS) == ["Représentant titulaire : Clinique"]
    assert read_line(future, administrator, Line.SEATS) == []

    outsider = create_staff_user(Role.DIRECTORY_MANAGER)
    assert not read_line(clinic, outsider, Line.CALL)
    permission = Permission.objects.get(codename="view_representative")
    clerk = factories.UserFactory()
    clerk.user_permissions.add(permission)
    assert read_line(clinic, clerk, Line.CALL)[0] == "Anne Roux, titulaire · anne@a.invalid"


def test_no_confirmation_is_awaited_from_a_member_that_has_left(administrator):
    membership = create_membership()
    campaign = ConfirmationCampaign.objects.create(year=2022, due_on=ago(-9))
    campaign.confirmations.create(organisation=membership.organisation)
    memberships.resign(membership=membership, on=ago(1))
    assert read_line(membership.organisation, administrator, Line.OPEN) == []
