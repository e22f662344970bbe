"""Tests of the sections of the home page and of the landing pages."""

from datetime import timedelta

import pytest
from django.core.exceptions import ValidationError
from django.utils import timezone

from cms.core.modules import Module
from cms.site.pages.blocks.sections import BannerBlock, get_course_choices
from cms.site.pages.models import EventIndexPage, HomePage, LandingPage, StandardPage
from tests.public_site import add_news, add_page, create_image, publish, restrict_to_signed_in
from tests.section_blocks import build_audiences, build_link, publish_with_blocks
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage


@shared_fixture
def course(site):
    add_page(site.home, CataloguePage(title="Formations", slug="formations"))
    course = training_factories.create_course("Annoncer un cancer")
    for days in (10, 20):
        training_factories.create_session(course, days=days)
    training_factories.publish_with_charter(course)
    return course


def test_links_lead_to_their_page_or_url(client, site):
    publish_with_blocks(
        site.home,
        build_audiences(
            build_link("Missions", site.missions), build_link("Ailleurs", url="https://a.invalid/")
        ),
    )
    text = client.get("/").text
    assert f'href="{site.missions.url}">Missions' in text
    assert 'href="https://a.invalid/">Ailleurs' in text
    assert text.count("<h1") == 1, "A page without a hero still has a heading."


def test_non_public_pages_are_neither_linked_nor_featured(client, site):
    draft = add_page(site.home, StandardPage(title="Secret un", slug="brouillon", live=False))
    private = publish(site.home, StandardPage(title="Secret deux", slug="reservee"))
    deleted = publish(site.home, StandardPage(title="Secret trois", slug="partie"))
    restrict_to_signed_in(private)
    links = [build_link(page.title, page) for page in (draft, private, deleted)]
    items = [{"page": page} for page in (draft, private, deleted)]
    publish_with_blocks(
        site.home, ("hero", {"links": links}), build_audiences(*links), ("featured", {"items": items})
    )
    deleted.delete()
    text = client.get("/").text
    assert not any(part in text for part in ("Secret", 'href=""', "À la une", 'class="audience-link'))


def test_featured_page_brings_its_image_and_summary(client, site):
    news = add_news(site, 1, image=create_image("Pont"))
    landing = add_page(site.home, LandingPage(title="Congrès", slug="congres"))
    photo = create_image("Salle")
    publish_with_blocks(landing, ("hero", {"text": "À Albi.", "image": photo}))
    publish_with_blocks(
        site.home, ("featured", {"items": [{"page": news.page_ptr}, {"page": landing.page_ptr}]})
    )
    text = client.get("/").text
    assert all(part in text for part in ("Résumé 0", "/Pont", "À Albi.", "/Salle"))
    assert LandingPage.objects.get().metadata_image == photo


@pytest.mark.parametrize(("first", "last", "is_shown"), [(0, 0, True), (1, 2, False), (-2, -1, False)])
def test_banner_shows_between_its_dates_and_always_in_preview(client, site, first, last, is_shown):
    first_day, last_day = (timezone.localdate() + timedelta(days=days) for days in (first, last))
    publish_with_blocks(
        site.home, ("banner", {"title": "Octobre rose", "first_day": first_day, "last_day": last_day})
    )
    assert ("Octobre rose" in client.get("/").text) is is_shown
    assert "Octobre rose" in HomePage.objects.get().make_preview_request().render().text


def test_banner_cannot_end_before_it_starts():
    block = BannerBlock()
    with pytest.raises(ValidationError) as error:
        block.clean(block.to_python({"title": "Mars", "first_day": "2027-03-02", "last_day": "2027-03-01"}))
    assert list(error.value.block_errors) == ["last_day"]


def test_course_is_listed_once_beside_the_agenda(client, site, course):
    add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    publish_with_blocks(site.home, ("agenda", {}), ("courses", {}))
    assert client.get("/").text.count("Annoncer un cancer") == 1


def test_sign_up_shows_the_form_of_a_public_course_only(client, site, course):
    draft = training_factories.create_course("En préparation")
    assert get_course_choices() == [(course.pk, "Annoncer un cancer")]
    publish_with_blocks(site.home, ("sign_up", {"course": course.pk}))
    assert "M’inscrire" in client.get("/").text
    publish_with_blocks(site.home, ("sign_up", {"course": draft.pk}))
    text = client.get("/").text
    assert "Les inscriptions ne sont pas ouvertes." in text
    assert "En préparation" not in text


def test_sign_up_may_wait_for_its_event_and_then_has_no_button(client, site, course):
    publish_with_blocks(site.home, ("hero", {}), ("sign_up", {"title": "Inscription"}))
    body = HomePage.objects.get().body
    body[1].block.clean(body[1].value)
    text = client.get("/").text
    assert "Les inscriptions ne sont pas ouvertes." in text
    assert 'href="#inscription"' not in text
    publish_with_blocks(site.home, ("hero", {}), ("sign_up", {"course": course.pk}))
    assert 'href="#inscription"' in client.get("/").text


def test_courses_disappear_with_their_module(client, site, course, disable_modules):
    publish_with_blocks(site.home, ("courses", {}), ("sign_up", {"course": course.pk}))
    disable_modules(Module.TRAINING)
    assert "Annoncer un cancer" not in client.get("/").text
