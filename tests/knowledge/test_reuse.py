"""Tests of the API through which other networks reuse content with attribution."""

from datetime import date, timedelta

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone
from wagtail.images.models import Image

from cms.site.pages.models import ImageCredit
from knowledge.guidelines.services import publication
from knowledge.models import Resource
from tests.cms.site.editorial.factories import create_crisis_page
from tests.knowledge.drug_factories import create_document, create_drug, create_drug_index, create_drug_sheet
from tests.knowledge.factories import create_published_guideline
from tests.public_site import (
    add_news,
    create_image,
    create_public_document,
    create_public_image,
)

OURS = "Source : Réseau d’essai"
GUIDELINE_FACTS = "version,validated_on,validating_body,state,overdue,localisation,derivation"


@pytest.fixture
def read(site, client):
    def get(path, status=200, **query):
        response = client.get(f"/api/v2/{path}", query)
        assert response.status_code == status, response.content
        return response.json()

    return get


def test_api_returns_guideline_metadata(site, read):
    page = create_published_guideline(site).page
    data = read(f"pages/{page.pk}/")
    assert data["version"] == 1
    assert data["validated_on"] == timezone.localdate().isoformat()
    assert data["validating_body"] == "Conseil scientifique"
    assert data["state"] == "in_force"
    assert data["overdue"] is False
    assert data["review_due"] > data["validated_on"]
    assert data["derivation"] == "adapted"
    assert data["source_title"] == "Recommandation nationale"
    assert data["sources"][0]["value"]["publisher"] == "INCa"
    assert "Faire le bilan" in str(data["body"])
    assert data["situations"][1]["value"]["case_class"] == "recourse"
    assert "pour vous" in data["patient_summary"]
    assert data["meta"]["credit"] == OURS
    assert "Oncologue" not in str(data)


def test_api_flags_overdue_or_withdrawn_guideline(site, read):
    today = timezone.localdate()
    overdue = create_published_guideline(
        site, on=today - timedelta(days=700), review_due=today - timedelta(days=5), title="Ancien"
    )
    data = read(f"pages/{overdue.page.pk}/")
    assert (data["state"], data["overdue"]) == ("overdue", True)
    publication.withdraw(lifecycle=overdue, reason="Remplacé par le texte national")
    data = read(f"pages/{overdue.page.pk}/")
    assert (data["state"], data["withdrawn_because"]) == ("withdrawn", "Remplacé par le texte national")


def test_api_returns_drug_sheet_with_drug_version_and_public_file(site, read):
    index = create_drug_index(site)
    medicine = create_drug(brand_names="Démocta", drug_class="Inhibiteur inventé")
    fields = {"version": "3", "validated_on": date(2026, 1, 2), "review_due": date(2026, 2, 2)}
    page = create_drug_sheet(index, medicine, pdf=create_document("Fiche à emporter"), **fields)
    hidden = create_drug_sheet(
        index, medicine, "professionals", sections=[], pdf=create_document("Interne", reserved=True)
    )
    data = read(f"pages/{page.pk}/")
    assert (data["drug"], data["brand_names"], data["variant"]) == ("Démotinib", "Démocta", "patients")
    assert (data["version"], data["validated_on"], data["overdue"]) == ("3", "2026-01-02", True)
    assert data["sections"][0]["type"] == "purpose"
    assert data["pdf"] == {"id": None, "title": page.title, "download_url": f"{page.full_url}a-imprimer/"}
    uploaded = create_drug_sheet(index, create_drug("Autre"), sections=[], pdf=page.pdf)
    assert "/documents/" in read(f"pages/{uploaded.pk}/")["pdf"]["download_url"]
    data = read(f"pages/{hidden.pk}/")
    assert data["pdf"] is None
    assert "Interne" not in str(data)
    listed = read("pages/", type="knowledge.DrugSheetPage", fields="pdf,drug")["items"]
    assert {item["meta"]["slug"]: item["pdf"] and item["pdf"]["title"] for item in listed} == {
        page.slug: page.title,
        uploaded.slug: "Fiche à emporter",
        hidden.slug: None,
    }


