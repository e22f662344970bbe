"""Tests of proposal services: only changes that staff saw and accepted are saved."""

from datetime import date, timedelta
from functools import partial
from importlib import import_module

import pytest
from django.apps import apps
from django.test import TransactionTestCase
from django.utils import timezone

from association.membership.confirmations.proposal_fields import get_current_field_values
from association.membership.confirmations.rules import hash_proposed_changes
from association.membership.confirmations.services import proposals
from association.membership.models import ChangeProposal
from association.merging.models import Merge
from association.merging.services.merging import merge
from association.merging.services.undoing import get_undo_blockers
from association.organisations.models import Department, Organisation, OrganisationContact
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.membership.rows import create_contact, create_membership, create_term, reload
from tests.concurrency import run_concurrently
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

State = ChangeProposal.State


def make_representative(organisation, kind="holder", **fields):
    """Return a new account whose person represents the organisation."""
    user = factories.UserFactory()
    person = factories.create_person(email=f"rep{user.pk}@clinique.invalid", user=user, **fields)
    create_term(organisation, kind=kind, person=person, start_on=date(2024, 4, 1))
    return user


def seen(proposal):
    return hash_proposed_changes(proposals.get_proposed_changes(ChangeProposal.objects.get(pk=proposal.pk)))


def decide(proposal, *accepted, answer="", **fields):
    values = {"seen": seen(proposal), "user": factories.UserFactory()} | fields
    return proposals.decide(proposal=proposal, accepted=accepted, answer=answer, **values)


@shared_fixture
def hospital():
    return factories.OrganisationFactory(
        display_name="Clinique des Essais", street="1 rue Vieille", phone="05 36 49 00 01"
    )


@shared_fixture
def user(hospital):
    return make_representative(hospital, first_name="Anne", last_name="Martin")


@shared_fixture
def proposal(hospital, user):
    values = {"street": "2 rue Neuve", "postcode": "30000", "city": "Nîmes", "phone": "0536490002"}
    return proposals.propose(organisation=hospital, values=values, comment="Depuis lundi", user=user)


def test_proposal_stores_only_changed_fields_with_old_values(hospital, user):
    values = get_current_field_values(hospital) | {"street": " 2  rue Neuve ", "phone": "05.36.49.00.01"}
    proposal = proposals.propose(organisation=hospital, values=values, user=user)
    assert proposal.values == {"street": ["1 rue Vieille", "2 rue Neuve"]}
    hospital.refresh_from_db()
    assert hospital.street == "1 rue Vieille", "nothing is written before the answer"


@pytest.mark.parametrize(
    ("values", "error"),
    [
        ({}, "Aucune modification"),
        ({"phone": "123456"}, "Téléphone.*10 chiffres"),
        ({"postcode": "3100A"}, "Code postal"),
        ({"email": "nulle part"}, "adresse e-mail"),
        ({"website": "pas un site"}, "site internet"),
        ({"display_name": " "}, "ne peut pas être vide"),
        ({"street": "x" * 201}, "maximum est de 200"),
        ({"contacts": [{"label": "Accueil", "phone": "", "email": ""}]}, "un téléphone ou une adresse"),
    ],
)
def test_invalid_or_unchanged_proposal_is_refused(hospital, user, values, error):
    with pytest.raises(BusinessRuleError, match=error):
        proposals.propose(organisation=hospital, values=values, user=user)
    assert not ChangeProposal.objects.exists()


def test_proposal_ignores_identifier_and_status_fields(hospital, user):
    values = {"finess": "310781406", "kind": "site", "closed_on": "2025-01-01", "city": "Nîmes"}
    proposal = proposals.propose(organisation=hospital, values=values, user=user)
    assert set(proposal.values) == {"city"}


def test_only_current_representative_can_propose(hospital, user):
    with pytest.raises(BusinessRuleError, match="ne représentez pas"):
        proposals.propose(organisation=factories.OrganisationFactory(), values={"city": "Albi"}, user=user)
    hospital.representatives.update(end_on=timezone.localdate())
    with pytest.raises(BusinessRuleError, match="ne représentez pas"):
        proposals.propose(organisation=hospital, values={"city": "Albi"}, user=user)


def test_single_pending_proposal_can_be_edited_or_withdrawn(hospital, user, proposal):
    with pytest.raises(BusinessRuleError, match="attend déjà"):
        proposals.propose(organisation=hospital, values={"city": "Albi"}, user=user)
    deputy = make_representative(hospital, kind="deputy")
    proposals.revise(proposal=proposal, values={"city": "Albi"}, user=deputy)
    proposal.refresh_from_db()
    assert (proposal.values, proposal.proposed_by) == ({"city": ["Toulouse", "Albi"]}, deputy)
    proposals.withdraw(proposal=proposal, user=user)
    for action in (
        lambda: proposals.withdraw(proposal=proposal, user=user),
        lambda: proposals.revise(proposal=proposal, values={"city": "Foix"}, user=user),
        lambda: decide(proposal, "city"),
    ):
        with pytest.raises(BusinessRuleError, match="retirée"):
            action()
    proposals.propose(organisation=hospital, values={"city": "Foix"}, user=user)


