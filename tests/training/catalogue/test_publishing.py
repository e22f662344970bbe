"""Publishing in one screen on one person's declaration, and duplicating a course."""

from datetime import date, time, timedelta

import pytest
from django.urls import reverse
from hypothesis import given
from hypothesis import strategies as st

from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from cms.site.pages.models import NetworkSettings
from tests.factories import UserFactory
from tests.training import factories as training_factories
from training.catalogue import publishing, rules
from training.catalogue.models import CataloguePage, Course, TrainingProvider
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.verification import VerificationReport, verify_signed_charters
from training.charter.services.versions import update_charter
from training.registration.models import Option, Question, SignUpTerms

MINUTES = st.builds(time, st.integers(0, 23), st.integers(0, 59))


@given(st.sets(MINUTES, min_size=2, max_size=2).map(sorted))
def test_any_hours_split_into_valid_half_days(hours):
    slots = rules.split_into_slots(rules.Slot(date(2027, 3, 4), *hours))
    assert not rules.get_slots_error(slots)
    assert [slots[0].start, slots[-1].end] == hours


@pytest.fixture
def submit(client, create_staff_user, site):
    """Return submit(**fields), which posts the form of a one-day course and returns the next page's text."""
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    data = {
        "kind": "training", "title": "La douleur", "summary": "Le point.", "price": 0, "city": "Albi",
        "day": today() + timedelta(days=500), "start": "09:00", "end": "17:00", "funding": "none",
        "contact_email": "formations@exemple.invalid", "accessibility_contact": "Écrivez-nous.",
    }  # fmt: skip
    return lambda **fields: client.post(reverse("course:publish"), data | fields, follow=True).text


def test_form_submitted_twice_publishes_one_course_until_its_date(submit):
    submit()
    assert "figure déjà au catalogue" in submit()
    course = Course.objects.online(today() + timedelta(days=500)).get()
    assert (Course.objects.count(), course.hours, course.provider.is_network) == (1, 7, True)
    assert verify_signed_charters() == VerificationReport(problems={}, checked_count=1)


def test_provider_that_has_the_name_of_the_network_becomes_the_network(submit):
    provider = TrainingProvider.objects.create(name=NetworkSettings.current().name)
    submit()
    assert Course.objects.filter(provider=provider, provider__is_network=True).exists()


def test_course_is_not_said_to_be_online_without_a_live_catalogue_page(submit, client, admin_client):
    warning = "Rien n’est visible sur le site"
    page = submit()
    assert "la page est en ligne" in page and warning not in page
    CataloguePage.objects.update(live=False)
    page = submit(title="Le sommeil")
    assert page.count(warning) == 2 and "est en ligne" not in page and "En ligne." not in page
    assert f'{reverse("site_sections:index")}">Créez-la' in admin_client.get(reverse("course:publish")).text


def test_second_day_has_its_own_hours_and_counts_in_the_length(submit):
    day = today() + timedelta(days=500)
    for fields in ({"second_day": day}, {"second_end": "12:00"}):
        assert "postérieure au premier jour" in submit(**fields)
    assert "La fin doit suivre" in submit(second_day=day + timedelta(days=7), second_start="18:00")
    submit(second_day=day + timedelta(days=7), second_end="12:00")
    course = Course.objects.get()
    slots = [((slot.day - day).days, slot.start.hour) for slot in course.sessions.get().slots.all()]
    assert (course.hours, slots) == (10, [(0, 9), (0, 13), (7, 9)])


def test_form_proposes_an_event_which_stays_out_of_qualiopi(submit, client):
    submit(kind=client.get(reverse("course:publish")).context["form"]["kind"].value())
    assert Course.objects.count() == 1 and not Course.objects.training()


def test_communication_officer_publishes_only_events(submit, client, create_staff_user):
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    submit(kind="training", audience="everyone")
    course = Course.objects.online().get()
    assert (course.kind, course.audience) == ("event", "everyone")


def test_invalid_form_saves_nothing(submit):
    text = submit(day=today() - timedelta(days=1), end="08:00", city="")
    assert all(error in text for error in ("date est passée", "La fin doit suivre", "Indiquez un lieu"))
    assert not Course.objects.exists()


@pytest.mark.parametrize("fields", [{"funding": "review"}, {"summary": "Offert par Laboratoire Exemple."}])
def test_course_with_a_company_is_saved_but_not_published(submit, fields):
    training_factories.create_funder()
    assert "doit être signé" in submit(**fields)
    assert Course.objects.exists() and not Course.objects.online().exists()
    with pytest.raises(BusinessRuleError, match="doit être signé"):
        publish_on_declaration(charter=latest_charter(Course.objects.get()), user=UserFactory())


def test_event_that_needs_a_review_is_emailed_to_the_training_manager(submit, client, create_staff_user):
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    submit(audience="everyone", funding="review")
    assert Message.objects.filter(subject__contains="à compléter").count() == 1


def test_company_named_in_an_option_requires_a_review(db):
    course = training_factories.create_course("Congrès")
    question = Question.objects.create(terms=SignUpTerms.objects.create(course=course), label="Repas")
    Option.objects.create(question=question, label="Déjeuner offert par Laboratoires Fictiva")
    with pytest.raises(BusinessRuleError, match="Fictiva"):
        publish_on_declaration(charter=update_charter(course=course), user=UserFactory())


def test_corrected_title_is_published_at_once(submit):
    submit()
    course = Course.objects.get()
    course.title = "La douleur chronique"
    course.save()
    update_charter(course=course)
    assert course.public_title() == "La douleur chronique"


def test_duplicate_has_team_questions_and_session_but_no_funding(db):
    course = training_factories.create_course()
    training_factories.create_session(course)
    training_factories.publish_with_charter(course, payers=[training_factories.create_funder()])
    question = Question.objects.create(terms=SignUpTerms.objects.create(course=course), label="Atelier")
    Option.objects.create(question=question, label="Hypnose", capacity=12)
    day = today() + timedelta(days=90)
    publishing.duplicate_course(course=course, title="Deuxième édition", first_day=day, user=UserFactory())
    copy = Course.objects.get(slug="deuxieme-edition")
    for record in (Course.objects.get(pk=course.pk), copy):
        assert (
            record.team.count(),
            record.themes.count(),
            record.sign_up_terms.questions.get().options.count(),
        ) == (
            1,
            1,
            1,
        )
    assert [slot.day for slot in copy.sessions.get().slots.all()] == [day, day]
    assert not latest_charter(copy).lines.exists() and Course.objects.online().get() == course
