"""Tests of the page of each cancer site, and of the links to the directories."""

from cms.core.modules import Module
from cms.site.pages.models import StandardPage, Theme
from knowledge.models import CancerIndexPage, CancerPage
from tests.care import making as caring
from tests.knowledge import making, sheets
from tests.public_site import add
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries
from tests.shared_fixtures import shared_fixture
from tests.training import making as teaching
from training.catalogue.models import CataloguePage

URL = "/cancers/cancers-digestifs/"
TEXTS_BY_MODULE = {
    Module.GUIDELINES: ("Texte digestif", "Médicament digestif"),
    Module.DIRECTORIES: ("1 établissement autorisé", "1 RCP", "type=essais&amp;localisation=digestif"),
    Module.TRAINING: ("Formation digestif",),
}


@shared_fixture
def index(site):
    page = site.home.add_child(instance=CancerIndexPage(title="Par cancer", slug="cancers", live=False))
    page.save_revision().publish()
    return CancerIndexPage.objects.get()


@shared_fixture
def guideline(site, index):
    """Fill every part of the site for two cancers, and return the digestive guideline."""
    caring.pages(site.home)
    add(site.home, CataloguePage(title="Formations", slug="formations"))
    drug_index = sheets.drug_index(site)
    for code, licence in (("thorax", "ME026"), ("digestif", "ME025")):
        hospital = caring.facility(f"Hôpital {code}", licence)
        caring.board(f"RCP {code}", hospital, site=code, phone="0536490003")
        caring.service("Essai", hospital, "essais", sites=caring.sites(code), trial_number=code)
        sheets.sheet(drug_index, sheets.drug(f"Médicament {code}", [code]))
        teaching.published_course(f"Formation {code}", themes=(code,))
        lifecycle = making.published(site, title=f"Texte {code}", localisation=Theme.objects.get(slug=code))
    return lifecycle.page


def test_default_pages_are_created_at_first_publication_only(index):
    assert CancerPage.objects.live().exclude(tumour_site=None).count() == 11
    CancerPage.objects.all().delete()
    CancerIndexPage.objects.get().save_revision().publish()
    assert not CancerPage.objects.exists()


def test_page_gathers_its_own_cancer_from_the_modules_that_are_on(client, guideline, switch_off):
    assert " thorax" not in client.get(URL).text
    for off in TEXTS_BY_MODULE:
        switch_off(off)
        html = client.get(URL).text
        for module, texts in TEXTS_BY_MODULE.items():
            assert [text in html for text in texts] == [module != off] * len(texts), (off, module)


def test_page_links_to_the_national_guides_unless_its_text_does(client, index):
    guide = "https://www.cancer.fr/personnes-malades/les-cancers/pancreas"
    assert guide in client.get(URL).text
    page = CancerPage.objects.get(localisation__slug="digestif")
    page.body = [("paragraph", '<p><a href="https://www.cancer.fr/autre">Un guide</a></p>')]
    page.save_revision().publish()
    assert guide not in client.get(URL).text


def test_full_page_meets_query_budget(client, guideline):
    assert count_page_queries(client, URL) <= MAX_PUBLIC_PAGE_QUERIES


def test_guideline_gives_version_summary_and_directories_before_its_text(client, guideline):
    top = client.get(guideline.url).text.split("guideline__main")[0]
    finder = "/rcp/trouver/?localisation=digestif"
    for text in ("Validée le", "en-une-page/", finder, "/etablissements/?organe=digestif", URL):
        assert text in top
    assert "appeler RCP digestif, Hôpital digestif" in client.get(finder).text


def test_only_pages_for_patients_link_to_the_directories(client, site):
    caring.pages(site.home)
    for audience in ("patients", "professionals"):
        page = add(site.home, StandardPage(title=audience, slug=audience, audience=audience))
        assert ('href="/aide/"' in client.get(page.url).text) == (audience == "patients")