def test_api_returns_each_authority_crisis_statement_separately(site, read):
    page = create_crisis_page(site, items=3)
    items = read(f"pages/{page.pk}/")["items"]
    assert [item["source"] for item in items] == ["ARS", "INCa", "Ministère"]
    assert items[0]["published_on"] == "2020-03-17"
    assert items[0]["theme_name"]
    assert "Appelez avant de venir" in items[0]["text"]


def test_api_returns_news_image_with_author_and_licence(site, read):
    item = add_news(site, 1, image=create_image(), image_caption="L’atelier")
    ImageCredit.objects.create(image=item.image, author="Claire Exemple", licence="cc-by")
    assert read(f"pages/{item.pk}/")["image_caption"] == "L’atelier"
    meta = read("pages/", type="pages.NewsPage", fields="image(credit,licence)")["items"][0]["image"]["meta"]
    assert meta["credit"].endswith("Claire Exemple")
    assert meta["licence"] == "CC BY 4.0"


def notice(title, **fields):
    """Create a document with a catalogue record, and return the document."""
    new_document = create_public_document(title)
    Resource.objects.create(document=new_document, **fields)
    return new_document


def test_api_credits_document_from_its_catalogue_record(site, read, settings):
    leaflet = notice("Dépliant", publisher="INCa", co_publishers="Ligue", licence="CC BY 4.0")
    theirs = notice("Guide d’ailleurs", publisher="Un institut")
    ours = notice("Notre guide", publisher="Réseau d’essai")
    without_record = create_public_document("Sans notice")
    expected = {
        leaflet.pk: ("Source : INCa, Ligue", "CC BY 4.0"),
        theirs.pk: ("Source : Un institut", None),
        ours.pk: (OURS, settings.CONTENT_LICENCE),
        without_record.pk: (OURS, None),
    }
    listed = read("documents/")["items"]
    assert {item["id"]: (item["meta"]["credit"], item["meta"]["licence"]) for item in listed} == expected
    for pk, attribution in expected.items():
        meta = read(f"documents/{pk}/")["meta"]
        assert (meta["credit"], meta["licence"]) == attribution


def test_api_never_marks_image_as_reusable(site, read):
    image = create_public_image()
    assert read("images/")["items"][0]["meta"]["licence"] is None
    assert read(f"images/{image.pk}/")["meta"]["licence"] is None
    assert Image.objects.get().title == "Un fil"


def test_api_list_query_count_is_constant(site, client):
    index = create_drug_index(site)
    urls = [
        f"/api/v2/pages/?type=knowledge.GuidelinePage&fields={GUIDELINE_FACTS}",
        "/api/v2/pages/?type=knowledge.DrugSheetPage&fields=drug,brand_names,pdf,overdue,variant",
        "/api/v2/pages/?type=pages.NewsPage&fields=image,image_caption",
        "/api/v2/documents/",
        "/api/v2/images/",
    ]

    def count_queries(url):
        assert client.get(url).json()["items"]
        with CaptureQueriesContext(connection) as queries:
            client.get(url)
        return len(queries)

    counts = []
    for number in range(2):
        pdf = notice(f"Fiche {number}", publisher="INCa")
        create_drug_sheet(index, create_drug(f"Essaimab {number}"), pdf=pdf)
        add_news(site, 1, image=create_image(f"Photo {number}"))
        create_published_guideline(site)
        counts.append([count_queries(url) for url in urls])
    assert counts[0] == counts[1]
    assert 0 < min(counts[0]) <= max(counts[0]) <= 26


def test_api_filtering_and_ordering_never_cause_server_error(site, client):
    for name in ["version", "state", "validated_on", "pdf", "items", "drug"]:
        for kind in ["knowledge.GuidelinePage", "knowledge.DrugSheetPage", "editorial.CrisisPage"]:
            for query in ({name: "x"}, {"order": name}, {"fields": name}):
                assert client.get("/api/v2/pages/", {"type": kind} | query).status_code in (200, 400), (
                    name,
                    kind,
                )
