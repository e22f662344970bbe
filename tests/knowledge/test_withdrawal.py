"""Tests that a withdrawn guideline is not shown as in force outside its own page."""

import pytest
from wagtail.models import Page

from knowledge.guidelines.services import publication
from knowledge.guidelines.services.pdf_publication import publish_pdf
from knowledge.models import LibraryPage, Resource
from observatory.indicators.sources.network_output import count_guidelines
from observatory.indicators.sources.year import ReportingYear
from tests.cms.documents.pdf_parser import parse_pdf
from tests.factories import today
from tests.knowledge import drug_factories
from tests.knowledge import factories as knowledge_factories
from tests.public_site import add_page, create_document, get_exposure, show_on_site
from tests.shared_fixtures import shared_fixture

TITLE = "Cancer du côlon (texte retiré)"


@shared_fixture
def withdrawn(site):
    return publication.withdraw(
        lifecycle=knowledge_factories.create_published_guideline(site, seo_title="Côlon"), reason="Dépassé"
    )


def test_each_page_of_its_pdf_says_so(site, client):
    lifecycle = knowledge_factories.create_published_guideline(
        site, body=[("paragraph", "<p>Texte.</p>" * 100)]
    )
    publication.withdraw(lifecycle=lifecycle, reason="Dépassé")
    printed = parse_pdf(client.get(f"{lifecycle.page.url}a-imprimer/").content)
    assert printed.words.count("il ne doit plus être suivi") == printed.pages + 1 > 2


def test_title_is_marked_once_and_until_the_next_version(withdrawn):
    publication.revise(lifecycle=withdrawn, trigger="other", sentence="Le reprendre")
    publication.withdraw(lifecycle=withdrawn, reason="Abandonné")
    assert Page.objects.get(pk=withdrawn.page_id).title == TITLE
    page = knowledge_factories.publish_next_version(withdrawn).page
    assert (page.title, page.seo_title) == ("Cancer du côlon", "Côlon")


def test_report_does_not_count_it_while_it_is_rewritten(withdrawn):
    publication.revise(lifecycle=withdrawn, trigger="other", sentence="Le reprendre")
    assert count_guidelines(ReportingYear(today().year)) == 0
    publication.publish(
        lifecycle=knowledge_factories.validate_draft(knowledge_factories.get_guideline_status(withdrawn.page))
    )
    assert count_guidelines(ReportingYear(today().year)) == 1


def test_links_to_a_replaced_or_withdrawn_pdf_lead_to_the_page(site, client):
    lifecycle = knowledge_factories.create_draft(site)
    first = create_document("Côlon")
    second = create_document("Côlon 2")
    url = lifecycle.page.url
    validation = {"validated_on": today(), "body": "Bureau"}
    for number, pdf in enumerate((first, second), start=1):
        publish_pdf(lifecycle=lifecycle, document=pdf, number=number, **validation)
    first.refresh_from_db()
    assert (first.title, client.get(first.url).url) == ("Côlon (texte retiré)", url)
    assert b"".join(client.get(second.url)).startswith(b"%PDF")
    publication.withdraw(lifecycle=lifecycle, reason="Dépassé")
    assert client.get(second.url).url == url
    assert f'href="{second.url}?archive"' in client.get(url).text
    assert b"".join(client.get(f"{second.url}?archive")).startswith(b"%PDF")
    publish_pdf(lifecycle=lifecycle, document=second, number=2, **validation)
    assert b"".join(client.get(second.url)).startswith(b"%PDF")


def add_to_library(site, document):
    add_page(site.home, LibraryPage(title="Bibliothèque"))
    Resource.objects.create(document=document)


@pytest.fixture
def annex(site):
    document = create_document("Annexe posologie")
    add_to_library(site, document)
    return document


def publish_with(site, annex):
    return knowledge_factories.create_published_guideline(
        site, attachments=[("document", {"document": annex, "note": ""})]
    )


def is_offered(document):
    """Return whether the API and the search list a document, and whether the library does."""
    return get_exposure(document) == "listed", Resource.objects.in_library().filter(
        document=document
    ).exists()


@pytest.mark.django_db
def test_attachment_is_withdrawn_unless_a_page_in_force_uses_it(site, annex):
    lifecycle = publish_with(site, annex)
    assert is_offered(annex) == (True, True)
    publication.withdraw(lifecycle=lifecycle, reason="Erreur de posologie dans l’annexe")
    assert is_offered(annex) == (False, False)
    other = show_on_site(annex)
    assert is_offered(annex) == (True, True)
    other.unpublish()
    assert is_offered(annex) == (False, False)


@pytest.mark.django_db
@pytest.mark.parametrize("was_withdrawn", [True, False])
@pytest.mark.parametrize("is_kept", [True, False])
def test_next_version_decides_on_the_attachment(site, annex, was_withdrawn, is_kept):
    lifecycle = publish_with(site, annex)
    if was_withdrawn:
        publication.withdraw(lifecycle=lifecycle, reason="Dépassé")
    publication.revise(lifecycle=lifecycle, trigger="other")
    draft = knowledge_factories.get_guideline_status(lifecycle.page).page.get_latest_revision_as_object()
    if not is_kept:
        draft.attachments = []
    draft.save_revision()
    validated = knowledge_factories.validate_draft(knowledge_factories.get_guideline_status(draft))
    publication.publish(lifecycle=validated)
    is_expected = is_kept or not was_withdrawn
    assert is_offered(annex) == (is_expected, is_expected)
    Resource.objects.all().delete()
    assert is_offered(annex) == (is_kept, False)


def test_unpublished_drug_sheet_takes_its_pdf_with_it(site, client, annex):
    index = drug_factories.create_drug_index(site)
    sheet = drug_factories.create_drug_sheet(index, drug_factories.create_drug(), pdf=annex)
    sheet.refresh_from_db()
    sheet.unpublish()
    assert (is_offered(annex), client.get(annex.url).status_code) == ((False, False), 404)
    sheet.get_latest_revision().publish()
    assert is_offered(annex) == (True, True)
    assert client.get(annex.url).getvalue().startswith(b"%PDF")
