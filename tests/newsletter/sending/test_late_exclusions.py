"""Tests of the exclusions that follow the selection: issue already received, and opt-out before sending."""

from datetime import timedelta
from string import ascii_uppercase

import pytest

from association.people.models import Person, PersonEmail
from cms.core.errors import BusinessRuleError
from newsletter.audiences.models import address_hash
from newsletter.audiences.services import recipients
from newsletter.audiences.services.recipients import OPTED_OUT, Recipient
from newsletter.audiences.services.suppression_list import suppress
from newsletter.issues.models import IssuePage, Newsletter
from newsletter.sending.mail_queue import newsletter_queue
from newsletter.sending.models import Bounce, Campaign
from newsletter.sending.services.preparing import (
    build_delivery,
    exclude_previous_recipients,
    reselect_waiting_recipients,
)
from tests.newsletter.audiences.factories import (
    create_consent,
    create_contact,
    create_other_newsletter,
    create_person,
    create_preference,
    get_past_time,
)
from tests.newsletter.saved_lists import add_list, create_list
from tests.public_site import add_page
from tests.shared_fixtures import shared_fixture

pytestmark = [pytest.mark.django_db, pytest.mark.both_databases]
BEFORE = 0
PREPARED = 1
AFTER = 2


def add_campaign(site, newsletter, slug):
    issue = add_page(site.newsletter_index, IssuePage(title=slug, slug=slug, newsletter=newsletter))
    return Campaign.objects.create(issue=issue, state="sending", prepared_at=get_past_time(PREPARED))


@shared_fixture
def campaign(site, newsletter):
    return add_campaign(site, newsletter, "mars")


def as_recipient(subscriber, **fields):
    if isinstance(subscriber, Person):
        return Recipient("", subscriber.emails.get().address, person=subscriber.pk, **fields)
    return Recipient("", subscriber.address, contact=subscriber.pk, **fields)


def add_delivery(campaign, subscriber, state="claimed"):
    delivery = build_delivery(campaign, as_recipient(subscriber))
    delivery.state = state
    delivery.lease_owner = "sender"
    delivery.save()
    return delivery


def start_sending(campaign):
    """Return the names of the claimed recipients that the last check lets through. It excludes the others."""
    allowed = newsletter_queue.mark_sending("sender", list(campaign.deliveries.values_list("pk", flat=True)))
    assert set(campaign.deliveries.exclude(pk__in=allowed).values_list("state", flat=True)) <= {"excluded"}
    return {row.address.partition("@")[0] for row in campaign.deliveries.filter(pk__in=allowed)}


@pytest.mark.parametrize("kind", ["person", "contact", "contact who became a person"])
def test_opt_out_or_suppression_since_preparation_stops_the_email(campaign, newsletter, kind):
    def claim(name):
        subscriber = create_person(name) if kind == "person" else create_contact(name)
        add_delivery(campaign, subscriber)
        return create_person(name) if kind == "contact who became a person" else subscriber

    claim("silent")
    create_preference(claim("earlier"), newsletter, False, at=BEFORE)
    create_preference(claim("other"), create_other_newsletter(), False, at=AFTER)
    create_preference(claim("renewed"), newsletter, True, at=AFTER)
    create_preference(claim("this"), newsletter, False, at=AFTER)
    create_preference(claim("all"), None, False, at=AFTER)
    claim("suppressed")
    suppress(address="suppressed@chu.invalid", reason="objection")
    assert start_sending(campaign) == {"silent", "earlier", "other", "renewed"}


def test_opt_out_of_a_colleague_who_shares_the_mailbox_stops_the_email(campaign, newsletter):
    for name, at in (("earlier", BEFORE), ("shared", AFTER)):
        add_delivery(campaign, create_person(name))
        create_preference(create_person(name), newsletter, False, at=at)
    assert start_sending(campaign) == {"earlier"}


