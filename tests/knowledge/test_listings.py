"""What the pages of guidelines, drug sheets and documents list: nothing draft, restricted or withdrawn."""

from datetime import timedelta

import pytest
from wagtail.models import Page

from cms.site.pages.models import StandardPage, Theme
from knowledge.guidelines import guideline_search
from knowledge.guidelines.directory_links import get_directory_links
from knowledge.guidelines.linked_pages import get_public_linked_pages
from knowledge.guidelines.public import FeedbackView
from knowledge.guidelines.public_page import get_public_attachments
from knowledge.library.library_search import LibrarySearch
from knowledge.models import (
    CancerIndexPage,
    CancerPage,
    DossierPage,
    Drug,
    DrugSheetPage,
    GuidelineLifecycle,
    GuidelinePage,
    Resource,
)
from tests import factories
from tests.care import factories as care_factories
from tests.care.factories import days_from_today
from tests.knowledge import factories as knowledge_factories
from tests.knowledge.drug_factories import create_drug, create_drug_index
from tests.public_site import add_page, create_document, restrict_to_signed_in
from tests.routes import add_hidden_pages, filter_found, make_request
from tests.shared_fixtures import shared_fixture


def guideline(
    site, title="Côlon", localisation="digestif", *, review_due=None, has_version=True, **lifecycle
):
    """Insert a live guideline directly, which is much quicker than through its reviews."""
    page = GuidelinePage(title=title, slug=f"texte-{Page.objects.count()}")
    page.localisation = Theme.objects.get(slug=localisation)
    add_page(knowledge_factories.get_or_create_index(site), page)
    if has_version:
        lifecycle["current_version"] = page.versions.create(
            number=1,
            validated_on=days_from_today(-9),
            review_due=review_due or days_from_today(0),
            published_at=factories.now(),
            content={"pk": page.pk},
        )
    GuidelineLifecycle.objects.filter(page=page).update(state="published", **lifecycle)
    Page.objects.filter(pk=page.pk).update(live=True)
    return page


def add_hidden_guidelines(site):
    """Add an unpublished guideline, a restricted one, and one that is live without a published version."""
    unpublished = guideline(site, "Brouillon")
    restricted = guideline(site, "Réservé")
    Page.objects.filter(pk=unpublished.pk).update(live=False)
    restrict_to_signed_in(restricted)
    return [unpublished, restricted, guideline(site, "Sans version", has_version=False)]


def sheet(index, drug_record, variant="patients", **fields):
    slug = f"fiche-{Page.objects.count()}"
    return add_page(index, DrugSheetPage(title=slug, slug=slug, drug=drug_record, variant=variant, **fields))


@shared_fixture
def index(site):
    return create_drug_index(site)


@shared_fixture
def documents():
    """A public document and a restricted one."""
    return create_document("Public"), create_document("Réservé", reserved=True)


class TestGuidelines:
    def test_index_lists_published_guidelines_and_withdrawn_ones_only_on_request(self, site):
        colon = guideline(site)
        breast = guideline(site, "Sein", "senologie", review_due=days_from_today(-1))
        withdrawn = guideline(site, "Retiré", withdrawn_on=days_from_today(0))
        add_hidden_guidelines(site)
        rows = guideline_search.get_published_guidelines(knowledge_factories.get_or_create_index(site))
        for filters, listed in [
            ({}, {colon, breast}),
            ({"localisation": "digestif"}, {colon}),
            ({"localisation": "inconnue"}, set()),
            ({"etat": "en-vigueur"}, {colon}),
            ({"etat": "a-reviser"}, {breast}),
            ({"etat": "retire"}, {withdrawn}),
            ({"etat": "retire", "localisation": "senologie"}, set()),
        ]:
            assert set(guideline_search.filter_guidelines(rows, filters)) == listed, filters
        facets = guideline_search.build_facets(rows, {"localisation": "digestif"})
        assert {choice.value: choice.count for facet in facets for choice in facet.choices} == {
            "digestif": 1, "senologie": 1, "en-vigueur": 1, "a-reviser": 0, "retire": 1,
        }  # fmt: skip

    def test_feedback_form_exists_only_for_a_public_guideline(self, site):
        public = guideline(site)
        ids = [page.pk for page in (public, *add_hidden_guidelines(site))]
        assert filter_found(FeedbackView().load_object, ids) == {public.pk}

    def test_linked_pages_are_public_and_warn_of_a_withdrawn_or_overdue_guideline(self, site):
        expected = {
            site.missions.pk: None,
            guideline(site).pk: None,
            guideline(site, review_due=days_from_today(-1)).pk: "a-reviser",
            guideline(site, withdrawn_on=days_from_today(0)).pk: "retire",
        }
        hidden = [page.pk for page in add_hidden_pages(site.home, StandardPage)]
        pages = get_public_linked_pages([*expected, *hidden])
        assert {pk: page.warning_status for pk, page in pages.items()} == expected

    def test_restricted_or_deleted_attachment_is_left_out(self, documents):
        deleted = create_document("Parti")
        page = GuidelinePage(
            attachments=[("document", {"document": row, "note": ""}) for row in (*documents, deleted)]
        )
        list(page.attachments.raw_data)
        deleted.delete()
        assert [attachment.document for attachment in get_public_attachments(page)] == [documents[0]]


