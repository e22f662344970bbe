"""Tests of before/after self-assessments, published from five responses on, and of partner feedback."""

from datetime import timedelta
from decimal import Decimal

import pytest
from django.urls import reverse
from django.utils import timezone

from tests import factories
from tests.cms.mail.helpers import extract_link, get_emails_to
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_professional, register_people
from training.catalogue.models import CourseSession
from training.quality import services
from training.quality.models import PartnerOpinion
from training.registration.models import FeedbackAnswer, Registration
from training.registration.services import feedback


@pytest.mark.django_db
def test_participant_self_assesses_and_course_page_shows_progress(
    client, site, course, immediate_notifications
):
    session = training_factories.create_session(course, days=3)
    register_people(session, *map(create_professional, range(1, 6)))
    assert [feedback.send_pre_session_questionnaires(), feedback.send_pre_session_questionnaires()] == [5, 0]
    course_url = f"{site.catalogue.url}{course.slug}/"
    for number in range(1, 6):
        link = extract_link(get_emails_to(f"pro{number}@exemple.invalid")[-1], "/avis-formation/")
        page = client.get(link).text
        assert "Je sais : Choisir ses mots" in page and "influence" not in page
        assert "Merci" in client.post(link, {"objective_0": 2, "objective_1": 1, "comment": ""}).text
    assert "Avis des participants" not in client.get(course_url).text
    objective_ratings = {"Choisir ses mots": 4, "Accueillir une émotion": 5}
    for _ in range(5):
        FeedbackAnswer.objects.create(
            session=session, stage="hot", useful=4, reached=5, objective_ratings=objective_ratings
        )
    page = client.get(course_url).text
    assert "de 2 à 4 sur 5" in page and "Moyennes de 5 questionnaires anonymes" in page


@pytest.mark.django_db
def test_trainer_is_surveyed_next_day_and_employer_after_three_months(
    client, manager_client, site, course, immediate_notifications
):
    employer = factories.OrganisationFactory(email="direction@exemple.invalid")
    session = training_factories.create_session(course)
    (registration,) = register_people(session, create_professional())
    Registration.objects.filter(pk=registration.pk).update(state="attended", organisation=employer)

    def ended(days):
        moment = timezone.now() - timedelta(days=days)
        CourseSession.objects.update(starts_at=moment - timedelta(hours=7), ends_at=moment)

    ended(2)
    assert [services.request_partner_opinions(), services.request_partner_opinions()] == [1, 0]
    ended(91)
    assert services.request_partner_opinions() == 1
    link = extract_link(get_emails_to("direction@exemple.invalid")[0], "/avis-partenaire/")
    assert "dans votre établissement" in client.get(link).text
    assert "Merci" in client.post(link, {"mark": 4, "comment": "Une suite l’an prochain"}, follow=True).text
    assert "déjà enregistrée" in client.post(link, {"mark": 1}).text
    assert PartnerOpinion.objects.get(organisation=employer).mark == Decimal(4)
    assert "Une suite l’an prochain" in manager_client.get(reverse("training_partner_opinions")).text
    assert "4 sur 5. Une suite" in manager_client.get(session.get_backoffice_url()).text
