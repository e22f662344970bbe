"""Tests of each rule that adds somebody to the candidates of a newsletter, or excludes them."""

import pytest

from association.people.models import Person, PersonEmail
from cms.core.dated import today
from newsletter.audiences.models import Suppression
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
)
from newsletter.audiences.services.suppression_list import suppress
from tests import factories
from tests.newsletter.audiences.factories import (
    create_consent,
    create_contact,
    create_other_newsletter,
    create_person,
    create_preference,
    get_past_time,
)
from tests.newsletter.saved_lists import NOBODY, build_list, find_recipients, having

pytestmark = pytest.mark.django_db
#: Every person, and the press.
EVERYBODY = build_list(contacts=["press"])


def get_exclusions(newsletter, *saved_lists, lists=None):
    """Return {name: reason for exclusion, or ""} for the candidates, each of whom has their own address."""
    rows = find_recipients(newsletter, *saved_lists, lists=lists)
    exclusions = {row.address.partition("@")[0]: row.exclusion_reason for row in rows}
    assert len(exclusions) == len(rows)
    return exclusions


def get_exclusions_by_person(newsletter):
    return {row.person: row.exclusion_reason for row in find_recipients(newsletter, EVERYBODY)}


def get_reasons(newsletter, *saved_lists):
    return {row.address.partition("@")[0]: row.reason for row in find_recipients(newsletter, *saved_lists)}


def naming(criterion, record):
    return build_list(having(criterion, record))


@pytest.mark.parametrize("make", [create_person, create_contact])
def test_opt_out_from_this_newsletter_or_from_all_excludes_until_a_later_subscription(newsletter, make):
    make("silent")
    create_preference(make("this"), newsletter, False)
    create_preference(make("all"), None, False)
    create_preference(make("other"), create_other_newsletter(), False)
    for name, at in (("returned", 2), ("tied", 1)):
        subscriber = make(name)
        create_preference(subscriber, None, False, at=1)
        create_preference(subscriber, newsletter, True, at=at)
    assert get_exclusions(newsletter, EVERYBODY) == {
        **dict.fromkeys(("this", "all", "tied"), OPTED_OUT),
        **dict.fromkeys(("silent", "other", "returned"), ""),
    }
    assert set(get_exclusions(None, EVERYBODY).values()) == {""}


@pytest.mark.parametrize("make", [create_person, create_contact])
def test_without_a_list_only_subscribers_of_this_newsletter_are_candidates(newsletter, make):
    create_preference(make("subscriber"), newsletter, True)
    create_preference(make("other"), create_other_newsletter(), True)
    create_preference(make("refuses"), newsletter, False)
    create_consent(create_person("consents"), True)
    assert get_exclusions(newsletter) == {"subscriber": ""}


def test_each_list_and_mailing_list_adds_only_its_own_members(newsletter, press):
    create_contact("journalist")
    create_preference(create_contact("partner", kind="partner"), newsletter, True)
    create_preference(create_person("subscriber"), newsletter, True)
    create_consent(create_person("consents"), True)
    for saved_lists, lists, names in [
        ([], [], set()),
        ([press], [], {"journalist"}),
        ([press], None, {"journalist"}),
        ([], ["subscribers"], {"partner", "subscriber"}),
        ([press], ["subscribers"], {"journalist", "partner", "subscriber"}),
        ([press], ["consenting"], {"journalist", "consents"}),
        ([press], ["network"], {"journalist", "partner", "subscriber", "consents"}),
    ]:
        assert get_exclusions(newsletter, *saved_lists, lists=lists) == dict.fromkeys(names, ""), lists
    assert get_exclusions(None, press) == {"journalist": ""}


def test_consent_based_newsletter_needs_a_subscription_or_a_consent_in_force(newsletter, press):
    newsletter.legal_basis = "consent"
    create_preference(create_person("subscriber"), newsletter, True)
    create_consent(create_person("consents"), True)
    create_consent(create_person("surveys"), True, purpose="surveys")
    create_consent(create_person("refuses"), False)
    create_contact("journalist")
    withdrew = create_person("withdrew")
    unsubscribed = create_person("unsubscribed")
    create_consent(withdrew, True)
    create_consent(withdrew, False, at=1)
    create_consent(unsubscribed, True)
    create_preference(unsubscribed, None, False, at=1)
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
    other = create_other_newsletter()
    create_consent(create_person("refuses"), False)
    create_preference(create_person("all"), None, False)
    create_contact("partner", kind="partner")
    reader = create_contact("reader", kind="reader")
    former = create_contact("former", kind="reader")
    for subscriber in (reader, former):
        create_preference(subscriber, other, True)
    create_preference(former, other, False, at=1)
    assert get_exclusions(newsletter) == {"refuses": "", "all": OPTED_OUT, "partner": "", "reader": ""}
    assert get_exclusions(newsletter, build_list(NOBODY, contacts=["reader"])) == {
        "reader": "",
        "former": recipients.READER_NOT_SUBSCRIBED,
    }


@pytest.mark.parametrize("is_for_crises", [False, True])
def test_participant_of_a_public_event_is_a_candidate_only_if_subscribed(newsletter, is_for_crises):
    newsletter.is_for_crises = is_for_crises
    create_person("professional")
    create_person("patient", source=Person.GENERAL_PUBLIC)
    create_preference(create_person("subscriber", source=Person.GENERAL_PUBLIC), newsletter, True)
    saved_lists = [] if is_for_crises else [EVERYBODY]
    lists = recipients.get_mailing_lists(newsletter)
    assert get_exclusions(newsletter, *saved_lists, lists=lists) == {"professional": "", "subscriber": ""}