class TestCancerPages:
    @pytest.fixture
    def cancers(self, site):
        return add_page(site.home, CancerIndexPage(title="Cancers", slug="cancers"))

    def cancer(self, cancers, slug="digestif"):
        return add_page(cancers, CancerPage(title=slug, slug=slug, localisation=Theme.objects.get(slug=slug)))

    def test_index_lists_public_cancer_pages(self, cancers):
        public = self.cancer(cancers)
        add_hidden_pages(cancers, CancerPage)
        assert list(cancers.get_context(make_request())["cancers"]) == [public]

    def test_page_lists_the_public_sheets_and_guidelines_in_force_of_its_cancer(self, site, cancers, index):
        listed_guideline = guideline(site)
        listed_sheet = sheet(index, create_drug(localisations=["digestif"]))
        guideline(site, localisation="thorax")
        guideline(site, withdrawn_on=days_from_today(0))
        add_hidden_guidelines(site)
        sheet(index, create_drug("Autremab", ["thorax"]))
        add_hidden_pages(index, DrugSheetPage, drug=listed_sheet.drug, variant="professionals")
        page = self.cancer(cancers)
        context = page.get_context(make_request())
        assert context["page"] == page
        assert (context["guidelines"], context["sheets"]) == ([listed_guideline], [listed_sheet])
        assert CancerPage().get_related_pages() == []

    def test_guideline_links_to_the_public_directories_and_to_the_page_of_its_cancer(self, site, cancers):
        def get_urls():
            return [link.url for link in get_directory_links(page.localisation_id, make_request())]

        care_factories.create_pages(site.home)
        self.cancer(cancers, "thorax")
        page = self.cancer(cancers)
        assert get_urls() == ["/rcp/trouver/", "/etablissements/", "/cancers/digestif/"]
        for hidden in (page, Page.objects.get(slug="rcp")):
            restrict_to_signed_in(hidden)
        assert get_urls() == ["/etablissements/"]


