"""Tests of what earlier campaigns tell about an audience."""

from newsletter.sending.models import Campaign
from newsletter.sending.services import past_campaigns
from tests.newsletter.audiences.factories import create_contact, create_other_newsletter, create_person
from tests.newsletter.saved_lists import add_list, get_sender
from tests.newsletter.sending.factories import (
    create_campaign,
    create_deliveries,
    create_delivery,
    create_issue,
    minutes_ago,
)


def test_each_audience_of_a_newsletter_has_its_latest_campaign_and_its_count(
    campaign, issues, newsletter, press
):
    Campaign.objects.update(lists=["subscribers"], candidate_count=9)
    create_deliveries(campaign, 2)
    create_deliveries(campaign, 1, "rejected")
    create_campaign(issues[0], "sent", lists=["subscribers"], approved_at=minutes_ago(600))
    to_press = create_campaign(issues[1], "sent")
    add_list(to_press, press)
    create_deliveries(to_press, 1, domain="presse.invalid")
    create_campaign(create_issue(create_other_newsletter()), lists=["network"])
    assert past_campaigns.get_latest_campaign_per_audience(newsletter) == [campaign, to_press]
    assert past_campaigns.get_latest_campaign_per_audience(newsletter, issues[0]) == [to_press]
    assert past_campaigns.count_previous_recipients(issues[1], ["subscribers"], user=get_sender()) == 2
    assert (
        past_campaigns.count_previous_recipients(issues[1], ["subscribers"], [press], user=get_sender()) == 0
    )
    assert past_campaigns.count_previous_recipients(issues[1], [], user=get_sender()) == 0


def test_audience_has_received_an_issue_that_reached_half_of_it(campaign, issues, newsletter):
    def deliver(to_campaign, names, state="accepted"):
        for name in names:
            create_delivery(to_campaign, f"{name}@chu.invalid", state, to=readers[name])

    readers = {"a": create_person("a")} | {name: create_contact(name) for name in "bcdef"}
    deliver(campaign, "abcd")
    deliver(create_campaign(issues[1]), "ab")
    to_others = create_campaign(create_issue(newsletter))
    deliver(to_others, "cef")
    deliver(to_others, "d", "rejected")
    assert past_campaigns.get_issue_ids_received_by_audience(campaign) == {issue.pk for issue in issues}


def test_renamed_list_is_the_same_audience_and_its_campaigns_keep_their_names(newsletter, press):
    first = create_campaign(create_issue(newsletter), "sent", approved_at=minutes_ago(600))
    add_list(first, press)
    press.name = "Journalistes"
    press.save()
    second = create_campaign(create_issue(newsletter), "sent")
    add_list(second, press)
    assert past_campaigns.get_latest_campaign_per_audience(newsletter) == [second]
    press.delete()
    assert [first.audience, second.audience] == ["Presse", "Journalistes"]
