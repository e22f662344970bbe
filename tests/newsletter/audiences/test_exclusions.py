"""Tests of each rule that adds somebody to the candidates of a newsletter, or excludes them."""

import pytest

from association.people.models import Person, PersonEmail
from cms.core.dated import today
from newsletter.audiences.models import Segment, Suppression
from newsletter.audiences.services import recipients
from newsletter.audiences.services.addresses import get_emails_by_person
from newsletter.audiences.services.recipients import (
    DUPLICATE_EMAIL,
    INVALID_EMAIL,
    NO_ADDRESS,
    NOT_SUBSCRIBED,
    OPTED_OUT,
    SHARED_EMAIL_OPTED_OUT,
    SUPPRESSION_KEY_MISSING,
    UNCONFIRMED_IDENTITY_REASON,
    get_recipients,
)
from newsletter.audiences.services.suppression_list import suppress
from tests import factories
from tests.newsletter.audiences.choosing import choose, consent, contact, moment, other_newsletter, person

pytestmark = pytest.mark.django_db
#: Every person, and the press.
EVERYBODY = Segment(lines=[{"join": "except", "is": "profession", "of": []}], contacts=["press"])


def get_exclusions(newsletter, *segments, lists=None):
    """Return {name: reason for exclusion, or ""} for the candidates, each of whom has their own address."""
    rows = get_recipients(newsletter, *segments, lists=lists)
    exclusions = {row.address.partition("@")[0]: row.exclusion_reason for row in rows}
    assert len(exclusions) == len(rows)
    return exclusions


def get_exclusions_by_person(newsletter):
    return {row.person: row.exclusion_reason for row in get_recipients(newsletter, EVERYBODY)}


def get_reasons(newsletter, *segments):
    return {row.address.partition("@")[0]: row.reason for row in get_recipients(newsletter, *segments)}


def naming(criterion, record):
    return Segment(lines=[{"join": "and", "is": criterion, "of": [str(record.pk)]}])


@pytest.mark.parametrize("make", [person, contact])
def test_opt_out_from_this_newsletter_or_from_all_excludes_until_a_later_subscription(newsletter, make):
    make("silent")
    choose(make("this"), newsletter, False)
    choose(make("all"), None, False)
    choose(make("other"), other_newsletter(), False)
    for name, at in (("returned", 2), ("tied", 1)):
        subscriber = make(name)
        choose(subscriber, None, False, at=1)
        choose(subscriber, newsletter, True, at=at)
    assert get_exclusions(newsletter, EVERYBODY) == {
        **dict.fromkeys(("this", "all", "tied"), OPTED_OUT),
        **dict.fromkeys(("silent", "other", "returned"), ""),
    }
    assert set(get_exclusions(None, EVERYBODY).values()) == {""}


@pytest.mark.parametrize("make", [person, contact])
def test_without_a_segment_only_subscribers_of_this_newsletter_are_candidates(newsletter, make):
    choose(make("subscriber"), newsletter, True)
    choose(make("other"), other_newsletter(), True)
    choose(make("refuses"), newsletter, False)
    consent(person("consents"), True)
    assert get_exclusions(newsletter) == {"subscriber": ""}


def test_each_segment_and_mailing_list_adds_only_its_own_members(newsletter, press):
    contact("journalist")
    choose(contact("partner", kind="partner"), newsletter, True)
    choose(person("subscriber"), newsletter, True)
    consent(person("consents"), True)
    for segments, lists, names in [
        ([], [], set()),
        ([press], [], {"journalist"}),
        ([press], None, {"journalist"}),
        ([], ["subscribers"], {"partner", "subscriber"}),
        ([press], ["subscribers"], {"journalist", "partner", "subscriber"}),
        ([press], ["consenting"], {"journalist", "consents"}),
        ([press], ["network"], {"journalist", "partner", "subscriber", "consents"}),
    ]:
        assert get_exclusions(newsletter, *segments, lists=lists) == dict.fromkeys(names, ""), lists
    assert get_exclusions(None, press) == {"journalist": ""}


