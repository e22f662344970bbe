"""Tests of signing up without an account: holds, confirmation, matching and abuse limits."""

from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.people.models import Person, Profession
from cms.core.errors import BusinessRuleError
from tests.association.people.accounts.helpers import sign_up
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.models import Course, CourseSession
from training.registration.models import Registration, SignUpRequest, SignUpTerms
from training.registration.rules.seats import HOLD_DURATION
from training.registration.services import cancelling, guests

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("immediate_notifications")]
EMAIL = "anne@chu.invalid"


@shared_fixture
def session(site, course):
    return training_factories.create_session(course, capacity=4)


def ask(session, email=EMAIL, name="Martin"):
    return guests.request_sign_up(session=session, email=email, form_data={"last_name": [name]}, ip_key="chu")


def confirm(request, last_name="Martin", first_name="Anne", **fields):
    return guests.confirm_sign_up(
        sign_up_request=request, last_name=last_name, first_name=first_name, **fields
    )[0]


def submit(client, session, **answers):
    profession = Profession.objects.get(code="10").pk
    data = {
        "last_name": "Martin",
        "first_name": "Anne",
        "email": EMAIL,
        "profession": profession,
        "organisation": "Cabinet du Tarn",
    }
    return client.post(reverse("session_sign_up", args=[session.pk]), data | answers, follow=True)


def test_guest_is_registered_only_by_posting_to_the_emailed_link(client, session):
    people = Person.objects.count()
    for _ in range(2):
        assert "retenue pendant 30 minutes" in submit(Client(enforce_csrf_checks=True), session).text
    [email] = get_emails_to(EMAIL)
    link = extract_link(email, "/inscription/confirmer/")
    assert "Cabinet du Tarn" in client.get(link).text
    assert (Person.objects.count(), Registration.objects.count()) == (people, 0)
    assert "Votre place est réservée" in client.post(link, follow=True).text
    for method in (client.post, client.get):
        assert "Confirmée" in method(link, follow=True).text
    registration = Registration.objects.get()
    assert (registration.workplace, registration.person.preferred_email) == ("Cabinet du Tarn", EMAIL)
    assert SignUpRequest.objects.get().form_data == {}


def test_only_the_sender_gets_the_form_back_to_correct_the_address(client, session):
    url = reverse("session_sign_up", args=[session.pk], query={"corriger": 1})
    assert url in submit(client, session).text
    assert 'value="Cabinet du Tarn"' in client.get(url).text
    assert "Cabinet du Tarn" not in Client().get(url).text
    with time_machine.travel(timezone.now() + 2 * HOLD_DURATION):
        assert "Cabinet du Tarn" not in client.get(url).text


@pytest.mark.parametrize(("is_correction", "count"), [(True, 1), (False, 2)])
def test_corrected_address_ends_the_first_request_but_a_colleague_does_not(
    client, session, is_correction, count
):
    submit(client, session, email="faute@exemple.invalid")
    url = reverse("session_sign_up", args=[session.pk], query={"corriger": 1} if is_correction else {})
    assert f'action="{url}"' in client.get(url).text
    client.post(url, SignUpRequest.objects.get().form_data | {"email": EMAIL})
    assert SignUpRequest.objects.count() == count
    assert SignUpRequest.objects.filter(email=EMAIL).exists()


def test_first_name_is_required_for_the_certificate(client, session):
    assert list(submit(client, session, first_name="").context["form"].errors) == ["first_name"]


def test_home_page_shows_the_next_session_however_far(client, session):
    person = create_professional()
    later = training_factories.create_session(session.course, days=90)
    registrations = [*register_people(session, person), *register_people(later, person)]
    client.force_login(person.user)
    home = client.get("/espace/").text
    assert [reverse("espace_registration", args=[row.pk]) in home for row in registrations] == [True, False]


def test_course_page_leads_to_the_guest_form_and_can_be_cached(client, session):
    response = client.get(f"/formations/{session.course.slug}/")
    assert reverse("session_sign_up", args=[session.pk]) in response.text
    assert "csrfmiddlewaretoken" not in response.text
    assert not response.cookies


def test_signed_in_form_requires_csrf_token(session):
    client = Client(enforce_csrf_checks=True)
    person = create_professional()
    client.force_login(person.user)
    url = reverse("session_sign_up", args=[session.pk])
    assert client.post(url, {"profession": person.professions.get().pk}).status_code == 403


