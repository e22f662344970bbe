"""Tests of who receives a newsletter and of the reasons for inclusion or exclusion."""

import pytest
from django.test import Client
from django.urls import reverse

from association.people.models import PersonEmail, Profession
from association.people.services.consents import record_consent
from newsletter.audiences.models import Contact, SubscriptionPreference
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.recipients import get_recipients
from newsletter.audiences.services.saved_lists import select_lists
from newsletter.audiences.services.subscribing import confirm_subscription
from newsletter.audiences.services.suppression_list import suppress
from newsletter.issues.models import Newsletter
from tests import factories
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.newsletter.footer_tokens import make_recipient_token
from tests.newsletter.saved_lists import NOBODY, build_list, create_list, find_recipients, get_sender, having
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db


@shared_fixture
def doctor():
    return Profession.objects.get(code="10")


@shared_fixture
def saved_list(doctor):
    return create_list(having("profession", doctor), name="Médecins")


def somebody(doctor, address="anne@exemple.invalid", **fields):
    person = factories.create_person(email=address, **{"first_name": "Anne", "last_name": "Martin"} | fields)
    person.professions.add(doctor)
    return person


def of(newsletter, *saved_lists):
    """Return {e-mail address: exclusion reason, or "oui"}."""
    return {
        recipient.address: recipient.exclusion_reason or "oui"
        for recipient in find_recipients(newsletter, *saved_lists)
    }


def test_list_selects_people_with_reason(newsletter, saved_list, doctor):
    somebody(doctor)
    factories.create_person(email="autre@exemple.invalid")
    [recipient] = find_recipients(newsletter, saved_list)
    assert (recipient.name, recipient.address, recipient.exclusion_reason) == (
        "Anne Martin",
        "anne@exemple.invalid",
        "",
    )
    assert "profession" in recipient.reason
    assert "Médecin" in recipient.reason


def test_exclusion_only_list_gives_default_inclusion_reason(newsletter, doctor):
    factories.create_person(email="lou@exemple.invalid")
    non_doctors = build_list(having("profession", doctor, is_negated=True))
    assert [recipient.reason for recipient in find_recipients(newsletter, non_doctors)] == [
        "vous travaillez avec le réseau"
    ]


def test_opted_out_person_is_excluded_until_resubscribed(newsletter, saved_list, doctor):
    person = somebody(doctor)
    record_preference(
        subscriber=person,
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.LINK,
    )
    assert of(newsletter, saved_list) == {"anne@exemple.invalid": "désinscription de cette newsletter"}
    record_preference(
        subscriber=person,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.SPACE,
    )
    assert of(newsletter, saved_list) == {"anne@exemple.invalid": "oui"}
    record_preference(
        subscriber=person, newsletter=None, is_subscribed=False, source=SubscriptionPreference.Source.SPACE
    )
    assert of(newsletter, saved_list) == {"anne@exemple.invalid": "désinscription de cette newsletter"}
    assert SubscriptionPreference.objects.count() == 3


def test_repeated_global_opt_out_cancels_later_subscriptions(newsletter, saved_list, doctor):
    person = somebody(doctor)
    record_preference(
        subscriber=person, newsletter=None, is_subscribed=False, source=SubscriptionPreference.Source.SPACE
    )
    record_preference(
        subscriber=person,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.SPACE,
    )
    record_preference(
        subscriber=person, newsletter=None, is_subscribed=False, source=SubscriptionPreference.Source.SPACE
    )
    assert of(newsletter, saved_list) == {"anne@exemple.invalid": "désinscription de cette newsletter"}


def test_opted_out_address_is_excluded_under_any_name(newsletter, saved_list, doctor):
    record_preference(
        subscriber=somebody(doctor),
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.ONE_CLICK,
    )
    Contact.objects.create(address="anne@exemple.invalid", kind="press", source="Congrès")
    colleague = somebody(doctor, last_name="Zola")
    saved_list.parameters["contacts"] = ["press"]
    assert all(
        recipient.exclusion_reason
        for recipient in find_recipients(newsletter, saved_list, lists=["subscribers"])
    )
    record_preference(
        subscriber=colleague,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.SPACE,
    )
    assert [
        recipient.person
        for recipient in find_recipients(newsletter, saved_list)
        if not recipient.exclusion_reason
    ] == [colleague.pk]