def test_consent_based_newsletter_needs_a_subscription_or_a_consent_in_force(newsletter, press):
    newsletter.legal_basis = "consent"
    choose(person("subscriber"), newsletter, True)
    consent(person("consents"), True)
    consent(person("surveys"), True, purpose="surveys")
    consent(person("refuses"), False)
    contact("journalist")
    withdrew = person("withdrew")
    unsubscribed = person("unsubscribed")
    consent(withdrew, True)
    consent(withdrew, False, at=1)
    consent(unsubscribed, True)
    choose(unsubscribed, None, False, at=1)
    expected = {"subscriber": "", "consents": "", "withdrew": OPTED_OUT, "unsubscribed": OPTED_OUT}
    assert get_exclusions(newsletter) == expected
    assert get_exclusions(newsletter, press) == {"journalist": NOT_SUBSCRIBED}
    assert get_exclusions(newsletter, EVERYBODY) == expected | {
        "surveys": NOT_SUBSCRIBED,
        "journalist": NOT_SUBSCRIBED,
        "refuses": OPTED_OUT,
    }


def test_crisis_alert_needs_no_consent_but_skips_opt_outs_and_former_readers(newsletter):
    newsletter.is_for_crises = True
    newsletter.legal_basis = "consent"
    other = other_newsletter()
    consent(person("refuses"), False)
    choose(person("all"), None, False)
    contact("partner", kind="partner")
    reader = contact("reader", kind="reader")
    former = contact("former", kind="reader")
    for subscriber in (reader, former):
        choose(subscriber, other, True)
    choose(former, other, False, at=1)
    assert get_exclusions(newsletter) == {"refuses": "", "all": OPTED_OUT, "partner": "", "reader": ""}
    assert get_exclusions(newsletter, Segment(contacts=["reader"])) == {"reader": "", "former": ""}


@pytest.mark.parametrize("is_for_crises", [False, True])
def test_participant_of_a_public_event_is_a_candidate_only_if_subscribed(newsletter, is_for_crises):
    newsletter.is_for_crises = is_for_crises
    person("professional")
    person("patient", source=Person.GENERAL_PUBLIC)
    choose(person("subscriber", source=Person.GENERAL_PUBLIC), newsletter, True)
    segments = [] if is_for_crises else [EVERYBODY]
    lists = recipients.get_mailing_lists(newsletter)
    assert get_exclusions(newsletter, *segments, lists=lists) == {"professional": "", "subscriber": ""}


def test_closed_newsletter_reaches_an_unconfirmed_person_only_if_staff_chose_them(newsletter):
    newsletter.has_public_form = False
    hospital = factories.OrganisationFactory()
    confirmed = person("confirmed")
    claimant = person("claimant", to_confirm="work")
    chosen = person("chosen", to_confirm="work")
    for employee in (confirmed, claimant, chosen):
        factories.affiliation(employee, hospital)
    choose(chosen, newsletter, True, source="staff")
    person("listed", to_confirm="work")
    choose(contact("listed"), newsletter, True, source="staff")
    assert get_exclusions(newsletter, naming("organisation", hospital), lists=["subscribers"]) == {
        "claimant": UNCONFIRMED_IDENTITY_REASON,
        **dict.fromkeys(("confirmed", "chosen", "listed"), ""),
    }


def test_missing_invalid_or_suppressed_address_excludes_but_an_opt_out_is_the_first_reason(newsletter):
    expected = {}
    for address, reason in (
        (None, NO_ADDRESS),
        ("sans arobase", INVALID_EMAIL),
        ("bloquee@chu.invalid", "adresse bloquée (signalée comme indésirable)"),
        ("double@chu.invalid", DUPLICATE_EMAIL),
    ):
        if reason == DUPLICATE_EMAIL:
            expected[factories.person(email=address, last_name="A").pk] = ""
        silent, refusing = (factories.person(email=address, last_name=name) for name in "BC")
        choose(refusing, newsletter, False)
        expected |= {silent.pk: reason, refusing.pk: OPTED_OUT}
    for subscriber in Person.objects.exclude(last_name="C"):
        choose(subscriber, newsletter, True, at=1)
    suppress(address="bloquee@chu.invalid", reason="complaint")
    assert get_exclusions_by_person(newsletter) == expected


def test_everybody_is_excluded_while_the_suppression_key_is_missing(newsletter):
    person("silent")
    choose(person("refuses"), newsletter, False)
    Suppression.objects.create(address_hash="x", key_fingerprint="lost", reason="objection")
    assert get_exclusions(newsletter, EVERYBODY) == {"silent": SUPPRESSION_KEY_MISSING, "refuses": OPTED_OUT}