def test_full_acceptance_updates_fields_and_derives_department(hospital, proposal):
    decide(proposal, *proposal.values)
    hospital.refresh_from_db()
    assert hospital.address_lines == ["2 rue Neuve", "30000 Nîmes"]
    assert (hospital.phone, hospital.department) == ("05 36 49 00 02", Department.objects.get(code="30"))
    assert "nimes" in hospital.search_text
    proposal.refresh_from_db()
    assert proposal.state == State.ACCEPTED
    entry = AuditEntry.objects.for_instance(hospital).get(action="membership.apply_proposal")
    assert entry.values["street"] == ["1 rue Vieille", "2 rue Neuve"]
    assert entry.data["proposal"] == proposal.pk


def test_organisation_edited_during_review_blocks_decision(hospital, proposal):
    stale_hash = seen(proposal)
    Organisation.objects.filter(pk=hospital.pk).update(street="3 place Changée")
    with pytest.raises(BusinessRuleError, match="entre-temps"):
        decide(proposal, *proposal.values, seen=stale_hash)
    hospital.refresh_from_db()
    assert hospital.street == "3 place Changée"
    decide(proposal, *proposal.values)
    entry = AuditEntry.objects.for_instance(hospital).get(action="membership.apply_proposal")
    assert entry.values["street"] == ["3 place Changée", "2 rue Neuve"]


def test_proposal_edited_during_review_blocks_decision(proposal, user):
    stale_hash = seen(proposal)
    proposals.revise(proposal=proposal, values={"city": "Albi"}, user=user)
    with pytest.raises(BusinessRuleError, match="entre-temps"):
        decide(proposal, "city", seen=stale_hash)


def test_contact_points_are_replaced_as_a_list(hospital, user):
    OrganisationContact.objects.create(organisation=hospital, label="Accueil", phone="05 36 49 00 03")
    contacts = [
        {"label": "Secrétariat", "phone": "0536490004", "email": "", "public": True},
        {"label": "Cellule qualité", "phone": "", "email": "3c@Clinique.invalid", "public": False},
    ]
    proposal = proposals.propose(organisation=hospital, values={"contacts": contacts}, user=user)
    decide(proposal, "contacts")
    rows = list(hospital.contacts.values_list("label", "phone", "email", "public"))
    assert rows == [
        ("Secrétariat", "05 36 49 00 04", "", True),
        ("Cellule qualité", "", "3c@clinique.invalid", False),
    ]
    entry = AuditEntry.objects.for_instance(hospital).get(action="membership.apply_proposal")
    assert "Accueil" in entry.values["contacts"][0]
    assert "Secrétariat" in entry.values["contacts"][1]


def test_proposer_is_notified_once(proposal, user):
    decide(proposal, "phone", answer="L’adresse est celle du siège.")
    message = Message.objects.get(kind="membership.proposal_answer")
    assert message.address == user.person.preferred_email
    text = " ".join(message.text.split())
    assert "a accepté les modifications suivantes" in text.replace("\u00a0", " ")
    assert "téléphone" in text
    assert "adresse, code postal et commune" in text
    assert "L’adresse est celle du siège." in text
    assert "acceptées en partie" in message.subject


def test_proposer_without_active_account_is_not_notified(proposal, user):
    user.is_active = False
    user.save()
    decide(proposal, *proposal.values)
    assert not Message.objects.filter(kind="membership.proposal_answer").exists()


def test_rights_end_on_the_day_the_representation_ends(hospital, user, proposal):
    today = timezone.localdate()
    hospital.representatives.update(end_on=today + timedelta(days=10))
    for days, number in ((9, 1), (10, 0)):
        on = today + timedelta(days=days)
        assert Organisation.objects.visible_to(user, on).count() == number
        assert ChangeProposal.objects.visible_to(user, on).count() == number


class TestConcurrentProposalDecisions(TransactionTestCase):
    def test_only_one_concurrent_decision_succeeds(self):
        hospital = factories.OrganisationFactory()
        user = make_representative(hospital)
        proposal = proposals.propose(organisation=hospital, values={"city": "Albi"}, user=user)
        calls = [partial(decide, proposal, "city", user=factories.UserFactory()) for _ in range(2)]
        assert run_concurrently(*calls) == ["done", "refused"]
        assert Message.objects.filter(kind="membership.proposal_answer").count() == 1


def convert_billing_addresses():
    module = import_module("association.membership.migrations.0010_proposed_billing_addresses")
    module.convert_billing_addresses(apps, None)