def test_closed_newsletter_reaches_an_unconfirmed_person_only_if_staff_chose_them(newsletter):
    newsletter.has_public_form = False
    hospital = factories.OrganisationFactory()
    confirmed = create_person("confirmed")
    claimant = create_person("claimant", to_confirm="work")
    chosen = create_person("chosen", to_confirm="work")
    for employee in (confirmed, claimant, chosen):
        factories.create_affiliation(employee, hospital)
    create_preference(chosen, newsletter, True, source="staff")
    create_person("listed", to_confirm="work")
    create_preference(create_contact("listed"), newsletter, True, source="staff")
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
            expected[factories.create_person(email=address, last_name="A").pk] = ""
        silent, refusing = (factories.create_person(email=address, last_name=name) for name in "BC")
        create_preference(refusing, newsletter, False)
        expected |= {silent.pk: reason, refusing.pk: OPTED_OUT}
    for subscriber in Person.objects.exclude(last_name="C"):
        create_preference(subscriber, newsletter, True, at=1)
    suppress(address="bloquee@chu.invalid", reason="complaint")
    assert get_exclusions_by_person(newsletter) == expected


def test_everybody_is_excluded_while_the_suppression_key_is_missing(newsletter):
    create_person("silent")
    create_preference(create_person("refuses"), newsletter, False)
    Suppression.objects.create(address_hash="x", key_fingerprint="lost", reason="objection")
    assert get_exclusions(newsletter, EVERYBODY) == {"silent": SUPPRESSION_KEY_MISSING, "refuses": OPTED_OUT}


def test_opt_out_covers_a_shared_mailbox_unless_its_author_left_or_came_back(newsletter):
    def share(name, **fields):
        expected[create_person(name).pk] = (
            SHARED_EMAIL_OPTED_OUT if name in ("this", "all", "consent") else ""
        )
        return create_person(name, last_name="Zola", **fields)

    expected = {}
    create_preference(share("this"), newsletter, False)
    create_preference(share("all"), None, False)
    create_consent(share("consent"), False)
    create_preference(share("left", departed_on=today(), departure_reason="left"), None, False)
    returned = share("returned")
    create_preference(returned, None, False)
    create_preference(returned, newsletter, True, at=1)
    assert get_exclusions_by_person(newsletter).items() >= expected.items()


def test_shared_mailbox_follows_its_latest_opt_out_unless_the_subscription_is_as_recent(newsletter):
    subscriber, first, last = (create_person("service") for _ in range(3))
    create_preference(first, newsletter, False, at=1)
    create_preference(last, newsletter, False, at=3)
    create_preference(last, None, False, at=0)
    create_preference(subscriber, newsletter, True, at=2)
    assert get_exclusions_by_person(newsletter)[subscriber.pk] == SHARED_EMAIL_OPTED_OUT
    create_preference(subscriber, newsletter, True, at=3)
    assert get_exclusions_by_person(newsletter)[subscriber.pk] == ""


def test_opt_out_of_a_contact_or_of_a_departed_sole_user_covers_the_address(newsletter):
    """Neither unverified person owns the contact that has their address."""
    claimant = create_person("service", to_confirm="identity")
    create_preference(create_contact("service", kind="reader"), newsletter, False)
    departed = create_person("parti", to_confirm="identity", departed_on=today(), departure_reason="left")
    create_preference(departed, None, False)
    create_contact("parti")
    assert get_exclusions_by_person(newsletter) == {
        claimant.pk: SHARED_EMAIL_OPTED_OUT,
        departed.pk: OPTED_OUT,
        None: SHARED_EMAIL_OPTED_OUT,
    }


def test_contact_and_the_person_who_has_its_address_share_their_choices(newsletter, press):
    create_person("by-contact")
    create_preference(create_contact("by-contact"), newsletter, False)
    create_preference(create_person("by-person"), None, False)
    create_contact("by-person")
    create_person("silent")
    create_contact("silent")
    expected = {"by-contact": OPTED_OUT, "by-person": OPTED_OUT, "silent": ""}
    assert get_exclusions(newsletter, press) == get_exclusions(newsletter, EVERYBODY) == expected


def test_newsletter_goes_to_the_preferred_trusted_address_or_else_the_oldest(db):
    preferred, oldest, unverified = (factories.create_person() for _ in range(3))
    create_person("unrequested")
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


def test_footer_gives_the_subscription_then_the_list_then_the_consent(newsletter):
    hospital = factories.OrganisationFactory(display_name="CH d’Albi")
    subscriber = create_person("subscriber")
    employee = create_person("employee")
    for row in (subscriber, employee):
        factories.create_affiliation(row, hospital)
    create_preference(subscriber, newsletter, True)
    create_consent(employee, True)
    create_consent(create_person("consents"), True)
    create_person("silent")
    reasons = get_reasons(newsletter, naming("organisation", hospital))
    assert reasons["subscriber"] == recipients.REASON_SUBSCRIBED
    assert "CH d’Albi" in reasons["employee"]
    newsletter.legal_basis = "consent"
    assert get_reasons(newsletter)["consents"] == recipients.REASON_CONSENTED
    newsletter.is_for_crises = True
    assert get_reasons(newsletter)["silent"] == recipients.REASON_CRISIS_ALERT


def test_recipient_is_named_with_their_current_workplace(newsletter):
    employee = create_person("employee")
    factories.create_affiliation(employee, end_on=get_past_time(0).date())
    current = factories.create_affiliation(employee).organisation
    assert [row.organisation for row in find_recipients(newsletter, EVERYBODY)] == [current.display_name]


def test_kinds_of_recipients_are_described_without_the_empty_ones():
    assert recipients.describe_kinds({"press": 2, "partner": 0}).endswith(" presse (2).")
    assert recipients.describe_kinds({}).endswith(" aucun.")
