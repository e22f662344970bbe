"""Tests that a withdrawn guideline is not shown as in force outside its own page."""

from wagtail.models import Page

from cms.site.pages.models import StandardPage
from knowledge.guidelines.services import publication
from knowledge.guidelines.services.pdf_publication import publish_pdf
from observatory.indicators.sources.network_output import count_guidelines
from observatory.indicators.sources.year import ReportingYear
from tests.cms.documents.pdf_parser import parse_pdf
from tests.factories import today
from tests.knowledge import factories as knowledge_factories
from tests.public_site import create_document, publish
from tests.shared_fixtures import shared_fixture

TITLE = "Cancer du côlon (texte retiré)"


@shared_fixture
def withdrawn(site):
    return publication.withdraw(
        lifecycle=knowledge_factories.create_published_guideline(site, seo_title="Côlon"), reason="Dépassé"
    )


def test_cards_and_link_previews_say_that_it_is_withdrawn(site, client, withdrawn):
    body = [("related", {"title": "À lire", "pages": [withdrawn.page]})]
    assert TITLE in client.get(publish(site.about, StandardPage(title="Liens", body=body)).url).text
    assert f'property="og:title" content="{TITLE}"' in client.get(withdrawn.page.url).text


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
