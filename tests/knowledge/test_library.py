"""Tests of the document library: public listing, hidden documents and catalogue records."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from wagtail.documents.models import Document

from cms.site.pages.models import Theme
from knowledge.models import LibraryPage, Resource
from observatory.indicators.sources.network_output import get_publication_tables
from observatory.indicators.sources.year import ReportingYear
from tests.knowledge.drug_factories import create_document
from tests.public_site import make_site, publish
from tests.shared_fixtures import shared_fixture


@shared_fixture
def library():
    site = make_site()
    return publish(site.home, LibraryPage(title="Bibliothèque", slug="bibliotheque"))


def resource(title="Guide d’organisation", themes=(), reserved=False, **fields):
    record = Resource.objects.create(
        document=create_document(title, "essai.pdf", reserved=reserved), **fields
    )
    record.themes.set(Theme.objects.filter(slug__in=themes))
    return record


NOTICE = {
    "title": "Guide", "kind": "guide", "audience": "everyone", "publisher": "", "co_publishers": "",
    "licence": "", "published_on": "", "description": "", "in_library": "on", "existing": "", "note": "",
}  # fmt: skip


def test_staff_add_document_with_record_then_replace_file(library, officer_client):
    officer_client.post(
        reverse("resources:add"), NOTICE | {"file": SimpleUploadedFile("guide.pdf", b"%PDF-1.4 un")}
    )
    record = Resource.objects.get()
    assert record.document.title == "Guide"
    assert record.document.file_size == 11
    url = record.document.url
    response = officer_client.post(
        reverse("resources:edit", args=[record.pk]),
        NOTICE
        | {"title": "Guide 2", "note": "Coquille", "file": SimpleUploadedFile("b.pdf", b"%PDF-1.4 deux")},
    )
    assert response.status_code == 302
    document = Document.objects.get()
    assert (document.title, document.url) == ("Guide 2", url)
    assert document.versions.get().note == "Coquille"
    detail_page = officer_client.get(reverse("resources:inspect", args=[record.pk])).text
    assert "Coquille" in detail_page
    assert "Guide 2" in officer_client.get(reverse("resources:index")).text


def test_article_is_recorded_by_its_doi_then_listed_on_the_site_and_in_the_report(
    client, library, officer_client
):
    data = NOTICE | {"kind": "publication", "url": "DOI : 10.1000/182", "published_on": "26/03/2026"}
    for wrong in ({"title": ""}, {"url": "javascript:alert(1)"}, {"existing": create_document("Autre").pk}):
        assert "w-field__errors" in officer_client.post(reverse("resources:add"), data | wrong).text
    officer_client.post(reverse("resources:add"), data)
    record = Resource.objects.get()
    page = officer_client.post(
        reverse("resources:edit", args=[record.pk]), data | {"title": "Délais"}, follow=True
    )
    assert 'href="https://doi.org/10.1000/182"' in page.text
    assert '<a href="https://doi.org/10.1000/182">Délais' in client.get(library.url, {"q": "delais"}).text
    resource("Réservé", reserved=True, kind="publication", published_on="2026-03-26")
    resource("Guide", published_on="2026-03-26")
    for year, titles in ((2025, []), (2026, ["Délais"])):
        assert [row[0] for row in get_publication_tables(ReportingYear(year))[0].rows] == titles