def test_latest_preference_of_address_wins_across_people(newsletter, saved_list, doctor):
    factories.create_person(email="anne@exemple.invalid")  # The mailbox is shared, so the contact is nobody.
    contact = Contact.objects.create(address="anne@exemple.invalid", kind="reader", source="Site")
    record_preference(
        subscriber=contact,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.FORM,
    )
    record_preference(
        subscriber=somebody(doctor),
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.ONE_CLICK,
    )
    assert all(
        recipient.exclusion_reason
        for recipient in find_recipients(newsletter, saved_list, lists=["subscribers"])
    )
    record_preference(
        subscriber=contact,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.FORM,
    )
    assert [
        recipient.contact
        for recipient in find_recipients(newsletter, saved_list, lists=["subscribers"])
        if not recipient.exclusion_reason
    ] == [contact.pk]


def test_opt_out_does_not_affect_other_addresses_of_person(newsletter, saved_list, doctor):
    anne = somebody(doctor)
    PersonEmail.objects.create(person=anne, address="secretariat@exemple.invalid", source="Courriel")
    PersonEmail.objects.filter(address="anne@exemple.invalid").update(preferred=True)
    somebody(doctor, "secretariat@exemple.invalid", last_name="Zola")
    record_preference(
        subscriber=anne,
        newsletter=newsletter,
        is_subscribed=False,
        source=SubscriptionPreference.Source.ONE_CLICK,
    )
    assert of(newsletter, saved_list)["secretariat@exemple.invalid"] == "oui"


def test_subscriber_only_newsletter_excludes_non_subscribers(newsletter, saved_list, doctor):
    newsletter.legal_basis = Newsletter.LegalBasis.CONSENT
    somebody(doctor)
    subscriber = somebody(doctor, "lea@exemple.invalid")
    record_preference(
        subscriber=subscriber,
        newsletter=newsletter,
        is_subscribed=True,
        source=SubscriptionPreference.Source.FORM,
    )
    outcomes = of(newsletter, saved_list)
    assert outcomes["lea@exemple.invalid"] == "oui"
    assert "pas d’abonnement" in outcomes["anne@exemple.invalid"]


def test_addresses_are_deduplicated_and_suppressed_ones_excluded(newsletter, saved_list, doctor):
    somebody(doctor, "secretariat@exemple.invalid")
    somebody(doctor, "SECRETARIAT@exemple.invalid", last_name="Zola")
    Contact.objects.create(address="presse@exemple.invalid", kind="press", source="Congrès")
    saved_list.parameters["contacts"] = ["press"]
    suppress(address="Presse@exemple.invalid", reason="objection")
    exclusions = sorted(recipient.exclusion_reason for recipient in find_recipients(newsletter, saved_list))
    assert exclusions[0] == ""
    assert "même adresse qu’un autre" in exclusions[2]
    assert "adresse bloquée" in exclusions[1]


def test_recipient_query_count_is_bounded(newsletter, saved_list, doctor, django_assert_max_num_queries):
    for index in range(20):
        person = somebody(doctor, f"pro{index}@exemple.invalid")
        record_preference(
            subscriber=person,
            newsletter=newsletter,
            is_subscribed=bool(index % 2),
            source=SubscriptionPreference.Source.SPACE,
        )
    selection = select_lists([saved_list], user=get_sender())
    with django_assert_max_num_queries(14):
        assert len(get_recipients(newsletter, selection)) == 20


# Links in the newsletter footer.


def test_link_scanner_does_not_unsubscribe(client, newsletter, doctor):
    token = make_recipient_token(somebody(doctor), newsletter)
    for name in ("newsletter_unsubscribe", "newsletter_preferences"):
        assert client.get(reverse(name, args=[token])).status_code == 200
    assert not SubscriptionPreference.objects.exists()


@pytest.mark.parametrize("kind", ["multipart", "urlencoded"])
def test_one_click_unsubscribe_works_without_cookies(newsletter, doctor, kind):
    person = somebody(doctor)
    client = Client(enforce_csrf_checks=True)
    url = reverse("newsletter_unsubscribe", args=[make_recipient_token(person, newsletter)])
    data = {"List-Unsubscribe": "One-Click"}
    if kind == "urlencoded":
        response = client.post(
            url, "List-Unsubscribe=One-Click", content_type="application/x-www-form-urlencoded"
        )
    else:
        response = client.post(url, data)
    assert response.status_code == 200
    preference = person.subscription_preferences.get()
    assert (preference.is_subscribed, preference.source) == (False, "one_click")
    assert client.post(url, data).status_code == 200
    assert person.subscription_preferences.count() == 1


