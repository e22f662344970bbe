"""Tests of signing up without an account: holds, confirmation, matching and abuse limits."""

import pytest
import time_machine
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.people.models import Person, Profession
from tests.association.people.accounts.helpers import sign_up
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.models import Course
from training.registration.models import Registration, SignUpRequest
from training.registration.rules.seats import HOLD_DURATION
from training.registration.services import guests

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


def test_second_guest_of_a_mailbox_is_linked_to_own_record(client, session):
    confirm(ask(session, name="Durand"), "Durand", "Éva")
    secretary = confirm(ask(session)).person
    sign_up(client, EMAIL, last_name="Martin", first_name="Anne")
    client.post(extract_link(get_emails_to(EMAIL)[-1], "/compte/confirm-email/"))
    assert Person.objects.get(user__email=EMAIL) == secretary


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


def test_general_public_gives_only_a_name_and_stays_out_of_the_address_book(client, session):
    Course.objects.update(kind=Course.Kind.EVENT, audience="patients")
    page = client.get(reverse("session_sign_up", args=[session.pk])).text
    assert not any(f'name="{name}"' in page for name in ("profession", "organisation", "needs"))
    submit(client, session)
    client.post(extract_link(get_emails_to(EMAIL)[0], "/inscription/"))
    assert Registration.objects.get().person == Person.objects.general_public().get()
