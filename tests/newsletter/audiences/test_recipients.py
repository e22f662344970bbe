"""Tests of who receives a newsletter and of the reasons for inclusion or exclusion."""

import pytest
from django.test import Client
from django.urls import reverse

from association.people.models import PersonEmail, Profession, Specialty
from association.people.services.consents import record_consent
from newsletter.audiences.models import Contact, Segment, Wish
from newsletter.audiences.services import links
from newsletter.audiences.services.preferences import record_preference
from newsletter.audiences.services.recipients import get_recipients
from newsletter.audiences.services.subscribing import confirm_subscription
from newsletter.audiences.services.suppression_list import suppress
from newsletter.letters.models import Letter
from tests import factories
from tests.cms.mail.reading import link_in, mailed

pytestmark = pytest.mark.django_db


@pytest.fixture
def doctor(db):
    return Profession.objects.get(code="10")


@pytest.fixture
def segment(doctor):
    lines = [{"join": "and", "is": "profession", "of": [str(doctor.pk)]}]
    return Segment.objects.create(name="Médecins", lines=lines)


def somebody(doctor, address="anne@exemple.invalid", **said):
    person = factories.person(email=address, **{"first_name": "Anne", "last_name": "Martin"} | said)
    person.professions.add(doctor)
    return person


def of(letter, *segments):
    """Return {e-mail address: exclusion reason, or "oui"}."""
    return {recipient.address: recipient.out or "oui" for recipient in get_recipients(letter, *segments)}


def test_segment_selects_people_with_reason(letter, segment, doctor):
    somebody(doctor)
    factories.person(email="autre@exemple.invalid")
    [recipient] = get_recipients(letter, segment)
    assert (recipient.name, recipient.address, recipient.out) == ("Anne Martin", "anne@exemple.invalid", "")
    assert "profession" in recipient.why
    assert "Médecin" in recipient.why


def test_exclusion_only_segment_gives_default_inclusion_reason(letter, doctor):
    factories.person(email="lou@exemple.invalid")
    non_doctors = Segment(lines=[{"join": "except", "is": "profession", "of": [str(doctor.pk)]}])
    assert [recipient.why for recipient in get_recipients(letter, non_doctors)] == [
        "vous travaillez avec le réseau"
    ]


def test_opted_out_person_is_excluded_until_resubscribed(letter, segment, doctor):
    person = somebody(doctor)
    record_preference(who=person, letter=letter, wants=False, source=Wish.Source.LINK)
    assert of(letter, segment) == {"anne@exemple.invalid": "désinscription de cette newsletter"}
    record_preference(who=person, letter=letter, wants=True, source=Wish.Source.SPACE)
    assert of(letter, segment) == {"anne@exemple.invalid": "oui"}
    record_preference(who=person, letter=None, wants=False, source=Wish.Source.SPACE)
    assert of(letter, segment) == {"anne@exemple.invalid": "désinscription de cette newsletter"}
    assert Wish.objects.count() == 3


def test_repeated_global_opt_out_cancels_later_subscriptions(letter, segment, doctor):
    person = somebody(doctor)
    record_preference(who=person, letter=None, wants=False, source=Wish.Source.SPACE)
    record_preference(who=person, letter=letter, wants=True, source=Wish.Source.SPACE)
    record_preference(who=person, letter=None, wants=False, source=Wish.Source.SPACE)
    assert of(letter, segment) == {"anne@exemple.invalid": "désinscription de cette newsletter"}


def test_opted_out_address_is_excluded_under_any_name(letter, segment, doctor):
    record_preference(who=somebody(doctor), letter=letter, wants=False, source=Wish.Source.ONE_CLICK)
    Contact.objects.create(address="anne@exemple.invalid", kind="press", source="Congrès")
    colleague = somebody(doctor, last_name="Zola")
    segment.contacts = ["press"]
    assert all(recipient.out for recipient in get_recipients(letter, segment))
    record_preference(who=colleague, letter=letter, wants=True, source=Wish.Source.SPACE)
    assert [recipient.person for recipient in get_recipients(letter, segment) if not recipient.out] == [
        colleague.pk
    ]


