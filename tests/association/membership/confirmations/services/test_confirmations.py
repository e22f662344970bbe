"""Tests of the yearly confirmation services: opening, e-mailed link, single answer and staff review."""

import re
from datetime import timedelta

import pytest
from django.utils import timezone

from association.groups.models import GroupRole, WorkingGroup
from association.membership.confirmations.confirmed_parts import get_people_parts
from association.membership.confirmations.request_kinds import ConfirmationLink
from association.membership.confirmations.services import confirmations, proposals
from association.membership.models import ChangeProposal, Confirmation, ConfirmationCampaign
from association.people.organisation_links import OrganisationLink
from association.people.services.emails import add_email
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.requests import services
from cms.requests.kinds import get_kind
from cms.requests.sending import get_owed_answers
from tests import factories
from tests.association.membership.confirmations.services.test_proposals import decide, make_representative
from tests.association.membership.rows import create_contact, create_membership
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

TODAY = timezone.localdate
KIND = get_kind(Confirmation)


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


def confirm(*, confirmation):
    return services.record_answer(request=confirmation, values={})


def correct(*, confirmation, remarks="", **corrections):
    return services.record_answer(
        request=confirmation, values={"corrections": corrections, "remarks": remarks}
    )


def test_link_is_emailed_to_holder_or_else_to_contact_point(clinic):
    represented = factories.OrganisationFactory(email="contact@hopital.invalid")
    create_membership(organisation=represented)
    user = make_representative(represented, first_name="Anne", last_name="Martin")
    unreachable = factories.OrganisationFactory()
    create_membership(organisation=unreachable)
    create_membership("candidate")
    with record_effects() as effects:
        campaign = opened()
    assert effects.actions == ["membership.open_confirmation", "requests.ask"]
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
    assert (of(unreachable).sent_at, of(represented).recipient) == (None, user.person)


def test_only_one_campaign_per_year_and_one_open_at_a_time(clinic):
    campaign = opened()
    with pytest.raises(BusinessRuleError, match="déjà ouverte"):
        opened()
    with pytest.raises(BusinessRuleError, match="clôturez-la d’abord"):
        opened(year=2027)
    services.close(kind=KIND, campaign=campaign)
    assert opened(year=2027).year == 2027
    with pytest.raises(BusinessRuleError, match="dans le futur"):
        opened(year=2028, deadline=TODAY())


def test_link_is_invalid_if_tampered_expired_or_closed(clinic):
    campaign = opened()
    token = ConfirmationLink(of(clinic), clinic.email).token
    assert ConfirmationLink.load(token).target == of(clinic)
    assert ConfirmationLink.load(token[:-1]) is None
    assert ConfirmationLink.load("n’importe quoi") is None
    campaign.due_on = TODAY()
    campaign.save()
    assert ConfirmationLink.load(token)
    campaign.due_on = TODAY() - timedelta(days=1)
    campaign.save()
    assert ConfirmationLink.load(token) is None
    with pytest.raises(BusinessRuleError, match="close"):
        confirm(confirmation=of(clinic))
    campaign.due_on = TODAY() + timedelta(days=30)
    campaign.save()
    services.close(kind=KIND, campaign=campaign)
    assert ConfirmationLink.load(token) is None


def test_confirming_without_changes_sets_last_confirmed_date(clinic):
    opened()
    assert Confirmation.objects.get_last_confirmed_at(clinic) is None
    confirm(confirmation=of(clinic))
    assert of(clinic).progress == "exact"
    assert timezone.localdate(Confirmation.objects.get_last_confirmed_at(clinic)) == TODAY()
    with pytest.raises(BusinessRuleError, match="déjà enregistrée"):
        confirm(confirmation=of(clinic))


def test_correction_confirms_organisation_after_staff_review(clinic):
    opened()
    correct(confirmation=of(clinic), values={"phone": "0536490002"}, remarks="M. Petit part.")
    clinic.refresh_from_db()
    assert clinic.phone == "05 36 49 00 01"
    assert of(clinic).progress == "to_review"
    decide(of(clinic).proposal, "phone")
    clinic.refresh_from_db()
    assert clinic.phone == "05 36 49 00 02"
    assert of(clinic).progress == "to_review"
    assert Confirmation.objects.get_last_confirmed_at(clinic) is None
    with record_effects() as effects:
        confirmations.settle(confirmation=of(clinic), settlement="Remplacé par Mme Blanc.")
    assert (effects.actions, effects.emails) == (["membership.settle_confirmation"], [])
    assert of(clinic).progress == "reviewed"
    assert Confirmation.objects.get_last_confirmed_at(clinic) is not None
    with pytest.raises(BusinessRuleError, match="déjà traités"):
        confirmations.settle(confirmation=of(clinic), settlement="Encore")


