"""Tests of the public crisis page."""

from datetime import date

import pytest
from django.core.exceptions import ValidationError
from django.urls import reverse

from cms.site.editorial.models import CrisisItem
from cms.site.pages.models import Theme
from tests.cms.site.editorial.factories import add_items, create_crisis_page
from tests.public_site import create_document

pytestmark = pytest.mark.django_db


def test_item_shows_source_audience_theme_and_date(client, site):
    page = create_crisis_page(site)
    page.contacts = [("contact", {"label": "Reporter une séance", "phone": "05 36 49 00 00"})]
    page.items.add(
        CrisisItem(
            title="Organiser le tri",
            source="ARS Occitanie",
            theme=Theme.objects.get(slug="parcours-de-soins"),
            audience="professionals",
            published_on=date(2020, 4, 15),
            updated_on=date(2020, 12, 7),
            text="<p>Un circuit à part.</p>",
            link="https://exemple.invalid/tri",
            document=create_document("Fiche de tri"),
        )
    )
    page.save_revision().publish()
    text = " ".join(client.get("/epidemie/").text.split())
    for expected in (
        "ARS Occitanie",
        "Parcours de soins",
        "professionnels de santé",
        "15 avril 2020",
        "mise à jour le",
        "7 décembre 2020",
        "Un circuit à part.",
        "https://exemple.invalid/tri",
        "Fiche de tri",
        'href="tel:0536490000"',
        "Décembre 2020",
    ):
        assert expected in text, expected


def test_items_are_grouped_by_month_newest_first(client, site):
    create_crisis_page(site, 20)
    text = client.get("/epidemie/").text
    assert text.index("Avril 2020") < text.index("Consigne 19") < text.index("Consigne 15<")
    assert text.index("Consigne 15<") < text.index("Mars 2020") < text.index("Consigne 14<")


def test_items_can_be_filtered(client, site):
    create_crisis_page(site, 6)
    for query, shown, hidden in [
        ("organisme=INCa", "Consigne 1<", "Consigne 0<"),
        ("public=patients", "Consigne 1<", "Consigne 2<"),
        ("public=patients", "Consigne 0<", "Consigne 5<"),  # Items for everyone are included.
        ("theme=prevention-depistage", "Consigne 0<", "Consigne 1<"),
        ("theme=prevention-depistage&organisme=INCa", "Consigne 4<", "Consigne 0<"),
    ]:
        text = client.get(f"/epidemie/?{query}").text
        assert shown in text, query
        assert hidden not in text, query
        assert "Tout revoir" in text, query


def test_items_can_be_grouped_by_theme(client, site):
    create_crisis_page(site, 4)
    text = client.get("/epidemie/?par=theme").text
    assert '<h2 id="groupe-1">Parcours de soins</h2>' in text
    assert '<h2 id="groupe-2">Prévention et dépistage</h2>' in text


def test_filter_without_results_shows_message(client, site):
    create_crisis_page(site, 2)
    text = client.get("/epidemie/?organisme=INCa&public=professionals").text
    assert "Aucun résultat" in text


def test_unknown_filter_shows_nothing_but_odd_paging_shows_items(client, site):
    create_crisis_page(site, 2)
    for query in ["organisme=x", "public=²", "theme=%00", "theme=" + "a" * 10_000]:
        assert client.get(f"/epidemie/?{query}").status_code == 404, query
    for query in ["page=9999", "par=%F0%9F%98%80", "utm_source=x"]:
        assert "Consigne 1" in client.get(f"/epidemie/?{query}").text, query


def test_pagination_keeps_filters(client, site):
    create_crisis_page(site, 90)
    text = client.get("/epidemie/?organisme=ARS&page=2").text
    assert "Page 2 sur 2" in text
    assert "organisme=ARS&amp;page=1" in text


def test_item_update_date_cannot_precede_publication(site):
    page = create_crisis_page(site)
    item = CrisisItem(page=page, title="Consigne", source="ARS", published_on=date(2020, 4, 2))
    item.updated_on = date(2020, 4, 1)
    with pytest.raises(ValidationError, match="ne peut pas précéder"):
        item.full_clean()


def test_page_revisions_are_kept(site):
    page = create_crisis_page(site, 1)
    before = page.latest_revision
    add_items(page, 1)
    assert page.items.count() == 2
    assert before.as_object().items.count() == 1


def test_an_editor_sees_a_draft_with_its_items(officer_client, site):
    page = create_crisis_page(site, 1, live=False)
    response = officer_client.get(reverse("wagtailadmin_pages:view_draft", args=[page.pk]))
    assert "Consigne 0" in response.text
    assert officer_client.get(reverse("wagtailadmin_pages:edit", args=[page.pk])).status_code == 200