class TestDrugSheets:
    def test_index_lists_the_public_sheets_that_match_each_filter(self, index):
        oral = create_drug(brand_names="Démocta", cis_codes="60001234", localisations=["urologie"])
        patients = sheet(index, oral)
        professionals = sheet(index, oral, "professionals")
        injected = sheet(index, create_drug("Épreuvine", ["thorax"], route="intravenous"))
        add_hidden_pages(index, DrugSheetPage, drug=injected.drug, variant="professionals")
        add_hidden_pages(index, DrugSheetPage, drug=create_drug("Cachimab", ["digestif"]), variant="patients")
        sheet(index, None)
        assert set(DrugSheetPage.objects.for_listing()) == {patients, professionals, injected}
        searches = ("demotinib", "DÉMO", "democta", "démocta inib", "60001234")
        for query, listed in [
            ({}, [patients, professionals, injected]),
            *(({"q": text}, [patients, professionals]) for text in searches),
            ({"q": "démocta épreuvine"}, []),
            ({"lettre": "E"}, [injected]),
            ({"voie": "oral"}, [patients, professionals]),
            ({"localisation": "thorax"}, [injected]),
            ({"public": "professionals"}, [professionals]),
        ]:
            context = index.get_context(make_request(**query))
            assert [row for _, sheets in context["page_obj"] for row in sheets] == listed, query
            assert context["search"].total_sheet_count == 3
        assert all(list(Drug.objects.matching(text)) == [oral] for text in searches)

    def test_sheet_links_only_to_a_public_sheet_of_its_drug_for_the_other_audience(self, index):
        def get_counterparts():
            """Return the link of the served page, then that of its preview."""
            served = DrugSheetPage.objects.get_by_slug_with_counterpart(patients.slug)
            assert served == patients
            return [served.other_variant, DrugSheetPage.objects.get(pk=patients.pk).other_variant]

        sheet(index, create_drug("Autremab"), "professionals")
        patients = sheet(index, create_drug())
        _, restricted = add_hidden_pages(index, DrugSheetPage, drug=patients.drug, variant="professionals")
        assert get_counterparts() == [None, None]
        restricted.view_restrictions.all().delete()
        assert get_counterparts() == [restricted, restricted]
        assert DrugSheetPage.objects.get_by_slug_with_counterpart("inconnue") is None
        without_drug = sheet(index, None)
        assert DrugSheetPage.objects.get_by_slug_with_counterpart(without_drug.slug) == without_drug

    def test_restricted_pdf_is_hidden_from_the_list_the_preview_and_the_api(self, index, documents):
        for pdf in documents:
            sheet(index, create_drug(pdf.title), pdf=pdf)
        sheets = DrugSheetPage.objects.order_by("pk")
        for_api = list(sheets.all())
        DrugSheetPage.prefetch_for_api(for_api)
        for pages in (sheets.for_listing(), sheets.all(), for_api):
            assert [page.public_pdf for page in pages] == [documents[0], None]

    def test_live_or_scheduled_sheet_takes_the_place_of_its_drug_and_audience(self, index):
        live = sheet(index, create_drug())
        scheduled, draft = (sheet(index, live.drug, live=False) for _ in range(2))
        scheduled.save_revision(approved_go_live_at=factories.now() + timedelta(days=1))
        draft.save_revision()
        sheet(index, live.drug, "professionals")
        sheet(index, create_drug("Autremab"))
        assert set(DrugSheetPage.objects.live_or_scheduled(live.drug, "patients")) == {live, scheduled}


def test_library_lists_its_public_documents_that_match_each_filter(db):
    def resource(title, reserved=False, **fields):
        return Resource.objects.create(document=create_document(title, reserved=reserved), **fields)

    guide = resource("Guide régional", publisher="Réseau", audience="professionals")
    guide.themes.set(Theme.objects.filter(slug="rcp"))
    leaflet = resource(
        "Dépliant douleur", kind="leaflet", publisher="Ligue", co_publishers="Réseau", audience="patients"
    )
    form = resource("Formulaire", kind="form")
    for hidden in (resource("Interne", reserved=True), resource("Retiré", in_library=False)):
        hidden.themes.set(Theme.objects.filter(slug="thorax"))
    create_document("Sans notice")
    for query, listed in [
        ({}, {guide, leaflet, form}),
        ({"nature": "leaflet"}, {leaflet}),
        ({"theme": "rcp"}, {guide}),
        ({"public": "patients"}, {leaflet, form}),
        ({"editeur": "Réseau"}, {guide, leaflet}),
        ({"q": "depliant DOULEUR"}, {leaflet}),
    ]:
        assert set(LibrarySearch(query).matching_ids) == {row.pk for row in listed}, query


def test_dossier_keeps_public_pages_and_documents_and_drops_sections_left_empty(site, documents):
    def section(title, text="", pages=(), documents=()):
        return ("section", {"title": title, "text": text, "pages": list(pages), "documents": list(documents)})

    hidden = add_hidden_pages(site.home, StandardPage)
    deleted = create_document("Parti")
    sections = [
        section("Pages", pages=[*hidden, site.missions]),
        section("Documents", documents=[*documents, deleted]),
        section("Texte", "<p>Lire.</p>"),
        section("Vide", pages=hidden, documents=documents[1:]),
    ]
    page = add_page(site.home, DossierPage(title="Dossier", slug="dossier", sections=sections))
    deleted.delete()
    parts = DossierPage.objects.get(pk=page.pk).parts()
    assert [(part.title, [row.title for row in part.pages + part.documents]) for part in parts] == [
        ("Pages", ["Missions"]),
        ("Documents", ["Public"]),
        ("Texte", []),
    ]