def test_upgrade_makes_a_contact_of_a_decided_billing_address_and_keeps_a_merge_undoable(hospital):
    values = {"billing_email": ["", "compta@clinique.invalid"]}
    absorbed = factories.OrganisationFactory()
    ChangeProposal.objects.create(
        organisation=absorbed, values=values, state=State.ACCEPTED, accepted=["billing_email"]
    )
    merge(model="organisations.Organisation", survivor_id=hospital.pk, absorbed_id=absorbed.pk, user=None)
    convert_billing_addresses()
    converted = ChangeProposal.objects.get(state=State.ACCEPTED)
    [change] = proposals.get_proposed_changes(converted)
    assert (change.field, change.old, converted.accepted) == ("contacts", [], ["contacts"])
    assert [(row["role"], row["email"]) for row in change.new] == [("billing", "compta@clinique.invalid")]
    assert get_undo_blockers(Merge.objects.get()) == []


def test_upgrade_keeps_the_refusal_of_a_billing_address_beside_accepted_contacts(hospital):
    values = {"billing_email": ["a@clinique.invalid", "b@clinique.invalid"], "contacts": [[], []]}
    partly = ChangeProposal.objects.create(
        organisation=hospital, values=values, state=State.PARTLY, accepted=["contacts"]
    )
    convert_billing_addresses()
    partly.refresh_from_db()
    assert (partly.values, partly.accepted) == ({"contacts": [[], []]}, ["contacts"])
    assert partly.comment.endswith("a@clinique.invalid → b@clinique.invalid (modification refusée).")


def test_message_for_staff_opens_a_proposal_or_joins_the_pending_one_once(hospital):
    with record_effects() as effects:
        for text in ("Premier.", "Second.", "Premier."):
            proposals.add_message(organisation=hospital, text=text)
    assert hospital.proposals.waiting().get().comment == "Premier.\nSecond."
    assert (effects.actions, effects.emails) == (["membership.propose", "membership.edit_proposal"], [])


def test_refusal_needs_a_reason_changes_nothing_and_is_final(hospital, user, proposal):
    with pytest.raises(BusinessRuleError, match="pourquoi"):
        decide(proposal, "city", "inconnu", "autre", "encore")
    with record_effects() as effects:
        decide(proposal, answer="Erreur")
    assert (reload(proposal).state, reload(hospital).updated_at) == (State.DECLINED, hospital.updated_at)
    assert effects.actions == ["membership.decide_proposal"]
    assert effects.emails == [("membership.proposal_answer", user.person.preferred_email)]
    with pytest.raises(BusinessRuleError, match="déjà reçu sa réponse"):
        decide(proposal, answer="Erreur")


@pytest.mark.parametrize("postcode", ["31100", "99999"])
def test_department_stays_if_the_new_postcode_is_in_it_or_in_none(hospital, postcode):
    Organisation.objects.update(department=Department.objects.get(code="31"))
    with record_effects() as effects:
        decide(hospital.proposals.create(values={"postcode": ["31000", postcode]}), "postcode")
    assert (reload(hospital).department.code, effects.entries[0].data["fields"]) == ("31", ["postcode"])


def test_only_the_accepted_values_are_checked_again(hospital):
    Organisation.objects.update(website="pas un site")
    proposal = hospital.proposals.create(values={"email": ["", "nulle part"], "city": ["Toulouse", "Albi"]})
    with pytest.raises(BusinessRuleError, match="e-mail"):
        decide(proposal, "email", "city")
    assert decide(proposal, "city", answer="Adresse fausse").state == State.PARTLY


@pytest.mark.parametrize("has_person", [True, False])
def test_author_without_an_address_on_record_is_answered_at_that_of_the_account(hospital, has_person):
    author = factories.UserFactory()
    if has_person:
        factories.create_person(user=author).emails.all().delete()
    with record_effects() as effects:
        decide(hospital.proposals.create(proposed_by=author))
    assert effects.emails == [("membership.proposal_answer", author.email)]


def test_stored_value_that_differs_only_by_its_spacing_is_no_change(hospital):
    Organisation.objects.update(phone="0536490001")
    with pytest.raises(proposals.NoChangeError, match="Aucune modification"):
        proposals.propose_by_link(organisation=hospital, values={"phone": "05 36 49 00 01"})


def test_replaced_contacts_are_those_of_the_organisation_and_a_link_is_answered_with_its_page(hospital):
    create_membership(organisation=hospital)
    create_contact(hospital, role="billing", email="compta@ch.invalid")
    other = create_contact(factories.OrganisationFactory(), label="Accueil", phone="15")
    Organisation.objects.update(email="accueil@ch.invalid")
    with record_effects() as effects:
        decide(hospital.proposals.create(values={"contacts": [[], []]}), "contacts")
    assert list(OrganisationContact.objects.all()) == [other]
    assert "/mon-organisation/" in effects.messages[0].text