def test_latest_preference_of_address_wins_across_people(letter, segment, doctor):
    contact = Contact.objects.create(address="anne@exemple.invalid", kind="reader", source="Site")
    record_preference(who=contact, letter=letter, wants=True, source=Wish.Source.FORM)
    record_preference(who=somebody(doctor), letter=letter, wants=False, source=Wish.Source.ONE_CLICK)
    assert all(recipient.out for recipient in get_recipients(letter, segment))
    record_preference(who=contact, letter=letter, wants=True, source=Wish.Source.FORM)
    assert [recipient.contact for recipient in get_recipients(letter, segment) if not recipient.out] == [
        contact.pk
    ]


def test_opt_out_does_not_affect_other_addresses_of_person(letter, segment, doctor):
    anne = somebody(doctor)
    PersonEmail.objects.create(person=anne, address="secretariat@exemple.invalid", source="Courriel")
    PersonEmail.objects.filter(address="anne@exemple.invalid").update(preferred=True)
    somebody(doctor, "secretariat@exemple.invalid", last_name="Zola")
    record_preference(who=anne, letter=letter, wants=False, source=Wish.Source.ONE_CLICK)
    assert of(letter, segment)["secretariat@exemple.invalid"] == "oui"


def test_subscriber_only_newsletter_excludes_non_subscribers(letter, segment, doctor):
    letter.basis = Letter.Basis.CONSENT
    somebody(doctor)
    subscriber = somebody(doctor, "lea@exemple.invalid")
    record_preference(who=subscriber, letter=letter, wants=True, source=Wish.Source.FORM)
    outcomes = of(letter, segment)
    assert outcomes["lea@exemple.invalid"] == "oui"
    assert "pas d’abonnement" in outcomes["anne@exemple.invalid"]


def test_addresses_are_deduplicated_and_suppressed_ones_excluded(letter, segment, doctor):
    somebody(doctor, "secretariat@exemple.invalid")
    somebody(doctor, "SECRETARIAT@exemple.invalid", last_name="Zola")
    Contact.objects.create(address="presse@exemple.invalid", kind="press", source="Congrès")
    segment.contacts = ["press"]
    suppress(address="Presse@exemple.invalid", reason="objection")
    exclusions = sorted(recipient.out for recipient in get_recipients(letter, segment))
    assert exclusions[0] == ""
    assert "même adresse qu’un autre" in exclusions[2]
    assert "adresse bloquée" in exclusions[1]


def test_recipient_query_count_is_bounded(letter, segment, doctor, django_assert_max_num_queries):
    for index in range(20):
        person = somebody(doctor, f"pro{index}@exemple.invalid")
        record_preference(who=person, letter=letter, wants=bool(index % 2), source=Wish.Source.SPACE)
    with django_assert_max_num_queries(12):
        assert len(get_recipients(letter, segment)) == 20


# Links in the newsletter footer.


def test_link_scanner_does_not_unsubscribe(client, letter, doctor):
    token = links.make_recipient_token(somebody(doctor), letter)
    for name in ("letters_stop", "letters_choose"):
        assert client.get(reverse(name, args=[token])).status_code == 200
    assert not Wish.objects.exists()


@pytest.mark.parametrize("kind", ["multipart", "urlencoded"])
def test_one_click_unsubscribe_works_without_cookies(letter, doctor, kind):
    person = somebody(doctor)
    client = Client(enforce_csrf_checks=True)
    url = reverse("letters_stop", args=[links.make_recipient_token(person, letter)])
    data = {"List-Unsubscribe": "One-Click"}
    if kind == "urlencoded":
        response = client.post(
            url, "List-Unsubscribe=One-Click", content_type="application/x-www-form-urlencoded"
        )
    else:
        response = client.post(url, data)
    assert response.status_code == 200
    preference = person.letter_wishes.get()
    assert (preference.wants, preference.source) == (False, "one_click")
    assert client.post(url, data).status_code == 200
    assert person.letter_wishes.count() == 1