def test_forged_link_is_rejected(client, newsletter):
    for name in ("newsletter_unsubscribe", "newsletter_preferences", "newsletter_confirm"):
        assert client.get(reverse(name, args=["WyJwIiwxLDFd:x:y"])).status_code == 404


def test_subscription_requires_email_confirmation(client, newsletter):
    url = reverse("newsletter_subscribe", args=[newsletter.slug])
    client.post(url, {"email": "Journaliste@exemple.invalid"})
    assert not Contact.objects.exists()
    confirm_url = extract_link(get_emails_to("journaliste@exemple.invalid")[0], "/lettre/confirmer/")
    client.get(confirm_url)
    assert not Contact.objects.exists()
    assert "Abonnement confirmé" in client.post(confirm_url).text
    preference = Contact.objects.get().subscription_preferences.get()
    assert preference.is_subscribed
    assert preference.proof["text"] == "newsletters-1"
    assert of(newsletter) == {"journaliste@exemple.invalid": "oui"}


def test_address_claimed_by_another_account_subscribes_its_real_owner(newsletter):
    address = "journaliste@exemple.invalid"
    PersonEmail.objects.create(
        person=factories.create_person(), address=address, source=PersonEmail.FROM_SPACE
    )
    confirm_subscription(newsletter=newsletter, address=address)
    assert Contact.objects.get().subscription_preferences.get().is_subscribed


def test_resubscribing_lifts_suppression_for_that_newsletter_only(newsletter):
    suppress(address="journaliste@exemple.invalid", reason="objection")
    preference = confirm_subscription(newsletter=newsletter, address="journaliste@exemple.invalid")
    assert preference.is_subscribed
    assert of(newsletter) == {"journaliste@exemple.invalid": "oui"}
    another = Newsletter.objects.create(name="Une autre", slug="une-autre", reply_to="a@b.invalid")
    everybody = build_list(NOBODY, contacts=["reader"])
    assert of(another, everybody) == {"journaliste@exemple.invalid": "désinscription de cette newsletter"}


def test_received_newsletters_are_checked_and_can_be_unchecked(client, newsletter, saved_list, doctor):
    person = somebody(doctor, user=factories.UserFactory())
    Newsletter.objects.update(legal_basis="consent")
    newsletter.refresh_from_db()
    record_consent(person=person, purpose="newsletters", given=True, source="space")
    assert of(newsletter, saved_list) == {"anne@exemple.invalid": "oui"}
    client.force_login(person.user)
    page = reverse("espace_newsletters")
    assert "checked" in client.get(page).text
    client.post(page, {"newsletters": []})
    assert of(newsletter, saved_list) == {"anne@exemple.invalid": "désinscription de cette newsletter"}


def test_unsubscribing_from_one_newsletter_subscribes_to_no_other(client, newsletter, doctor):
    person = somebody(doctor, user=factories.UserFactory())
    other = Newsletter.objects.create(
        name="Pharmaciens", slug="pharmaciens", reply_to="a@b.invalid", legal_basis="mission"
    )
    client.force_login(person.user)
    client.post(reverse("espace_newsletters"), {"newsletters": [other.pk]})
    assert [preference.newsletter for preference in person.subscription_preferences.all()] == [newsletter]


def test_person_chooses_newsletters_in_member_area(client, newsletter, doctor):
    person = somebody(doctor, user=factories.UserFactory())
    client.force_login(person.user)
    page = reverse("espace_newsletters")
    Newsletter.objects.update(legal_basis="consent")
    client.post(page, {"newsletters": [newsletter.pk]})
    assert person.subscription_preferences.get().is_subscribed
    client.post(page, {"none": "1"})
    assert of(newsletter) == {"anne@exemple.invalid": "désinscription de cette newsletter"}


@pytest.mark.parametrize(
    ("objected", "recorded"),
    [
        ("anne@presse.invalid", "anne@presse.invalid\ufeff"),
        ("anne@presse.invalid", "anne@pre\u00adsse.invalid"),
        ("anne@hôpital.invalid", "anne@xn--hpital-ixa.invalid"),
    ],
)
def test_opt_out_matches_smtp_form_of_address(newsletter, press, objected, recorded):
    suppress(address=objected, reason="objection")
    Contact.objects.bulk_create([Contact(address=recorded, kind="press", source="Copié d’une page")])
    assert of(newsletter, press) == {recorded: "adresse bloquée (opposition reçue par le réseau)"}
