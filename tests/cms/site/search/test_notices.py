"""Tests that withdrawn, replaced, overdue or past content is labelled and ranked last."""

from datetime import timedelta

from django.utils import timezone

from cms.site.pages.models import EventIndexPage
from cms.site.search.models import SearchEntry
from knowledge.guidelines.models.versions import GuidelineVersion
from knowledge.guidelines.services.publication import withdraw
from knowledge.models import DossierPage, DrugSheetPage, Resource
from tests import factories
from tests.cms.site.editorial.factories import create_crisis_page, create_prepared_crisis
from tests.cms.site.search.helpers import get_entry, search_titles
from tests.knowledge.drug_factories import create_drug, create_drug_index, create_drug_sheet
from tests.knowledge.factories import create_author, create_published_guideline
from tests.knowledge.test_dossiers import build_section
from tests.public_site import add_event, add_page, create_public_document, publish
from tests.shared_fixtures import shared_fixture


def days(number):
    return factories.today() + timedelta(days=number)


def guideline(site, title, **fields):
    """Publish a guideline validated 30 days ago and due for review tomorrow."""
    return create_published_guideline(
        site, title=title, on=days(-30), review_due=days(1), authors=[create_author(ago=60)], **fields
    )


def make_overdue(lifecycle):
    """Move the review date into the past without sending signals."""
    GuidelineVersion.objects.filter(pk=lifecycle.current_version_id).update(review_due=days(-1))


def test_guideline_is_dated_by_its_validation(site, client, reindex):
    guideline(site, "Cancer du côlon")
    reindex()
    assert get_entry("Cancer du côlon").date == days(-30)
    assert get_entry("Cancer du côlon").notice == ""


def test_withdrawn_guideline_is_labelled_and_ranked_last(site, client, run_on_commit):
    with run_on_commit():
        current = guideline(site, "Cancer du côlon")
        withdrawn = create_published_guideline(site, title="Cancer du côlon")
    assert {row.notice for row in SearchEntry.objects.filter(title="Cancer du côlon")} == {""}
    with run_on_commit():
        withdraw(lifecycle=withdrawn, reason="Contredit par une étude.")
    entries = [result["entry"] for result in client.get("/recherche/?q=colon").context["results"]]
    assert [row.url for row in entries] == [current.page.url, withdrawn.page.url]
    page = client.get("/recherche/?q=colon").text
    assert page.count('<span class="tag tag--madder">Retiré</span>') == 1
    suggestions = client.get("/recherche/suggestions/?q=cancer").json()["suggestions"]
    assert [suggestion["kind"] for suggestion in suggestions] == ["Référentiels", "Référentiels, retiré"]


def test_overdue_guideline_is_labelled_after_reindex(site, client, reindex):
    status = guideline(site, "Cancer du côlon")
    reindex()
    make_overdue(status)
    reindex()
    assert "Révision dépassée</span>" in client.get("/recherche/?q=colon").text


def test_sheet_due_for_review_is_labelled(site, reindex):
    create_drug_sheet(
        create_drug_index(site), create_drug(), title="Démotinib, pour vous", review_due=days(-1)
    )
    reindex()
    assert get_entry("Démotinib, pour vous").notice == "À réviser"


def test_founding_text_is_replaced_once_the_next_version_is_adopted(site, run_on_commit):
    for version, adopted_on in [(1, days(-900)), (2, days(-9)), (3, days(9))]:
        with run_on_commit():
            document = create_public_document(f"Charte {version}", f"charte-{version}.pdf")
            Resource.objects.create(document=document, description="Nos engagements.")
            factories.FoundingTextFactory(version=version, adopted_on=adopted_on, document=document)
    assert search_titles(q="charte")[-1] == "Charte 1"
    replaced, current = get_entry("Charte 1"), get_entry("Charte 2")
    assert (replaced.notice, replaced.text) == ("Version remplacée", "Nos engagements.")
    assert (current.notice, current.date) == ("", days(-9))


def test_event_and_crisis_are_labelled_once_they_are_over(site, reindex, run_on_commit):
    now = timezone.now()
    start = now - timedelta(days=2)
    agenda = add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))
    add_event(agenda, title="Colloque", starts_at=start, ends_at=start)
    add_event(agenda, title="Exposition", starts_at=start, ends_at=now + timedelta(days=2))
    crisis = create_prepared_crisis(create_crisis_page(site), state="on", begun_at=start)
    reindex()
    assert get_entry("Colloque").notice == "Terminé"
    assert get_entry("Exposition").notice == get_entry("Épidémie").notice == ""
    crisis.state = "over"
    crisis.ended_at = now
    with run_on_commit():
        crisis.save()
    assert get_entry("Épidémie").notice == "Terminé"


@shared_fixture
def three(site):
    """Return the pages of a current, an overdue and a withdrawn guideline."""
    current, overdue, withdrawn = (guideline(site, title) for title in ("Le neuf", "Le vieux", "Le retiré"))
    make_overdue(overdue)
    withdraw(lifecycle=withdrawn, reason="Faux")
    return [status.page for status in (current, overdue, withdrawn)]


def get_link_warnings(text):
    """Map the title of each guideline link in a page to the text that follows it."""
    warnings = {}
    for title in AS_THEY_ARE:
        rest = text.split(f"{title}</a>")[1].split("</li>")[0]
        warnings[title] = rest.split(">")[1].split("<")[0] if rest.strip() else ""
    return warnings


AS_THEY_ARE = {"Le neuf": "", "Le vieux": "Révision dépassée", "Le retiré (texte retiré)": "Retiré"}


def test_dossier_flags_obsolete_guidelines(client, site, three):
    page = publish(
        site.home, DossierPage(title="Dossier", slug="dossier", sections=[build_section("Lire", pages=three)])
    )
    assert get_link_warnings(client.get(page.url).text) == AS_THEY_ARE


def test_drug_sheet_flags_obsolete_guidelines(client, site, three):
    drug_sheet: DrugSheetPage = create_drug_sheet(
        create_drug_index(site), create_drug(), guidelines=[("page", page) for page in three]
    )
    assert get_link_warnings(client.get(drug_sheet.url).text) == AS_THEY_ARE
