"""Tests of the yearly confirmation services: opening, e-mailed link, single answer and staff review."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone

from association.groups.models import GroupRole, WorkingGroup
from association.membership.confirmations.confirmed_parts import get_people_parts
from association.membership.confirmations.services import confirmations, proposals
from association.membership.confirmations.services.confirmations import ConfirmationLink
from association.membership.models import ChangeProposal, Confirmation, ConfirmationCampaign
from association.people.organisation_links import OrganisationLink
from association.people.services.emails import add_email
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.mail.models import Message
from tests import factories
from tests.association.membership.confirmations.services.test_proposals import decide, make_representative
from tests.association.membership.rows import create_membership
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

TODAY = timezone.localdate


pytestmark = pytest.mark.django_db


@shared_fixture
def clinic():
    organisation = factories.OrganisationFactory(
        display_name="Clinique des Essais", phone="05 36 49 00 01", email="contact@clinique.invalid"
    )
    create_membership(organisation=organisation)
    return organisation


def opened(**fields):
    data = {"year": 2026, "deadline": TODAY() + timedelta(days=30)} | fields
    return confirmations.open_campaign(**data)


def of(organisation):
    return Confirmation.objects.with_progress().get(organisation=organisation)


def test_link_is_emailed_to_holder_or_else_to_contact_point(clinic):
    represented = factories.OrganisationFactory(email="contact@hopital.invalid")
    create_membership(organisation=represented)
    user = make_representative(represented, first_name="Anne", last_name="Martin")
    unreachable = factories.OrganisationFactory()
    create_membership(organisation=unreachable)
    create_membership("candidate")
    campaign = opened()
    assert campaign.confirmations.count() == 3
    assert sorted(Message.objects.values_list("address", flat=True)) == sorted(
        ["contact@clinique.invalid", user.person.preferred_email]
    )
    message = Message.objects.get(address="contact@clinique.invalid")
    link, token = re.search(r"/mon-organisation/(\S+)/", message.text).group(0, 1)
    assert OrganisationLink.load(token).target == clinic
    assert message.is_secret
    for name in ("Clinique", "Martin", "clinique"):
        assert name not in link
    assert of(unreachable).asked_on is None


def test_only_one_campaign_per_year_and_one_open_at_a_time(clinic):
    campaign = opened()
    with pytest.raises(BusinessRuleError, match="déjà ouverte"):
        opened()
    with pytest.raises(BusinessRuleError, match="clôturez-la d’abord"):
        opened(year=2027)
    confirmations.close_campaign(campaign=campaign)
    assert opened(year=2027).year == 2027
    with pytest.raises(BusinessRuleError, match="dans le futur"):
        opened(year=2028, deadline=TODAY())


def test_link_is_invalid_if_tampered_expired_or_closed(clinic):
    campaign = opened()
    token = ConfirmationLink(of(clinic), clinic.email).token
    assert ConfirmationLink.load(token).target == of(clinic)
    assert ConfirmationLink.load(token[:-1]) is None
    assert ConfirmationLink.load("n’importe quoi") is None
    campaign.deadline = TODAY()
    campaign.save()
    assert ConfirmationLink.load(token)
    campaign.deadline = TODAY() - timedelta(days=1)
    campaign.save()
    assert ConfirmationLink.load(token) is None
    with pytest.raises(BusinessRuleError, match="plus ouverte"):
        confirmations.confirm(confirmation=of(clinic))
    campaign.deadline = TODAY() + timedelta(days=30)
    campaign.save()
    confirmations.close_campaign(campaign=campaign)
    assert ConfirmationLink.load(token) is None


def test_confirming_without_changes_sets_last_confirmed_date(clinic):
    opened()
    assert Confirmation.objects.get_last_confirmed_at(clinic) is None
    confirmations.confirm(confirmation=of(clinic))
    assert of(clinic).progress == "exact"
    assert timezone.localdate(Confirmation.objects.get_last_confirmed_at(clinic)) == TODAY()
    with pytest.raises(BusinessRuleError, match="déjà répondu"):
        confirmations.confirm(confirmation=of(clinic))
    assert AuditEntry.objects.filter(action="membership.confirm").count() == 1


def test_correction_confirms_organisation_after_staff_review(clinic):
    opened()
    confirmations.correct(confirmation=of(clinic), values={"phone": "0536490002"}, remarks="M. Petit part.")
    clinic.refresh_from_db()
    assert clinic.phone == "05 36 49 00 01"
    assert of(clinic).progress == "to_review"
    decide(of(clinic).proposal, "phone")
    clinic.refresh_from_db()
    assert clinic.phone == "05 36 49 00 02"
    assert of(clinic).progress == "to_review"
    assert Confirmation.objects.get_last_confirmed_at(clinic) is None
    confirmations.settle(confirmation=of(clinic), settlement="Remplacé par Mme Blanc.")
    assert of(clinic).progress == "reviewed"
    assert Confirmation.objects.get_last_confirmed_at(clinic) is not None
    with pytest.raises(BusinessRuleError, match="déjà traités"):
        confirmations.settle(confirmation=of(clinic), settlement="Encore")


def test_correction_reply_is_sent_to_link_recipient(clinic):
    opened()
    confirmations.correct(confirmation=of(clinic), values={"phone": "0536490002"})
    decide(of(clinic).proposal, answer="Ce numéro est un fax.")
    message = Message.objects.get(kind="membership.proposal_answer")
    assert message.address == "contact@clinique.invalid"
    assert "Ce numéro est un fax." in message.text


def test_link_cannot_change_pending_proposal_of_named_user(clinic):
    user = make_representative(clinic)
    pending_proposal = proposals.propose(
        organisation=clinic, values={"city": "Albi"}, comment="Depuis mai", user=user
    )
    opened()
    values = {"city": "Albi", "phone": "0536490002"}
    with pytest.raises(BusinessRuleError, match="déjà proposé une modification"):
        confirmations.correct(confirmation=of(clinic), values=values, comment="Le standard aussi")
    pending_proposal.refresh_from_db()
    assert set(pending_proposal.values) == {"city"}
    assert (pending_proposal.comment, pending_proposal.proposed_by) == ("Depuis mai", user)
    assert of(clinic).progress == "silent"
    confirmations.correct(confirmation=of(clinic), values={"phone": clinic.phone}, remarks="M. Petit part.")
    assert (of(clinic).proposal, of(clinic).progress) == (None, "to_review")


def test_correction_is_merged_into_pending_link_proposal(clinic):
    pending_proposal = proposals.propose_by_link(
        organisation=clinic, values={"city": "Albi"}, comment="Depuis mai"
    )
    opened()
    values = {"city": "Albi", "phone": "0536490002"}
    confirmations.correct(confirmation=of(clinic), values=values, comment="Le standard aussi")
    pending_proposal.refresh_from_db()
    assert set(pending_proposal.values) == {"city", "phone"}
    assert pending_proposal.comment == "Depuis mai\nLe standard aussi"
    assert ChangeProposal.objects.count() == 1
    assert of(clinic).proposal == pending_proposal


def test_people_only_correction_is_accepted_and_empty_one_refused(clinic):
    opened()
    with pytest.raises(BusinessRuleError, match="Tout est exact"):
        confirmations.correct(confirmation=of(clinic), values={"phone": clinic.phone})
    assert of(clinic).progress == "silent"
    confirmations.correct(
        confirmation=of(clinic), values={"phone": clinic.phone}, remarks="Mme Blanc arrive."
    )
    assert of(clinic).proposal is None
    assert of(clinic).progress == "to_review"


def test_only_non_respondents_are_reminded_once_per_fortnight(clinic):
    answered = factories.OrganisationFactory(email="ok@essai.invalid")
    create_membership(organisation=answered)
    campaign = opened()
    confirmations.confirm(confirmation=of(answered))
    with pytest.raises(BusinessRuleError, match="Aucun adhérent à relancer"):
        confirmations.send_confirmation_reminders(campaign=campaign)
    Confirmation.objects.update(asked_on=TODAY() - timedelta(days=14))
    Message.objects.all().delete()
    assert confirmations.send_confirmation_reminders(campaign=campaign) == 1
    assert Message.objects.get().address == "contact@clinique.invalid"
    assert "Rappel" in Message.objects.get().subject
    with pytest.raises(BusinessRuleError, match="une relance au plus tous les 14 jours"):
        confirmations.send_confirmation_reminders(campaign=campaign)


def test_newly_added_email_address_is_contacted_immediately():
    organisation = factories.OrganisationFactory()
    create_membership(organisation=organisation)
    campaign = opened()
    make_representative(organisation)
    assert confirmations.send_confirmation_reminders(campaign=campaign) == 1
    assert of(organisation).recipient is not None


def test_people_parts_list_representatives_and_experts_without_emails(clinic):
    holder = make_representative(clinic, first_name="Anne", last_name="Martin").person
    make_representative(clinic, kind="deputy", first_name="Luc", last_name="Roux")
    add_email(person=holder, address="anne@perso.invalid", source="staff", user=None)
    group = WorkingGroup.objects.create(name="Sein", slug="sein")
    expert = factories.create_person(first_name="Zoé", last_name="Noir")
    GroupRole.objects.create(group=group, person=expert, role="expert", organisation=clinic)
    parts = dict(get_people_parts(clinic))
    assert "Martin" in parts["Représentant titulaire"][0]
    assert "Roux" in parts["Suppléants"][0]
    [line] = parts["Experts représentant l’organisation dans les groupes"]
    assert "Noir" in line
    assert "Sein" in line
    assert "invalid" not in str(parts)


def test_confirmation_keeps_the_days_of_its_request_and_of_its_reminder(clinic):
    campaign = opened()
    assert (of(clinic).asked_on, of(clinic).reminded_on) == (TODAY(), None)
    assert confirmations.get_confirmations_to_remind(campaign, TODAY() + timedelta(days=14)) == [of(clinic)]


def test_campaign_needs_members():
    with pytest.raises(BusinessRuleError, match="pas encore d’adhérent"):
        opened()


def test_member_that_has_left_is_not_reminded_and_staff_are_told_why_nobody_is():
    campaign = ConfirmationCampaign.objects.create(year=2026, deadline=TODAY())
    with pytest.raises(BusinessRuleError, match="tous ont répondu"):
        confirmations.send_confirmation_reminders(campaign=campaign)
    for organisation in (
        factories.OrganisationFactory(email="a@ch.invalid"),
        create_membership().organisation,
    ):
        campaign.confirmations.create(organisation=organisation)
    with pytest.raises(BusinessRuleError, match=r"1.adhérent sans réponse"):
        confirmations.send_confirmation_reminders(campaign=campaign)


def test_campaign_is_closed_once_and_only_remarks_are_settled(clinic):
    campaign = ConfirmationCampaign.objects.create(year=2026, deadline=TODAY())
    with pytest.raises(BusinessRuleError, match="Aucun changement"):
        confirmations.settle(
            confirmation=campaign.confirmations.create(organisation=clinic), settlement="Fait"
        )
    with record_effects() as effects:
        confirmations.close_campaign(campaign=campaign)
    assert (effects.actions, effects.emails) == (["membership.close_confirmation"], [])
    with pytest.raises(BusinessRuleError, match="déjà close"):
        confirmations.close_campaign(campaign=campaign)