def test_forged_link_is_rejected(client, letter):
    for name in ("letters_stop", "letters_choose", "letters_confirm"):
        assert client.get(reverse(name, args=["WyJwIiwxLDFd:x:y"])).status_code == 404


def test_subscription_requires_email_confirmation(client, letter):
    url = reverse("letters_subscribe", args=[letter.slug])
    client.post(url, {"email": "Journaliste@exemple.invalid"})
    assert not Contact.objects.exists()
    confirm_url = link_in(mailed("journaliste@exemple.invalid")[0], "/lettre/confirmer/")
    client.get(confirm_url)
    assert not Contact.objects.exists()
    assert "Abonnement confirmé" in client.post(confirm_url).text
    preference = Contact.objects.get().wishes.get()
    assert preference.wants
    assert preference.proof["text"] == "newsletters-1"
    assert of(letter) == {"journaliste@exemple.invalid": "oui"}


def test_address_claimed_by_another_account_subscribes_its_real_owner(letter):
    address = "journaliste@exemple.invalid"
    PersonEmail.objects.create(person=factories.person(), address=address, source=PersonEmail.FROM_SPACE)
    confirm_subscription(letter=letter, address=address)
    assert Contact.objects.get().wishes.get().wants


def test_resubscribing_lifts_suppression_for_that_newsletter_only(letter):
    suppress(address="journaliste@exemple.invalid", reason="objection")
    preference = confirm_subscription(letter=letter, address="journaliste@exemple.invalid")
    assert preference.wants
    assert of(letter) == {"journaliste@exemple.invalid": "oui"}
    another = Letter.objects.create(name="Une autre", slug="une-autre", reply_to="a@b.invalid")
    everybody = Segment.objects.create(name="Abonnés", contacts=["reader"])
    assert of(another, everybody) == {"journaliste@exemple.invalid": "désinscription de cette newsletter"}


def test_received_newsletters_are_checked_and_can_be_unchecked(client, letter, segment, doctor):
    person = somebody(doctor, user=factories.UserFactory())
    Letter.objects.update(basis="consent")
    letter.refresh_from_db()
    record_consent(person=person, purpose="newsletters", given=True, source="space")
    assert of(letter, segment) == {"anne@exemple.invalid": "oui"}
    client.force_login(person.user)
    page = reverse("espace_letters")
    assert "checked" in client.get(page).text
    client.post(page, {"letters": []})
    assert of(letter, segment) == {"anne@exemple.invalid": "désinscription de cette newsletter"}


def test_unsubscribing_from_one_newsletter_subscribes_to_no_other(client, letter, doctor):
    person = somebody(doctor, user=factories.UserFactory())
    other = Letter.objects.create(
        name="Pharmaciens", slug="pharmaciens", reply_to="a@b.invalid", basis="mission"
    )
    client.force_login(person.user)
    client.post(reverse("espace_letters"), {"letters": [other.pk]})
    assert [preference.letter for preference in person.letter_wishes.all()] == [letter]


def test_visitor_outside_segments_can_subscribe(client, letter):
    reader = Contact.objects.create(address="lea@exemple.invalid", kind="reader", source="Site")
    page = reverse("letters_choose", args=[links.make_recipient_token(reader, letter)])
    assert "checked" not in client.get(page).text
    client.post(page, {"letters": [letter.pk]})
    assert of(letter) == {"lea@exemple.invalid": "oui"}


def test_person_chooses_newsletters_in_member_area(client, letter, doctor):
    person = somebody(doctor, user=factories.UserFactory())
    client.force_login(person.user)
    page = reverse("espace_letters")
    Letter.objects.update(basis="consent")
    client.post(page, {"letters": [letter.pk]})
    assert person.letter_wishes.get().wants
    client.post(page, {"none": "1"})
    assert of(letter) == {"anne@exemple.invalid": "désinscription de cette newsletter"}