def test_price_change_before_confirmation_is_put_to_the_guest(client, session):
    submit(client, session, displayed_price="0.00")
    Course.objects.update(price=90)
    assert (
        "Le prix vient de changer" in client.post(extract_link(get_emails_to(EMAIL)[0], "/inscription/")).text
    )
    assert not Registration.objects.exists()


def test_filled_honeypot_sends_nothing(client, session):
    submit(client, session, site_web="x")
    assert not SignUpRequest.objects.exists()


def test_known_person_is_matched_and_record_is_unchanged(session):
    person = create_professional(last_name="Martin", first_name="Anne")
    other_profession = Profession.objects.exclude(code="10").first()
    registration = confirm(ask(session, "pro1@exemple.invalid"), "MARTIN", profession=other_profession)
    assert (registration.person, registration.profession) == (person, other_profession)
    assert person.professions.get().code == "10"


@pytest.mark.parametrize("name", [("Durand", "Éva"), ("Martin", "Paul"), ("Durand", "Anne")])
def test_colleague_on_shared_mailbox_gets_own_record(session, name):
    person = create_professional(last_name=name[0], first_name=name[1])
    colleague = confirm(ask(session, "pro1@exemple.invalid")).person
    assert colleague != person and not colleague.emails.reliable().exists()


def test_second_guest_of_a_mailbox_is_linked_to_own_record(client, session):
    confirm(ask(session, name="Durand"), "Durand", "Éva")
    secretary = confirm(ask(session)).person
    sign_up(client, EMAIL, last_name="Martin", first_name="Anne")
    client.post(extract_link(get_emails_to(EMAIL)[-1], "/compte/confirm-email/"))
    assert Person.objects.get(user__email=EMAIL) == secretary


def test_guest_is_answered_at_the_confirmed_address(session):
    create_professional(last_name="Martin", first_name="Anne").emails.create(address=EMAIL)
    confirm(ask(session))
    assert (len(get_emails_to(EMAIL)), len(get_emails_to("pro1@exemple.invalid"))) == (2, 0)


def test_lost_email_is_sent_again_after_a_while(session):
    first = ask(session)
    with time_machine.travel(timezone.now() + guests.RESEND_DELAY):
        assert ask(session) != first


def test_hold_outlasts_the_closing_date(session):
    request = ask(session)
    CourseSession.objects.update(closes_at=timezone.now())
    assert confirm(request).state == "confirmed"


def test_holds_take_at_most_half_of_the_seats_and_are_honoured(session):
    requests = [ask(session, f"invite{number}@chu.invalid") for number in range(6)]
    assert [request.held_until is not None for request in requests] == [True] * 2 + [False] * 4
    others = register_people(session, *map(create_professional, (1, 2, 3)))
    assert [registration.state for registration in others] == ["confirmed", "confirmed", "waiting"]
    cancelling.expire_overdue_offers()
    assert not Registration.objects.filter(state="offered").exists()
    assert confirm(requests[0]).state == "confirmed"
    with time_machine.travel(timezone.now() + HOLD_DURATION):
        cancelling.expire_overdue_offers()
        assert Registration.objects.get(state="offered") == others[2]
        assert confirm(requests[1]).state == "waiting"


def test_site_does_not_offer_held_seats(client, session):
    course_url = f"/formations/{session.course.slug}/"
    request = ask(session)
    assert "3&nbsp;places disponibles" in client.get(reverse("session_sign_up", args=[session.pk])).text
    register_people(session, *map(create_professional, (1, 2, 3)))
    for url in ("/formations/", course_url):
        assert "Complète" in client.get(url).text
    assert "· Complet" not in client.get(guests.SignUpLink(request).path).text
    with time_machine.travel(timezone.now() + HOLD_DURATION):
        assert "1 place" in client.get("/formations/").text


def test_seat_is_held_once_per_mailbox_and_never_for_a_moderated_course(session):
    session = training_factories.create_session(session.course)
    first = ask(session)
    second = ask(session, name="Autre")
    assert (first.holds_seat(timezone.now()), second.held_until) == (True, None)
    assert ask(training_factories.create_session(session.course)).held_until
    SignUpTerms.objects.create(course=session.course, is_moderated=True)
    assert ask(CourseSession.objects.get(pk=session.pk), "lou@chu.invalid").held_until is None


