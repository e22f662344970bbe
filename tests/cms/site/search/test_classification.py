"""Tests of indexing guidelines, drug sheets and documents by theme, audience and date."""

from datetime import date

import pytest

from cms.site.pages.models import Theme
from cms.site.search import document_source
from knowledge.models import Resource
from tests.cms.site.search.making import entry, search_titles
from tests.cms.site.search.test_page import choices
from tests.knowledge.making import published
from tests.knowledge.sheets import drug, drug_index, sheet
from tests.public_site import public_document
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.both_databases


@shared_fixture
def digestive():
    return Theme.objects.get(slug="digestif")


@shared_fixture
def sheets(site):
    return drug_index(site)


@shared_fixture
def leaflet(digestive):
    """Return a library resource for patients, with the digestive theme and a publisher."""
    resource = Resource.objects.create(
        document=public_document("Traitement à domicile", "notice.pdf"),
        kind="leaflet",
        audience="patients",
        publisher="Institut zirconium",
        co_publishers="Ligue d’essai",
        description="Organiser le retour chez soi.",
        published_on=date(2026, 3, 26),
    )
    resource.themes.add(digestive)
    return resource


@pytest.fixture
def library(site, sheets, leaflet, index):
    """Index a digestive guideline, document and two drug sheets, plus a thoracic drug sheet."""
    published(site, title="Traitement du côlon")
    digestive_drug = drug("Démotinib", ["digestif"])
    sheet(sheets, digestive_drug, "patients", title="Traitement par démotinib, pour vous")
    sheet(sheets, digestive_drug, "professionals", title="Traitement par démotinib, prescrire")
    sheet(sheets, drug("Autramab", ["thorax"]), "patients", title="Traitement par autramab")
    index()


def test_one_theme_gathers_guidelines_drugs_and_documents(client, library, digestive):
    response = client.get("/recherche/", {"q": "traitement", "theme": "digestif"})
    assert choices(response, "kinds") == {"Référentiels": 1, "Fiches médicament": 2, "Documents": 1}
    assert choices(response, "themes")[digestive.name] == 4


def test_audience_facet_finds_its_content(library):
    assert search_titles(q="traitement", theme="digestif", public="patients") == [
        "Traitement du côlon",
        "Traitement par démotinib, pour vous",
        "Traitement à domicile",
    ]
    assert search_titles(q="traitement", theme="digestif", public="professionals") == [
        "Traitement du côlon",
        "Traitement par démotinib, prescrire",
    ]


def test_facets_combine(library):
    assert search_titles(type="documents", theme="digestif", public="patients") == ["Traitement à domicile"]
    assert search_titles(type=["medicaments", "documents"], theme="thorax") == ["Traitement par autramab"]
    assert search_titles(q="traitement", type="documents", theme="thorax") == []


def test_document_is_indexed_with_library_metadata_and_date(client, leaflet, index):
    index()
    for query in ("zirconium", "ligue", "retour chez soi", "dépliant", "notice"):
        assert search_titles(q=query) == ["Traitement à domicile"], query
    page = client.get("/recherche/?q=retour").text
    assert "26 mars 2026" in page
    assert "Organiser le <mark>retour</mark> chez soi." in page


def test_document_entry_follows_library_record(site, leaflet, now):
    with now():
        leaflet.audience = "professionals"
        leaflet.published_on = None
        leaflet.save()
    assert (entry("Traitement à domicile").audience, entry("Traitement à domicile").date) == (
        "professionals",
        None,
    )
    with now():
        leaflet.themes.set([Theme.objects.get(slug="thorax")])
    assert list(entry("Traitement à domicile").themes) == ["thorax"]
    with now():
        leaflet.themes.clear()
    assert entry("Traitement à domicile").themes == {}
    with now():
        leaflet.delete()
    document_entry = entry("Traitement à domicile")
    assert (document_entry.text, document_entry.audience) == ("", "everyone")


def test_theme_rename_updates_documents(leaflet, digestive, now):
    with now():
        digestive.name = "Ventre"
        digestive.save()
    assert entry("Traitement à domicile").themes == {"digestif": "Ventre"}


def test_drug_sheets_follow_drug_indications(sheets, now):
    sheet_drug = drug("Démotinib", ["digestif"])
    with now():
        sheet(sheets, sheet_drug, title="Démotinib, pour vous")
    assert list(entry("Démotinib, pour vous").themes) == ["digestif"]
    with now():
        sheet_drug.localisations.set(Theme.objects.filter(slug="thorax"))
    assert list(entry("Démotinib, pour vous").themes) == ["thorax"]
    with now():
        sheet_drug.localisations.add(Theme.objects.get(slug="digestif"))
    assert set(entry("Démotinib, pour vous").themes) == {"thorax", "digestif"}


def test_library_record_does_not_expose_private_document(digestive, index):
    secret = Resource.objects.create(
        document=public_document("Document canari", "secret.pdf", reserved=True), description="kryptonite"
    )
    secret.themes.add(digestive)
    index()
    assert search_titles(q="kryptonite") == []
    assert search_titles(type="documents", theme="digestif") == []


def test_library_records_query_count_is_constant(django_assert_max_num_queries, digestive, index):
    for number in range(20):
        resource = Resource.objects.create(document=public_document(f"Document {number}", f"{number}.pdf"))
        resource.themes.add(digestive)
    documents = Resource.objects.values_list("document", flat=True)
    with django_assert_max_num_queries(8):
        assert len(list(document_source.get_document_entries(list(documents)))) == 20
