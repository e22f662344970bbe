"""Tests of the totals of a campaign."""

from newsletter.audiences.models import SubscriptionPreference
from newsletter.sending.models import Campaign
from newsletter.sending.services.results import CampaignResults, get_campaign_results
from tests.newsletter.audiences.factories import (
    create_contact,
    create_other_newsletter,
    create_person,
    create_preference,
    get_past_time,
)
from tests.newsletter.sending.factories import add_bounce, create_campaign, create_deliveries, create_delivery


def test_each_outcome_is_counted_apart(campaign):
    dead, complaining, leaving, _ = create_deliveries(campaign, 4)
    [refused] = create_deliveries(campaign, 1, "rejected")
    create_deliveries(campaign, 2, "uncertain")
    for delivery, kind in [(dead, "gone"), (refused, "gone"), (complaining, "complaint"), (leaving, "unsub")]:
        add_bounce(delivery, kind)
    results = get_campaign_results([campaign])[campaign.pk]
    assert results == CampaignResults(sent=4, refused=1, uncertain=2, bounced=1, complaints=1, opt_outs=1)
    assert results.delivered == 3


def count_opt_outs(*campaigns):
    return [results.opt_outs for results in get_campaign_results(campaigns).values()]


def test_opt_out_counts_for_the_last_campaign_of_its_newsletter_that_had_started(
    campaign, issues, newsletter
):
    Campaign.objects.update(approved_at=get_past_time(1))
    second = create_campaign(issues[1], approved_at=get_past_time(0), scheduled_at=get_past_time(5))
    for at in (0, 1, 4, 5):
        create_preference(create_contact(f"lecteur{at}"), newsletter, False, at=at)
    create_preference(create_contact("abonne"), newsletter, True, at=2)
    create_preference(create_contact("autre"), create_other_newsletter(), False, at=2)
    assert count_opt_outs(campaign, second) == [2, 1]


def test_opt_out_from_everything_counts_for_the_last_campaign_received(campaign, issues):
    second = create_campaign(issues[1])
    readers = {"anne": create_person("anne"), "luc": create_contact("luc"), "zoe": create_contact("zoe")}
    for name, reader in readers.items():
        create_delivery(campaign, f"{name}@chu.invalid", to=reader, settled_at=get_past_time(1))
        create_delivery(second, f"{name}@chu.invalid", "rejected", to=reader, settled_at=get_past_time(2))
        create_preference(reader, None, False, at=3)
    SubscriptionPreference.objects.filter(contact=readers["zoe"]).update(source="form")
    assert count_opt_outs(campaign, second) == [2, 0]