def test_opt_out_of_somebody_who_only_claims_the_address_of_a_contact_stops_nothing(campaign):
    for name, verified_at in (("claimed", None), ("verified", get_past_time(BEFORE))):
        add_delivery(campaign, create_contact(name))
        claimant = create_person(name)
        claimant.emails.update(source=PersonEmail.FROM_SPACE, verified_at=verified_at)
        create_preference(claimant, None, False, at=AFTER)
    assert start_sending(campaign) == {"claimed"}


@pytest.mark.parametrize(("is_for_crises", "also_sent"), [(False, set()), (True, {"withdrew"})])
def test_consent_withdrawn_since_preparation_stops_all_but_a_crisis_alert(campaign, is_for_crises, also_sent):
    Newsletter.objects.update(is_for_crises=is_for_crises)
    people = {name: create_person(name) for name in ("withdrew", "earlier", "given", "surveys")}
    for row in people.values():
        add_delivery(campaign, row)
    create_consent(people["withdrew"], False, at=AFTER)
    create_consent(people["earlier"], False, at=BEFORE)
    create_consent(people["given"], True, at=AFTER)
    create_consent(people["surveys"], False, at=AFTER, purpose="surveys")
    assert start_sending(campaign) == {"earlier", "given", "surveys"} | also_sent


def test_excluded_candidate_is_stored_with_the_reason_and_never_queued(campaign):
    rows = [
        build_delivery(campaign, Recipient("", "anne@chu.invalid", reason="abonnée", exclusion_reason=reason))
        for reason in ("", OPTED_OUT)
    ]
    assert [(row.state, row.reason) for row in rows] == [("queued", "abonnée"), ("excluded", OPTED_OUT)]


def test_issue_is_not_sent_again_to_a_person_or_an_address_that_may_have_received_it(campaign, site):
    names = ("moved", "shared", "complained", "uncertain", "bounced", "cancelled", "other-issue", "refuses")
    people = {name: create_person(name) for name in names}
    for name in ("moved", "shared", "refuses"):
        add_delivery(campaign, people[name], "accepted")
    for name, kind in (("complained", Bounce.Kind.COMPLAINT), ("bounced", Bounce.Kind.FULL)):
        add_delivery(campaign, people[name], "accepted").bounces.create(kind=kind, at=get_past_time(AFTER))
    for name in ("uncertain", "cancelled"):
        add_delivery(campaign, people[name], name)
    add_delivery(add_campaign(site, campaign.issue.newsletter, "avril"), people["other-issue"], "accepted")
    people["moved"].emails.update(address="nouvelle@chu.invalid")
    people["shared"] = create_person("shared")
    candidates = [
        as_recipient(row, exclusion_reason=OPTED_OUT if name == "refuses" else "")
        for name, row in people.items()
    ]
    reasons = [row.exclusion_reason for row in exclude_previous_recipients(campaign.issue, candidates)]
    assert reasons == [*["numéro déjà reçu"] * 3, "numéro peut-être déjà reçu", "", "", "", OPTED_OUT]


def test_preparation_is_refused_if_nobody_is_left_or_an_email_is_still_being_sent(campaign):
    served = create_person("served")
    refuses = as_recipient(create_person("refuses"), exclusion_reason=OPTED_OUT)
    add_delivery(campaign, served, "accepted")
    with pytest.raises(BusinessRuleError, match="Personne ne recevrait"):
        exclude_previous_recipients(campaign.issue, [refuses])
    with pytest.raises(BusinessRuleError, match="ont déjà reçu"):
        exclude_previous_recipients(campaign.issue, [refuses, as_recipient(served)])
    add_delivery(campaign, create_person("in-flight"), "sending")
    with pytest.raises(BusinessRuleError, match="encore en cours"):
        exclude_previous_recipients(campaign.issue, [as_recipient(create_person("new"))])