def test_correction_reply_is_sent_to_link_recipient(clinic):
    opened()
    correct(confirmation=of(clinic), values={"phone": "0536490002"})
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
        correct(confirmation=of(clinic), values=values, comment="Le standard aussi")
    pending_proposal.refresh_from_db()
    assert set(pending_proposal.values) == {"city"}
    assert (pending_proposal.comment, pending_proposal.proposed_by) == ("Depuis mai", user)
    assert of(clinic).progress == "silent"
    correct(confirmation=of(clinic), values={"phone": clinic.phone}, remarks="M. Petit part.")
    assert (of(clinic).proposal, of(clinic).progress) == (None, "to_review")


def test_correction_is_merged_into_pending_link_proposal(clinic):
    pending_proposal = proposals.propose_by_link(
        organisation=clinic, values={"city": "Albi"}, comment="Depuis mai"
    )
    opened()
    values = {"city": "Albi", "phone": "0536490002"}
    correct(confirmation=of(clinic), values=values, comment="Le standard aussi")
    pending_proposal.refresh_from_db()
    assert set(pending_proposal.values) == {"city", "phone"}
    assert pending_proposal.comment == "Depuis mai\nLe standard aussi"
    assert ChangeProposal.objects.count() == 1
    assert of(clinic).proposal == pending_proposal


def test_people_only_correction_is_accepted_and_empty_one_refused(clinic):
    opened()
    with pytest.raises(BusinessRuleError, match="Tout est exact"):
        correct(confirmation=of(clinic), values={"phone": clinic.phone})
    assert of(clinic).progress == "silent"
    correct(confirmation=of(clinic), values={"phone": clinic.phone}, remarks="Mme Blanc arrive.")
    assert of(clinic).proposal is None
    assert of(clinic).progress == "to_review"


def test_later_deadline_opens_a_campaign_again_unless_another_is_open(clinic):
    campaign = opened(deadline=TODAY() + timedelta(days=1))
    advance_clock(timedelta(days=2))
    later = {"kind": KIND, "campaign": campaign, "due_on": TODAY() + timedelta(days=9)}
    following = opened(year=2027)
    with pytest.raises(BusinessRuleError, match="2027.+encore ouverte"):
        services.move_deadline(**later)
    services.close(kind=KIND, campaign=following)
    services.move_deadline(**later)
    with pytest.raises(BusinessRuleError, match="2026.+encore ouverte"):
        services.reopen(kind=KIND, campaign=following)
    assert confirm(confirmation=campaign.confirmations.get()).is_exact


@pytest.mark.parametrize(("remarks", "progress"), [("", "exact"), ("M. Petit part.", "to_review")])
def test_answer_by_telephone_is_exact_unless_it_has_remarks(clinic, remarks, progress):
    opened()
    user = factories.UserFactory()
    services.record_answer(request=of(clinic), values={"remarks": remarks}, noted_by=user)
    assert (of(clinic).progress, of(clinic).noted_by) == (progress, user)


def test_deputy_finds_the_request_without_an_email_and_a_billing_contact_does_not(clinic):
    deputy = make_representative(clinic, kind="deputy").person
    create_contact(clinic, role="billing", email="compta@clinique.invalid")
    with record_effects() as effects:
        opened()
    assert effects.emails == [("membership.confirmation", clinic.email)]
    [answer] = get_owed_answers(deputy)
    assert ConfirmationLink.load(answer.path.split("/")[-2]).recipient == deputy
    assert get_owed_answers("compta@clinique.invalid") == []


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


def test_campaign_needs_members():
    with pytest.raises(BusinessRuleError, match="pas encore d’adhérent"):
        opened()


def test_only_remarks_are_settled(clinic):
    campaign = ConfirmationCampaign.objects.create(year=2026, due_on=TODAY())
    with pytest.raises(BusinessRuleError, match="Aucun changement"):
        confirmations.settle(
            confirmation=campaign.confirmations.create(organisation=clinic), settlement="Fait"
        )