# The back office.


def typed(*lines, **said):
    """Return the POST data of the segment form.

    Each line is (join, criterion, values). An optional fourth item is the criterion whose values were
    displayed.
    """
    data = {"name": "Essai", "lignes-TOTAL_FORMS": len(lines), "lignes-INITIAL_FORMS": 0} | said
    for index, (join, criterion, of, *drawn) in enumerate(lines):
        parts = {"join": join, "criterion": criterion, "of": of, "drawn": drawn or criterion}
        data |= {f"lignes-{index}-{name}": part for name, part in parts.items()}
    return data


def test_segment_is_built_row_by_row_and_counted(manager, letter, doctor):
    somebody(doctor)
    data = typed(("and", "profession", [str(doctor.pk)]))
    count = manager.post(reverse("segment:count"), data | {"letter": letter.pk}).text
    assert "<strong>1</strong> destinataire" in count
    assert "Ajouter une condition" in manager.post(reverse("segment:add"), data | {"more": "1"}).text
    assert not Segment.objects.exists()
    assert manager.post(reverse("segment:add"), data | {"save": "1"}).status_code == 302
    segment = Segment.objects.get()
    assert segment.lines == [{"join": "and", "is": "profession", "of": [str(doctor.pk)]}]
    assert "Médecin" in manager.get(segment.get_backoffice_url()).text
    assert manager.get(reverse("segment:edit", args=[segment.pk])).status_code == 200


def test_changing_criterion_clears_selected_values(manager, letter, doctor):
    specialty = Specialty.objects.get(pk=doctor.pk)  # The same primary key, in another table.
    data = typed(("and", "specialty", [str(specialty.pk)], "profession"))
    assert "checked" not in manager.post(reverse("segment:add"), data | {"refresh": "1"}).text
    manager.post(reverse("segment:add"), data | {"save": "1"})
    assert not Segment.objects.exists()


def test_exclusion_only_segment_keeps_meaning_when_condition_is_added(manager, doctor):
    lines = [{"join": "except", "is": "profession", "of": [str(doctor.pk)]}]
    edit_url = reverse("segment:edit", args=[Segment.objects.create(name="Sans médecins", lines=lines).pk])
    data = typed(("and", "profession", []), ("except", "profession", [str(doctor.pk)]))
    for response in (manager.get(edit_url), manager.post(edit_url, data | {"more": "1"})):
        assert '<option value="except" selected>' in response.text
    manager.post(edit_url, data | {"save": "1"})
    assert Segment.objects.get().lines == lines


def test_count_uses_remaining_conditions(manager, doctor):
    somebody(doctor)
    doctors = ("profession", [str(doctor.pk)])
    data = typed(("and", *doctors), ("except", *doctors), drop="0")
    factories.person(email="autre@exemple.invalid")
    factories.person(email="encore@exemple.invalid")
    assert "<strong>2</strong> destinataires" in manager.post(reverse("segment:add"), data).text


def test_retired_value_stays_in_segments_that_use_it(manager, segment, doctor):
    Profession.objects.filter(pk=doctor.pk).update(in_use=False, label="Officier de santé")
    for page in (segment.get_backoffice_url(), reverse("segment:edit", args=[segment.pk])):
        assert "Officier de santé" in manager.get(page).text


@pytest.mark.parametrize(
    ("objected", "recorded"),
    [
        ("anne@presse.invalid", "anne@presse.invalid\ufeff"),
        ("anne@presse.invalid", "anne@pre\u00adsse.invalid"),
        ("anne@hôpital.invalid", "anne@xn--hpital-ixa.invalid"),
    ],
)
def test_opt_out_matches_smtp_form_of_address(letter, press, objected, recorded):
    suppress(address=objected, reason="objection")
    Contact.objects.bulk_create([Contact(address=recorded, kind="press", source="Copié d’une page")])
    assert of(letter, press) == {recorded: "adresse bloquée (opposition reçue par le réseau)"}