def test_confirmation_uses_up_its_own_hold_and_takes_one_seat(session):
    request = ask(session)
    other = ask(session, "lou@chu.invalid")
    assert confirm(request) == confirm(request, last_name="Autre")
    assert list(SignUpRequest.objects.exclude(held_until=None)) == [other]


def test_double_submission_counts_once_and_expired_requests_do_not_count(session):
    assert ask(session) == ask(session)
    ask(session, name="Autre")
    SignUpRequest.objects.update(created_at=timezone.now() - guests.CONFIRMATION_DELAY)
    assert ask(session).held_until


def test_limit_of_guests_applies_to_each_mailbox(session, monkeypatch):
    monkeypatch.setattr(guests, "MAX_GUESTS_PER_MAILBOX", 1)
    confirm(ask(session))
    assert confirm(ask(session, "lou@chu.invalid"), last_name="Roux").holds_seat


def test_stranger_gets_a_bounded_number_of_emails_and_a_confirmation_renews_them(session):
    requests = [ask(session, name=str(number)) for number in range(11)]
    with pytest.raises(BusinessRuleError, match="dans cinq minutes"):
        ask(session)
    confirm(requests[0])
    ask(training_factories.create_session(session.course))


def test_secretary_signs_up_eight_doctors_from_one_mailbox(site, course, monkeypatch):
    session = training_factories.create_session(course, capacity=20)
    names = ["Aubry", "Blanc", "Costes", "Delmas", "Escande", "Fabre", "Gayraud", "Hugon"]
    requests = [ask(session, name=name) for name in names]
    after_commit = []
    monkeypatch.setattr(
        "django.db.transaction.on_commit", lambda callback, **_: after_commit.append(callback)
    )
    registrations = [confirm(request, last_name=name) for request, name in zip(requests, names, strict=True)]
    for callback in after_commit:
        callback()
    assert len({registration.person for registration in registrations if registration.holds_seat}) == 8
    assert [message.state for message in get_emails_to(EMAIL)] == ["queued"] * 16


def test_only_unconfirmed_requests_count_against_an_ip_address(session, monkeypatch):
    monkeypatch.setattr(guests, "MAX_UNCONFIRMED_PER_IP_ADDRESS", 1)
    confirm(ask(session))
    ask(session, "b@chu.invalid")
    with pytest.raises(BusinessRuleError, match="connexion Internet"):
        ask(session, "c@chu.invalid")


def test_one_mailbox_cannot_take_a_whole_session(session):
    for number in range(guests.MAX_GUESTS_PER_MAILBOX):
        confirm(ask(session, f"anne+{number}@chu.invalid"))
    with pytest.raises(BusinessRuleError, match="leur propre adresse"):
        confirm(ask(session))


def test_unconfirmed_request_expires_and_confirmed_one_remains(session):
    confirmed = ask(session)
    unconfirmed = ask(session, "autre@chu.invalid")
    confirm(confirmed)
    tokens = [guests.SignUpLink(request).token for request in (confirmed, unconfirmed)]
    with time_machine.travel(timezone.now() + timedelta(days=8)):
        assert [bool(guests.SignUpLink.load(token)) for token in tokens] == [True, False]
        guests.delete_expired_requests()
    assert SignUpRequest.objects.get() == confirmed


def test_confirmed_link_ends_when_the_address_leaves_the_record(session):
    request = ask(session)
    token = guests.SignUpLink(request).token
    confirm(request).person.emails.all().delete()
    assert guests.SignUpLink.load(token) is None


def test_general_public_gives_only_a_name_and_stays_out_of_the_address_book(client, session):
    Course.objects.update(kind=Course.Kind.EVENT, audience="patients")
    page = client.get(reverse("session_sign_up", args=[session.pk])).text
    assert not any(f'name="{name}"' in page for name in ("profession", "organisation", "needs"))
    submit(client, session)
    client.post(extract_link(get_emails_to(EMAIL)[0], "/inscription/"))
    assert Registration.objects.get().person == Person.objects.general_public().get()


def test_hold_is_cleared_only_once_it_has_run_out(session):
    """That write renews the cached course page, whose button counts the holds."""
    held = ask(session)
    for delay, remaining in ((HOLD_DURATION / 2, [held]), (HOLD_DURATION, [])):
        with time_machine.travel(timezone.now() + delay):
            guests.release_expired_holds()
        assert list(SignUpRequest.objects.exclude(held_until=None)) == remaining
