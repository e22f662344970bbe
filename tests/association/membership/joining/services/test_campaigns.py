"""Tests of the campaigns that ask members to sign a new version of a text."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps

from association.membership.joining.services import campaigns
from association.membership.joining.services.signing import SignatureLink
from association.membership.models import SigningLink
from association.membership.services.memberships import sign_text
from association.merging.services.merging import merge
from association.merging.services.undoing import undo
from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.requests import services
from cms.requests.kinds import get_kind
from cms.requests.sending import send_due_emails
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_contact, create_membership, reload
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
KIND = "membership.resignature"
ALPHA = "alpha@ch.invalid"


@shared_fixture
def campaign():
    return factories.FoundingTextFactory(version="2", adopted_on=ago(0)).campaigns.create(due_on=ago(-1))


@shared_fixture
def alpha(campaign):
    """A member that signed the former version. Another has signed the new one, and a third has no address."""
    create_membership(email="beta@ch.invalid").signatures.create(text=campaign.text, signed_on=ago(0))
    create_membership()
    member = create_membership(email=ALPHA)
    member.signatures.create(text=factories.FoundingTextFactory(), signed_on=ago(9))
    return member


def test_opening_writes_once_to_the_members_that_have_not_signed_this_version(campaign, alpha):
    with record_effects() as effects:
        campaigns.open_campaign(campaign=campaign, user=None)
    silent = get_kind(SigningLink).get_awaited(campaign)
    assert (reload(campaign).status, sorted(link.email for link in silent)) == ("Ouverte", ["", ALPHA])
    assert effects.actions == ["membership.open_campaign", "requests.ask"]
    assert effects.emails == [(KIND, ALPHA)]
    with pytest.raises(BusinessRuleError, match="ouverte"):
        campaigns.open_campaign(campaign=campaign, user=None)


@pytest.mark.parametrize(
    ("adopted", "deadline", "message"),
    [(-1, -9, "adopté que"), (1, -9, "plus récente"), (0, 0, "est passée")],
)
def test_campaign_opens_only_for_the_version_in_force_and_before_its_deadline(
    campaign, adopted, deadline, message
):
    text = factories.FoundingTextFactory(version="3", adopted_on=ago(adopted))
    with pytest.raises(BusinessRuleError, match=message):
        campaigns.open_campaign(campaign=text.campaigns.create(due_on=ago(deadline)), user=None)


def test_only_an_adopted_text_is_superseded_even_by_one_of_the_same_day(campaign):
    future, _ = (factories.FoundingTextFactory(version=str(days), adopted_on=ago(days)) for days in (-1, 0))
    campaigns.check_not_superseded(future)
    with pytest.raises(BusinessRuleError, match="plus récente"):
        campaigns.check_not_superseded(campaign.text)


@pytest.fixture
def link(campaign, alpha):
    campaigns.open_campaign(campaign=campaign, user=None)
    return alpha.signing_links.get()


def test_signature_on_paper_is_the_answer_and_a_telephone_call_is_not(campaign, alpha, link):
    with pytest.raises(BusinessRuleError, match="Enregistrer une signature"):
        services.record_answer(request=link, values={}, noted_by=factories.UserFactory())
    with pytest.raises(BusinessRuleError, match="n’existe pas"):
        services.change_recipient(request=link, address="autre@ch.invalid")
    assert reload(link).answered_at is None
    sign_text(membership=alpha, text=campaign.text, signed_on=ago(0))
    assert reload(link).answered_on == ago(0)


def test_correspondent_gets_a_copy_of_a_reminder_without_its_link(campaign, alpha, link):
    create_contact(alpha.organisation, role="correspondent", email="lea@ch.invalid")
    advance_clock(timedelta(days=8))
    with record_effects() as effects:
        send_due_emails()
    assert effects.emails == [("membership.copy", "lea@ch.invalid"), ("requests.reminder", ALPHA)]
    copy = Message.objects.get(kind="membership.copy")
    assert "Rappel" in copy.subject and "/adherer/signer/" not in copy.text + copy.html


def test_new_deadline_reaches_a_successor_who_came_after_the_last_reminder(campaign, alpha, link):
    SigningLink.objects.filter(pk=link.pk).update(sent_at=None, next_email_on=None)
    services.move_deadline(kind=get_kind(SigningLink), campaign=campaign, due_on=ago(-30))
    with record_effects() as effects:
        send_due_emails()
    assert effects.emails == [(KIND, ALPHA)]


def test_link_works_for_sixty_days_after_the_deadline_and_again_if_that_moves(campaign, link):
    token = SignatureLink(link).token
    advance_clock(timedelta(days=61))
    assert SignatureLink.load(token)
    advance_clock(timedelta(days=1))
    assert SignatureLink.load(token) is None
    services.move_deadline(kind=get_kind(SigningLink), campaign=campaign, due_on=ago(-9))
    assert SignatureLink.load(token)


def test_link_of_a_former_mailbox_ends_when_another_is_written_to(campaign, alpha, link):
    tokens = [SignatureLink(link).token, SignatureLink(link, ALPHA).token]
    Organisation.objects.filter(pk=alpha.organisation_id).update(email="juste@ch.invalid")
    advance_clock(timedelta(minutes=1))
    services.ask_again(kind=get_kind(SigningLink), campaign=campaign, requests=[link])
    assert [SignatureLink.load(token) for token in tokens] == [None, None]
    assert SignatureLink.load(SignatureLink(reload(link), "juste@ch.invalid").token)


def test_campaign_is_not_reopened_beside_another(campaign, link):
    arguments = {"kind": get_kind(SigningLink), "campaign": campaign}
    services.close(**arguments)
    campaign.text.campaigns.create(due_on=ago(-9))
    with pytest.raises(BusinessRuleError, match="déjà en cours"):
        services.reopen(**arguments)


def test_merged_members_keep_one_request(campaign, alpha, link):
    twin = campaign.links.get(email="").membership
    keys = {"survivor_id": alpha.organisation_id, "absorbed_id": twin.organisation_id}
    merge(model=Organisation, user=factories.UserFactory(), **keys)
    assert campaign.links.count() == 1


def test_merge_that_moved_a_link_can_be_undone_after_the_upgrade_has_deleted_it(link):
    survivor, absorbed = factories.create_person(), factories.create_person()
    rows = SigningLink.objects.filter(pk=link.pk)
    rows.update(person=absorbed)
    done = merge(model=type(survivor), survivor_id=survivor.pk, absorbed_id=absorbed.pk, user=None)
    migration = import_module(
        "association.membership.migrations.0015_confirmations_and_signatures_are_requests"
    )
    migration.forget_links(apps, [link.pk])
    rows.delete()
    assert undo(merge=done, user=factories.UserFactory()) == absorbed