def test_opt_out_covers_a_shared_mailbox_unless_its_author_left_or_came_back(newsletter):
    def share(name, **fields):
        expected[person(name).pk] = SHARED_EMAIL_OPTED_OUT if name in ("this", "all", "consent") else ""
        return person(name, last_name="Zola", **fields)

    expected = {}
    choose(share("this"), newsletter, False)
    choose(share("all"), None, False)
    consent(share("consent"), False)
    choose(share("left", departed_on=today(), departure_reason="left"), None, False)
    returned = share("returned")
    choose(returned, None, False)
    choose(returned, newsletter, True, at=1)
    assert get_exclusions_by_person(newsletter).items() >= expected.items()


def test_shared_mailbox_follows_its_latest_opt_out_unless_the_subscription_is_as_recent(newsletter):
    subscriber, first, last = (person("service") for _ in range(3))
    choose(first, newsletter, False, at=1)
    choose(last, newsletter, False, at=3)
    choose(last, None, False, at=0)
    choose(subscriber, newsletter, True, at=2)
    assert get_exclusions_by_person(newsletter)[subscriber.pk] == SHARED_EMAIL_OPTED_OUT
    choose(subscriber, newsletter, True, at=3)
    assert get_exclusions_by_person(newsletter)[subscriber.pk] == ""


def test_opt_out_of_a_contact_or_of_a_departed_sole_user_covers_the_address(newsletter):
    """Neither unverified person owns the contact that has their address."""
    claimant = person("service", to_confirm="identity")
    choose(contact("service", kind="reader"), newsletter, False)
    departed = person("parti", to_confirm="identity", departed_on=today(), departure_reason="left")
    choose(departed, None, False)
    contact("parti")
    assert get_exclusions_by_person(newsletter) == {
        claimant.pk: SHARED_EMAIL_OPTED_OUT,
        departed.pk: OPTED_OUT,
        None: SHARED_EMAIL_OPTED_OUT,
    }


def test_contact_and_the_person_who_has_its_address_share_their_choices(newsletter, press):
    person("by-contact")
    choose(contact("by-contact"), newsletter, False)
    choose(person("by-person"), None, False)
    contact("by-person")
    person("silent")
    contact("silent")
    expected = {"by-contact": OPTED_OUT, "by-person": OPTED_OUT, "silent": ""}
    assert get_exclusions(newsletter, press) == get_exclusions(newsletter, EVERYBODY) == expected


def test_newsletter_goes_to_the_preferred_trusted_address_or_else_the_oldest(db):
    preferred, oldest, unverified = (factories.person() for _ in range(3))
    person("unrequested")
    for owner, address, fields in (
        (preferred, "a@chu.invalid", {}),
        (preferred, "b@chu.invalid", {"preferred": True}),
        (oldest, "c@chu.invalid", {}),
        (oldest, "d@chu.invalid", {}),
        (unverified, "e@chu.invalid", {"source": PersonEmail.FROM_SPACE}),
    ):
        PersonEmail.objects.create(person=owner, address=address, **fields)
    emails = get_emails_by_person([preferred.pk, oldest.pk, unverified.pk])
    assert emails == {preferred.pk: "b@chu.invalid", oldest.pk: "c@chu.invalid"}


def test_footer_gives_the_subscription_then_the_segment_then_the_consent(newsletter):
    hospital = factories.OrganisationFactory(display_name="CH d’Albi")
    subscriber = person("subscriber")
    employee = person("employee")
    for row in (subscriber, employee):
        factories.affiliation(row, hospital)
    choose(subscriber, newsletter, True)
    consent(employee, True)
    consent(person("consents"), True)
    person("silent")
    reasons = get_reasons(newsletter, naming("organisation", hospital))
    assert reasons["subscriber"] == recipients.REASON_SUBSCRIBED
    assert "CH d’Albi" in reasons["employee"]
    newsletter.legal_basis = "consent"
    assert get_reasons(newsletter)["consents"] == recipients.REASON_CONSENTED
    newsletter.is_for_crises = True
    assert get_reasons(newsletter)["silent"] == recipients.REASON_CRISIS_ALERT


def test_recipient_is_named_with_their_current_workplace(newsletter):
    employee = person("employee")
    factories.affiliation(employee, end_on=moment(0).date())
    current = factories.affiliation(employee).organisation
    assert [row.organisation for row in get_recipients(newsletter, EVERYBODY)] == [current.display_name]


def test_kinds_of_recipients_are_described_without_the_empty_ones():
    assert recipients.describe_kinds({"press": 2, "partner": 0}).endswith(" presse (2).")
    assert recipients.describe_kinds({}).endswith(" aucun.")
