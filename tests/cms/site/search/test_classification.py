"""Tests of indexing guidelines, drug sheets and documents by theme, audience and date."""

from datetime import date

import pytest

from cms.site.pages.models import Theme
from cms.site.search import document_source
from knowledge.models import Resource
from tests.cms.site.search.helpers import get_entry, search_titles
from tests.cms.site.search.test_page import get_facet_counts
from tests.knowledge.drug_factories import create_drug, create_drug_index, create_drug_sheet
from tests.knowledge.factories import create_published_guideline
from tests.public_site import create_public_document
from tests.shared_fixtures import shared_fixture


@shared_fixture
def digestive():
    return Theme.objects.get(slug="digestif")


@shared_fixture
def sheets(site):
    return create_drug_index(site)


@shared_fixture
def leaflet(digestive):
    """Return a library resource for patients, with the digestive theme and a publisher."""
    resource = Resource.objects.create(
        document=create_public_document("Traitement à domicile", "notice.pdf"),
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
def library(site, sheets, leaflet, reindex):
    """Index a digestive guideline, document and two drug sheets, plus a thoracic drug sheet."""
    create_published_guideline(site, title="Traitement du côlon")
    digestive_drug = create_drug("Démotinib", ["digestif"])
    create_drug_sheet(sheets, digestive_drug, "patients", title="Traitement par démotinib, pour vous")
    create_drug_sheet(sheets, digestive_drug, "professionals", title="Traitement par démotinib, prescrire")
    create_drug_sheet(
        sheets, create_drug("Autramab", ["thorax"]), "patients", title="Traitement par autramab"
    )
    reindex()


def test_one_theme_gathers_guidelines_drugs_and_documents(client, library, digestive):
    response = client.get("/recherche/", {"q": "traitement", "theme": "digestif"})
    assert get_facet_counts(response, "kinds") == {"Référentiels": 1, "Fiches médicament": 2, "Documents": 1}
    assert get_facet_counts(response, "themes")[digestive.name] == 4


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


def test_document_is_indexed_with_library_metadata_and_date(client, leaflet, reindex):
    reindex()
    for query in ("zirconium", "ligue", "retour chez soi", "dépliant", "notice"):
        assert search_titles(q=query) == ["Traitement à domicile"], query
    page = client.get("/recherche/?q=retour").text
    assert "26 mars 2026" in page
    assert "Organiser le <mark>retour</mark> chez soi." in page


def test_document_entry_follows_library_record(site, leaflet, run_on_commit):
    with run_on_commit():
        leaflet.audience = "professionals"
        leaflet.published_on = None
        leaflet.save()
    assert (get_entry("Traitement à domicile").audience, get_entry("Traitement à domicile").date) == (
        "professionals",
        None,
    )
    with run_on_commit():
        leaflet.themes.set([Theme.objects.get(slug="thorax")])
    assert list(get_entry("Traitement à domicile").themes) == ["thorax"]
    with run_on_commit():
        leaflet.themes.clear()
    assert get_entry("Traitement à domicile").themes == {}
    with run_on_commit():
        leaflet.delete()
    document_entry = get_entry("Traitement à domicile")
    assert (document_entry.text, document_entry.audience) == ("", "everyone")


def test_theme_rename_updates_documents(leaflet, digestive, run_on_commit):
    with run_on_commit():
        digestive.name = "Ventre"
        digestive.save()
    assert get_entry("Traitement à domicile").themes == {"digestif": "Ventre"}


def test_drug_sheets_follow_drug_indications(sheets, run_on_commit):
    sheet_drug = create_drug("Démotinib", ["digestif"])
    with run_on_commit():
        create_drug_sheet(sheets, sheet_drug, title="Démotinib, pour vous")
    assert list(get_entry("Démotinib, pour vous").themes) == ["digestif"]
    with run_on_commit():
        sheet_drug.localisations.set(Theme.objects.filter(slug="thorax"))
    assert list(get_entry("Démotinib, pour vous").themes) == ["thorax"]
    with run_on_commit():
        sheet_drug.localisations.add(Theme.objects.get(slug="digestif"))
    assert set(get_entry("Démotinib, pour vous").themes) == {"thorax", "digestif"}


def test_library_record_does_not_expose_private_document(digestive, reindex):
    secret = Resource.objects.create(
        document=create_public_document("Document canari", "secret.pdf", reserved=True),
        description="kryptonite",
    )
    secret.themes.add(digestive)
    reindex()
    assert search_titles(q="kryptonite") == []
    assert search_titles(type="documents", theme="digestif") == []


def test_library_records_query_count_is_constant(django_assert_max_num_queries, digestive, reindex):
    for number in range(20):
        resource = Resource.objects.create(
            document=create_public_document(f"Document {number}", f"{number}.pdf")
        )
        resource.themes.add(digestive)
    documents = Resource.objects.values_list("document", flat=True)
    with django_assert_max_num_queries(8):
        assert len(list(document_source.get_document_entries(list(documents)))) == 20


def test_side_effects_are_keywords_of_a_drug_sheet(sheets):
    sheet = create_drug_sheet(sheets, create_drug("Démotinib", ["digestif"]), "patients")
    sheet.sections = [("side_effects", "<h3>Diarrhée</h3><p>Buvez.</p>"), ("taking", "<h3>Oubli</h3>")]
    assert {"Diarrhée", "Buvez.", "Oubli"} & set(sheet.get_search_keywords()) == {"Diarrhée"}
