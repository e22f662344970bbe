"""Tests of an event's page: its timetable, its pictures, and what stays of it afterwards."""

from datetime import date, time, timedelta
from decimal import Decimal

import pytest
import time_machine
from django.core.files.base import ContentFile
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from django.utils import timezone

from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import format_hours
from cms.mail.models import Message
from cms.site.pages.agenda import AgendaQuery
from cms.site.pages.files.access import has_public_use
from tests.public_site import create_image
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, move_to_past, register_people
from training.catalogue.agenda_source import get_session_entries
from training.catalogue.models import Course, ProgrammeItem, TicketType, Trainer
from training.catalogue.offer import get_offered_course
from training.catalogue.personal_data import erase_trainers
from training.catalogue.programme import build_programme, format_programme
from training.catalogue.publishing import duplicate_course
from training.catalogue.search import get_course_entries
from training.catalogue.speaker_names import SpeakerName, find_outsiders
from training.charter.companies import get_named_companies
from training.registration.backoffice.participants_part import build_seats_bar
from training.registration.models import Option, Question
from training.registration.services import cancelling
from training.registration.services.links import RegistrationLink
from training.registration.services.materials import MaterialDetails, share_materials

pytestmark = pytest.mark.django_db

PDF = b"%PDF-1.4\n%%EOF\n"


@shared_fixture
def congress(site):
    """The session of a published event."""
    course = training_factories.create_published_course("Congrès", kind="event", price=80)
    return training_factories.create_session(course)


def test_workshops_join_the_rows_of_their_hour_and_day():
    choice = Question(pk=1, label="Atelier")
    workshops = [Option(question=choice, label=label, start=time(11)) for label in "AB"]

    def outline(items, days=()):
        return {
            day.label: [(row.title, len(row.workshops)) for row in day.rows]
            for day in build_programme(items, workshops, days)
        }

    items = [ProgrammeItem(start=time(12), title="Repas"), ProgrammeItem(start=time(9), title="Accueil")]
    assert outline(items) == {"": [("Accueil", 0), ("Atelier", 2), ("Repas", 0)]}
    days = [date(2027, 3, 1), date(2027, 3, 2)]
    assert outline(items, days)["Ateliers"] == [("Atelier", 2)]
    items.append(ProgrammeItem(day=2, start=time(11), title="Au choix"))
    assert outline(items, days)["mardi 2 mars"] == [("Au choix", 2)]
    workshops[0].day = 1
    workshops[1].day = 2
    assert outline(items, days) == {
        "lundi 1er mars": [("Accueil", 0), ("Atelier", 1), ("Repas", 0)],
        "mardi 2 mars": [("Au choix", 1)],
    }
    assert outline([]) == {"Jour 1": [("Atelier", 1)], "Jour 2": [("Atelier", 1)]}
    assert workshops[1].details == "Jour 2 · 11 h"


@pytest.mark.parametrize(
    ("text", "outsiders"),
    [
        ("Dr Paul Roux et Dr Hélène Roux", ["Dr Hélène Roux"]),
        ("Dr Roux, Dr LE GOFF", ["Dr LE GOFF"]),
        ("Hélène Leroux, le comité", []),
    ],
)
def test_trainers_outside_the_team_are_recognised_as_typed(text, outsiders):
    others = [SpeakerName.parse("Helene", "Roux"), SpeakerName.parse("Anne", "Le Goff")]
    assert find_outsiders(text, [SpeakerName.parse("Paul", "Roux")], others) == outsiders


def test_length_does_not_read_as_a_time_of_day():
    assert format_hours(Decimal("13.5")).split() == ["13", "heures", "30", "minutes"]


def test_seats_without_a_limit_are_a_share_of_all_seats_or_are_not_drawn():
    assert [part.weight for part in build_seats_bar("À distance", 1, None, 200).parts] == [1, 199]
    assert [part.weight for part in build_seats_bar("Sur place", 1, 150, 200).parts] == [1, 149]
    assert build_seats_bar("À distance", 1, None).total == 0


def test_price_comes_from_the_public_tickets(congress):
    def get_price():
        return get_offered_course("congres", timezone.now()).price_range

    TicketType.objects.create(course=congress.course, label="Orateur", access="staff")
    TicketType.objects.create(course=congress.course, label="Sur place", price=80)
    assert get_price() == "80 €"
    TicketType.objects.create(course=congress.course, label="Étudiant")
    assert get_price() == "de 0 à 80 €"


