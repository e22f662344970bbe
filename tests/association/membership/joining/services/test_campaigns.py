"""Tests of the campaigns that ask members to sign a new version of a text."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.membership.joining.services import campaigns
from association.membership.models import SignatureCampaign, SigningLink
from cms.core.errors import BusinessRuleError
from tests import factories
from tests.association.finance.rows import ago
from tests.association.membership.rows import create_link, create_membership, reload
from tests.effects import record_effects
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
KIND = "membership.resignature"
ALPHA = "alpha@ch.invalid"


@shared_fixture
def campaign():
    return factories.FoundingTextFactory(version="2", adopted_on=ago(0)).campaigns.create(deadline=ago(-1))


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
        assert campaigns.open_campaign(campaign=campaign, user=None) == 1
    assert (reload(campaign).state, SigningLink.objects.get().expires_on) == ("open", ago(-61))
    assert (effects.actions, effects.emails) == (["membership.open_campaign"], [(KIND, ALPHA)])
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
        campaigns.open_campaign(campaign=text.campaigns.create(deadline=ago(deadline)), user=None)


def test_only_an_adopted_text_is_superseded_even_by_one_of_the_same_day(campaign):
    future, _ = (factories.FoundingTextFactory(version=str(days), adopted_on=ago(days)) for days in (-1, 0))
    campaigns.check_not_superseded(future)
    with pytest.raises(BusinessRuleError, match="plus récente"):
        campaigns.check_not_superseded(campaign.text)


def test_reminder_sends_the_same_link_again_after_three_days(campaign, alpha):
    SignatureCampaign.objects.update(state="open")
    earlier = timezone.now() - timedelta(days=3)
    create_link(alpha, campaign=campaign, sent_at=earlier - timedelta(days=1), revoked_at=earlier)
    link = create_link(alpha, ALPHA, campaign=campaign, sent_at=earlier)
    with record_effects() as effects:
        assert campaigns.remind(campaign=campaign, user=None) == 1
    assert (reload(link).email_count, effects.actions, effects.emails) == (
        2,
        ["membership.remind_campaign"],
        [(KIND, ALPHA)],
    )
    with pytest.raises(BusinessRuleError, match=r"1.adhérent sans adresse e-mail et 1.e-mail"):
        campaigns.remind(campaign=campaign, user=None)


def test_nobody_is_reminded_once_all_have_signed(campaign):
    SignatureCampaign.objects.update(state="open")
    with pytest.raises(BusinessRuleError, match="ont signé"):
        campaigns.remind(campaign=campaign, user=None)


def test_members_are_listed_with_their_college(campaign, alpha):
    college = alpha.college_periods.get().college
    alpha.college_periods.all().delete()
    assert {member.college for member in campaigns.get_campaign_members(campaign)} == {
        college.name,
        "Sans collège",
    }


def test_closing_revokes_the_links_of_the_campaign(campaign, alpha):
    SignatureCampaign.objects.update(state="open")
    revoked = create_link(alpha, campaign=campaign, revoked_at=timezone.now())
    create_link(alpha, campaign=campaign)
    of_admission = create_link(alpha)
    with record_effects() as effects:
        campaigns.close_campaign(campaign=campaign, user=None)
    assert (SigningLink.objects.get(revoked_at=None), reload(revoked).revoked_at) == (
        of_admission,
        revoked.revoked_at,
    )
    assert (effects.actions, effects.emails) == (["membership.close_campaign"], [])
    with pytest.raises(BusinessRuleError, match="close"):
        campaigns.remind(campaign=campaign, user=None)