def test_campaign_has_started_once_approved_unless_it_is_scheduled_or_was_cancelled_before(campaign):
    hour = get_past_time(AFTER)
    second = timedelta(seconds=1)
    for state, approved_at, ended_at, expected in (
        ("prepared", None, None, False),
        ("scheduled", hour, None, False),
        ("cancelled", hour, hour - second, False),
        ("cancelled", hour, hour + second, True),
        ("sent", hour, hour - second, True),
    ):
        Campaign.objects.update(state=state, approved_at=approved_at, scheduled_at=hour, ended_at=ended_at)
        assert Campaign.objects.started().exists() == expected, state


def resume(campaign):
    """Select again, among all people, those whom a paused campaign has not reached."""
    add_list(campaign, create_list(name="Tous"))
    reselect_waiting_recipients(campaign)


def test_new_address_is_followed_and_checked_like_the_first(campaign, newsletter):
    blocked = recipients.SUPPRESSED_EMAIL_REASONS["gone"]
    suppress(address="dead@chu.invalid", reason="gone")
    create_preference(create_person("refuses"), newsletter, False)
    served = add_delivery(campaign, create_person("served"), "accepted")
    served.person.emails.update(address="too-late@chu.invalid")
    expected = {served.person_id: ("served@chu.invalid", "accepted", "")}
    cases = [
        ("stays", "", "stays@chu.invalid", ""),
        ("left", "", "right@chu.invalid", ""),
        ("right", "", "left@chu.invalid", ""),
        ("shared", "", "own@clinique.invalid", ""),
        ("shared", recipients.DUPLICATE_EMAIL, "shared@chu.invalid", ""),
        ("bounced", blocked, "corrected@chu.invalid", ""),
        ("a", "", "stays@chu.invalid", recipients.DUPLICATE_EMAIL),
        ("b", "", "dead@chu.invalid", blocked),
        ("c", "", "refuses@chu.invalid", recipients.SHARED_EMAIL_OPTED_OUT),
        ("e", "", "", recipients.NO_ADDRESS),
    ]
    for rank, (name, exclusion, new_address, new_exclusion) in enumerate(cases):
        person = create_person(name, last_name=ascii_uppercase[rank])
        build_delivery(campaign, as_recipient(person, exclusion_reason=exclusion)).save()
        if new_address:
            person.emails.update(address=new_address)
        else:
            person.emails.all().delete()
        expected[person.pk] = (new_address, "excluded" if new_exclusion else "queued", new_exclusion)
    add_delivery(campaign, create_person("d"), "queued").person.emails.update(address=served.address)
    resume(campaign)
    assert {
        row.person_id: (row.address, row.state, row.reason if row.state == "excluded" else "")
        for row in campaign.deliveries.all()
    } == expected
    moved = campaign.deliveries.get(domain="clinique.invalid")
    assert moved.address_hash == address_hash("own@clinique.invalid")


def test_new_address_does_not_lift_the_exclusion_of_a_person(campaign):
    campaign.issue.newsletter.legal_basis = "consent"
    reader = create_person("reader")
    build_delivery(campaign, as_recipient(reader, exclusion_reason=recipients.NOT_SUBSCRIBED)).save()
    reader.emails.update(address="new@chu.invalid")
    resume(campaign)
    assert campaign.deliveries.get().state == "excluded"


def test_resuming_keeps_the_attempts_and_the_first_batch_and_adds_nobody(campaign):
    for name in ("deferred", "moved"):
        add_delivery(campaign, create_person(name), "queued")
    campaign.deliveries.update(attempts=2, is_in_first_batch=True)
    PersonEmail.objects.filter(address="moved@chu.invalid").update(address="new@chu.invalid")
    create_person("newcomer")
    resume(campaign)
    assert set(campaign.deliveries.values_list("address", "attempts", "is_in_first_batch")) == {
        ("deferred@chu.invalid", 2, True),
        ("new@chu.invalid", 0, True),
    }