def test_pictures_are_public_once_published_and_a_portrait_is_erased(site, client):
    picture = create_image()
    portrait = create_image("Portrait")
    course = training_factories.create_course(image=picture)
    trainer = Trainer.objects.get()
    trainer.portrait = portrait
    trainer.save()
    assert not has_public_use(picture)
    assert not has_public_use(portrait)
    training_factories.publish_with_charter(course)
    assert has_public_use(picture)
    assert has_public_use(portrait)
    text = client.get(f"/formations/{course.slug}/").text
    assert picture.get_rendition("frame-1200x630|format-jpeg").url in text
    assert portrait.get_rendition("frame-192x192|format-webp").url in text
    erase_trainers(Trainer.objects.all(), None)
    assert type(portrait).objects.get() == picture


def test_rows_count_as_the_programme_and_are_copied(congress):
    course = congress.course
    course.image = create_image()
    course.save()
    ProgrammeItem.objects.create(course=course, start=time(9), title="Symposium Pfizer")
    assert get_named_companies([course.pk]) == {course.pk: ["Pfizer"]}
    copy = duplicate_course(course=course, title="Suite", first_day=today() + timedelta(400), user=None)
    assert copy.image == course.image
    assert format_programme(Course.objects.get(pk=copy.pk)).split() == ["9", "h", ":", "Symposium", "Pfizer"]


def test_page_stays_years_later_without_price_or_sign_up(congress, client):
    with time_machine.travel(timezone.now() + timedelta(days=900)):
        assert not Course.objects.online()
        page = client.get("/formations/congres/").text
        catalogue = client.get("/formations/").text
        assert "a eu lieu" in page
        assert "Aucun financement industriel" in page
        assert "S’inscrire" not in page
        assert "Événements passés" in catalogue
        assert "80&nbsp;€" not in page + catalogue
        assert "Pas de date" not in catalogue
        assert [entry.title for entry in get_course_entries([congress.course_id])] == ["Congrès"]
        past = get_session_entries(AgendaQuery(now=timezone.now(), past=True, limit=5), None)
        assert [entry.title for entry in past] == ["Congrès"]
        Course.objects.update(keeps_page=False)
        assert not Course.objects.with_page()


def test_event_withdrawn_before_its_date_has_no_page_afterwards(congress):
    congress.course.charters.update(state="closed", closed_at=timezone.now())
    with time_machine.travel(congress.ends_at + timedelta(days=1)):
        assert not Course.objects.with_page()


def test_private_materials_are_announced_once_and_only_for_those_who_had_a_seat(congress, client):
    Course.objects.update(price=0)
    seated, cancelled = register_people(congress, create_professional(1), create_professional(2))
    cancelling.cancel(registration=cancelled, reason="personal")
    with pytest.raises(BusinessRuleError, match="n’a pas eu lieu"):
        share_materials(session=congress, replay_url="https://video.invalid/1")
    for number in (1, 2):
        upload = (MaterialDetails("Diapositives", False), ContentFile(PDF, "a.pdf"))
        url = f"https://video.invalid/{number}"
        share_materials(session=move_to_past(congress), replay_url=url, uploads=[upload])
    material = congress.materials.get()
    assert Message.objects.get(kind="registration.replay").address == "pro1@exemple.invalid"
    assert "https://video.invalid/2" in client.get(RegistrationLink(seated).path).text
    for registration, status in ((seated, 200), (cancelled, 404)):
        response = client.get(RegistrationLink(registration).path, {"support": material.pk})
        assert response.status_code == status
        assert (response.getvalue() == PDF) == (registration == seated)
    assert client.get(f"/formations/support-{material.pk}.fichier").status_code == 404
    page = client.get("/formations/congres/").text
    assert "réservés aux inscrits" in page
    assert "video.invalid" not in page
    assert "Diapositives" not in page


def test_one_screen_publishes_several_files_then_removes_one(congress, client, create_staff_user):
    move_to_past(congress)
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    url = reverse("coursesession:materials", args=[congress.pk])
    choices = {"files_access": "public", "replay_access": "public", "keeps_page": "on"}
    files = [SimpleUploadedFile(name, PDF) for name in ("matin.pdf", "soir.pdf")]
    client.post(url, choices | {"uploads": files})
    morning, evening = congress.materials.all()
    client.post(url, choices | {f"title_{evening.pk}": "Soir", f"access_{evening.pk}": "remove"})
    assert congress.materials.get() == morning
    client.logout()
    address = f"/formations/support-{morning.pk}.fichier"
    assert address in client.get("/formations/congres/").text
    assert client.get(address).getvalue() == PDF
