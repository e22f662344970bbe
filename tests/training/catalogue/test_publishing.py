"""The one form and the one page of an event, publishing on one person's declaration, and duplicating."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from association.finance.models import FinanceSettings
from cms.backoffice.roles import Role
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import french_date
from cms.site.pages.models import NetworkSettings
from cms.site.pages.models.menu_and_footer import MenuAndFooterSettings
from tests.cms.forms.helpers import read_form
from tests.factories import PersonFactory, UserFactory
from tests.images import make_photograph
from tests.training import factories as training_factories
from training.billing.backoffice.prerequisites import list_invoicing_prerequisites
from training.catalogue import publishing
from training.catalogue.models import CataloguePage, Course, CourseSession, TrainingProvider
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import publish_on_declaration
from training.charter.services.verification import VerificationReport, verify_signed_charters
from training.charter.services.versions import update_charter
from training.registration.models import Option, Question, SignUpTerms
from training.registration.services.registering import register


@pytest.fixture
def post(client, create_staff_user, site):
    """Return post(**fields), which posts the form of a one-day course and returns the response."""
    client.force_login(create_staff_user(Role.TRAINING_MANAGER))
    data = {
        "kind": "training", "title": "La douleur", "summary": "Le point.", "price": 0, "city": "Albi",
        "day": today() + timedelta(days=500), "start": "09:00", "end": "17:00", "funding": "none",
        "contact_email": "formations@exemple.invalid", "accessibility_contact": "Écrivez-nous.",
    }  # fmt: skip
    url = reverse("course:publish")
    data = read_form(client.get(url)) | data
    return lambda follow=False, **fields: client.post(url, data | fields, follow=follow)


@pytest.fixture
def submit(post):
    """Return submit(**fields), which also returns the text of the next page."""
    return lambda **fields: post(follow=True, **fields).text


def test_form_submitted_twice_publishes_one_course_until_its_date(post, submit):
    post()
    assert "figure déjà au catalogue" in submit()
    course = Course.objects.online(today() + timedelta(days=500)).get()
    assert (Course.objects.count(), course.hours, course.provider.is_network) == (1, 7, True)
    assert verify_signed_charters() == VerificationReport(problems={}, checked_count=1)


def test_provider_takes_the_name_that_the_network_gets_after_its_first_course(db):
    provider = TrainingProvider.objects.create(name=NetworkSettings().name, is_network=True)
    network = NetworkSettings.load()
    network.name = "Onco-Essais"
    network.save()
    provider.refresh_from_db()
    assert provider.name == "Onco-Essais"


def test_provider_that_has_the_name_of_the_network_becomes_the_network(post):
    provider = TrainingProvider.objects.create(name=NetworkSettings.current().name)
    post()
    assert Course.objects.filter(provider=provider, provider__is_network=True).exists()


def test_course_is_not_said_to_be_online_without_a_live_catalogue_page(submit, client, admin_client):
    warning = "Rien n’est visible sur le site"
    CataloguePage.objects.update(live=False, first_published_at=timezone.now())
    page = submit(title="Le sommeil")
    assert page.count(warning) == 2 and "est en ligne" not in page and "En ligne." not in page
    assert f'{reverse("site_sections:index")}">Publiez-la' in admin_client.get(reverse("course:publish")).text


def test_second_day_has_its_own_hours_and_counts_in_the_length(post, submit):
    day = today() + timedelta(days=500)
    assert "postérieure à celle du jour précédent" in submit(day_2=day)
    assert "La fin doit suivre" in submit(day_2=day + timedelta(days=7), start_2="18:00")
    post(day_2=day + timedelta(days=7), end_2="12:00")
    course = Course.objects.get()
    slots = [((slot.day - day).days, slot.start.hour) for slot in course.sessions.get().slots.all()]
    assert (course.hours, slots) == (10, [(0, 9), (0, 13), (7, 9)])


def test_rows_outside_the_hours_are_saved_and_named(submit):
    rows = {
        "programme_items-TOTAL_FORMS": 2,
        "programme_items-0-start": "08:30",
        "programme_items-0-title": "Café",
        "programme_items-1-start": "09:00",
        "programme_items-1-end": "17:00",
        "programme_items-1-title": "Exposés",
    }
    assert "En dehors des horaires annoncés : « Café ». Si" in submit(**rows)
    assert Course.objects.get().programme_items.count() == 2


def test_form_proposes_an_event(staff_client):
    form = staff_client(Role.TRAINING_MANAGER).get(reverse("course:publish")).context["form"]

    assert form["kind"].value() == "event"


def test_communication_officer_publishes_only_events(post, client, create_staff_user):
    client.force_login(create_staff_user(Role.COMMUNICATION_OFFICER))
    post(kind="training", audience="everyone")
    course = Course.objects.online().get()
    assert (course.kind, course.audience) == ("event", "everyone")


def test_invalid_form_saves_nothing(submit):
    text = submit(day=today() - timedelta(days=1), end="08:00", city="")
    assert all(error in text for error in ("date est passée", "La fin doit suivre", "Indiquez un lieu"))
    assert not Course.objects.exists()


@pytest.mark.parametrize("fields", [{"funding": "review"}, {"summary": "Offert par Laboratoire Exemple."}])
def test_course_with_a_company_is_saved_but_not_published(submit, fields):
    training_factories.create_funder()
    assert "la fiche est enregistrée" in submit(**fields)
    assert Course.objects.exists() and not Course.objects.online().exists()
    with pytest.raises(BusinessRuleError, match="doit être signé"):
        publish_on_declaration(charter=latest_charter(Course.objects.get()), user=UserFactory())


def test_company_named_in_an_option_requires_a_review(db):
    course = training_factories.create_course("Congrès")
    question = Question.objects.create(terms=SignUpTerms.objects.create(course=course), label="Repas")
    Option.objects.create(question=question, label="Déjeuner offert par Laboratoires Fictiva")
    with pytest.raises(BusinessRuleError, match="Fictiva"):
        publish_on_declaration(charter=update_charter(course=course), user=UserFactory())


def build_rows(prefix: str, *rows: dict) -> dict:
    """Return the data of the new rows of a formset that had none."""
    data = {f"{prefix}-TOTAL_FORMS": len(rows), f"{prefix}-INITIAL_FORMS": 0}
    for rank, row in enumerate(rows):
        data |= {f"{prefix}-{rank}-{name}": value for name, value in row.items()}
    return data


def build_congress_data():
    tickets = [{"label": "Sur place", "price": 80}, {"label": "À distance", "price": 30, "is_remote": "on"}]
    speaker = {"last_name": "Roux", "qualifications": "Oncologue", "is_lead": "on"}
    return {
        "kind": "event",
        "remote_link": "https://visio.exemple.invalid/",
        **build_rows("ticket_types", *(ticket | {"access": "everybody"} for ticket in tickets)),
        **build_rows("programme_items", {"start": "09:00", "title": "Ouverture", "speakers": "Dr Roux"}),
        **build_rows("new_speakers", speaker),
        **build_rows("terms-questions", {"label": "Repas", "kind": "many"}),
        **build_rows("terms-questions-0-options", {"label": "Déjeuner", "price": 20, "day": 1}),
    }


def test_one_form_saves_a_whole_congress_as_a_private_draft_then_publishes_it(submit, client):
    text = submit(**build_congress_data(), end="08:00")
    assert all(f'value="{typed}"' in text for typed in ("À distance", "Ouverture", "Roux", "Déjeuner"))
    picture = SimpleUploadedFile("congres.jpg", make_photograph(300, 200))
    portrait = SimpleUploadedFile("roux.jpg", make_photograph(100, 100))
    images = {"picture": picture, "picture_description": "Albi", "new_speakers-0-portrait": portrait}
    text = submit(**build_congress_data(), **images, funding="", draft="1")
    assert "Saisir l’IBAN du réseau" in text and not Course.objects.online().exists()
    course = Course.objects.get()
    assert [(str(row.trainer.person.last_name), row.role) for row in course.team.all()] == [("Roux", "lead")]
    assert course.image.description == "Albi"
    assert course.team.get().trainer.portrait.description == "Portrait de Roux"
    picture_url = course.image.get_rendition("max-240x120").url
    assert Client().get(picture_url).status_code == 404

    url = reverse("course:edit_event", args=[course.pk])
    slot_ids = set(course.sessions.get().slots.values_list("pk", flat=True))
    day = today() + timedelta(days=30)
    changes = {"day": day, "end": "16:00", "funding": "none", "terms-questions-0-options-0-price": 25}
    changes["picture_description"] = "La cathédrale"
    page = client.post(url, read_form(client.get(url)) | changes, follow=True)
    course = Course.objects.online().get()
    session = course.sessions.get()
    assert (session.starts_on, session.modality, course.hours) == (day, "hybrid", 6)
    assert set(session.slots.values_list("pk", flat=True)) == slot_ids
    assert (course.ticket_types.count(), course.programme_items.count(), course.team.get().role) == (
        2,
        1,
        "lead",
    )
    assert Option.objects.values_list("price", "day").get() == (25, 1)
    assert course.image.description == "La cathédrale"
    response = Client().get(picture_url)
    assert response.status_code == 200 and response.getvalue()
    assert page.context["primary_action"]["label"] == "Voir sur le site"
    assert page.context["next_step"].detail == "Ouvertes"
    assert "Le programme cite" not in page.text

    client.post(url, read_form(client.get(url)) | {"speakers": [], "lead": ""})
    assert course.programme_items.filter(title="Ouverture", speakers="").update(speakers="Dr Roux") == 1
    page = client.get(course.sessions.get().get_backoffice_url())
    assert "parmi les intervenants : Dr Roux dans « Ouverture »." in page.text


def test_missing_iban_is_entered_from_the_page_of_a_paid_event_and_leads_back(post, admin_client):
    post(kind="event", price=80)
    FinanceSettings.objects.all().delete()
    session = CourseSession.objects.get()
    (label, url), *_ = list_invoicing_prerequisites(session.course, session.get_backoffice_url())
    page = admin_client.get(url)
    response = admin_client.post(
        page.context["action_url"], read_form(page) | {"iban": "FR7630006000011234567890189"}
    )
    assert (label, response.url) == ("Saisir l’IBAN du réseau", session.get_backoffice_url())


def test_edit_keeps_what_a_colleague_saved_meanwhile(post, client):
    post()
    url = reverse("course:edit_event", args=[Course.objects.get().pk])
    opened = read_form(client.get(url))
    client.post(url, opened | {"city": "Rodez", "summary": "Autre résumé."})
    client.post(url, opened | {"title": "Le sommeil"})
    course = Course.objects.get()
    assert (course.public_title(), course.summary, course.sessions.get().city) == (
        "Le sommeil",
        "Autre résumé.",
        "Rodez",
    )


def test_page_of_an_event_opens_on_its_next_step(site, staff_client, deferred_tabs, stop_clock):
    course = training_factories.create_published_course(kind="event")
    session = training_factories.create_two_day_session(course)
    register(session=session, person=PersonFactory())

    def get_step(moment):
        stop_clock(moment)
        context = staff_client(Role.TRAINING_MANAGER).get(session.get_backoffice_url()).context
        assert context["primary_action"] == context["next_step"].action
        return context["next_step"]

    assert get_step(session.starts_at - timedelta(hours=1)).label == "Accueil"
    step = get_step(session.ends_at - timedelta(hours=1))
    assert step.detail.split() == f"Le {french_date(session.sittings[1].starts_at, 'j F')}".split()
    assert "Accueil des participants" in staff_client(Role.TRAINING_MANAGER).get("/admin/").text
    assert get_step(session.ends_at + timedelta(hours=1)).label == "Présences et certificats"


def test_duplicate_has_team_questions_and_session_but_no_funding(db):
    course = training_factories.create_course()
    training_factories.create_session(course)
    training_factories.publish_with_charter(course, payers=[training_factories.create_funder()])
    question = Question.objects.create(terms=SignUpTerms.objects.create(course=course), label="Atelier")
    Option.objects.create(question=question, label="Hypnose", capacity=12, day=2)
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
    assert copy.sign_up_terms.questions.get().options.get().day == 2
    assert [slot.day for slot in copy.sessions.get().slots.all()] == [day, day]
    assert not latest_charter(copy).lines.exists() and Course.objects.online().get() == course


def test_first_published_event_brings_its_section_and_menu_entry(post, site):
    site.catalogue.delete()
    settings = MenuAndFooterSettings.load()
    settings.menu = [("entry", {"label": "Financements", "page": site.register, "links": []})]
    settings.save()
    post(title="Brouillon", draft="1")
    assert not CataloguePage.objects.live().exists()

    post()

    assert CataloguePage.objects.live().get().show_in_menus
    entries = MenuAndFooterSettings.load().menu
    assert [entry.value["page"].specific_class for entry in entries] == [type(site.register), CataloguePage]
