"""Tests of the page of each cancer site, and of the links to the directories."""

from cms.core.modules import Module
from cms.site.pages.models import StandardPage, Theme
from knowledge.models import CancerIndexPage, CancerPage
from tests.care import factories as care_factories
from tests.care.trials.factories import create_trial
from tests.knowledge import drug_factories
from tests.knowledge import factories as knowledge_factories
from tests.public_site import add_page
from tests.queries import MAX_PUBLIC_PAGE_QUERIES, count_page_queries
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage

URL = "/cancers/cancers-digestifs/"
TEXTS_BY_MODULE = {
    Module.GUIDELINES: ("Texte digestif", "Médicament digestif"),
    Module.DIRECTORIES: (
        "1 établissement autorisé",
        "1 RCP",
        "type=associations&amp;localisation=digestif",
        "Essai digestif",
    ),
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
    care_factories.create_pages(site.home)
    add_page(site.home, CataloguePage(title="Formations", slug="formations"))
    drug_index = drug_factories.create_drug_index(site)
    for code, licence in (("thorax", "ME026"), ("digestif", "ME025")):
        hospital = care_factories.create_facility(f"Hôpital {code}", licence)
        care_factories.create_board(f"RCP {code}", hospital, site=code, phone="0536490003")
        create_trial(f"Essai {code}", organs=[code], facility=hospital)
        care_factories.create_service(
            "Patients", hospital, "associations", sites=care_factories.get_tumour_site_ids(code)
        )
        drug_factories.create_drug_sheet(drug_index, drug_factories.create_drug(f"Médicament {code}", [code]))
        training_factories.create_published_course(f"Formation {code}", themes=(code,))
        lifecycle = knowledge_factories.create_published_guideline(
            site, title=f"Texte {code}", localisation=Theme.objects.get(slug=code)
        )
    return lifecycle.page


def test_default_pages_are_created_at_first_publication_only(index):
    assert CancerPage.objects.live().exclude(tumour_site=None).count() == 11
    CancerPage.objects.all().delete()
    CancerIndexPage.objects.get().save_revision().publish()
    assert not CancerPage.objects.exists()


def test_page_gathers_its_own_cancer_from_the_modules_that_are_on(client, guideline, disable_modules):
    assert " thorax" not in client.get(URL).text
    for off in TEXTS_BY_MODULE:
        disable_modules(off)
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
    care_factories.create_pages(site.home)
    for audience in ("patients", "professionals"):
        page = add_page(site.home, StandardPage(title=audience, slug=audience, audience=audience))
        assert ('href="/aide/"' in client.get(page.url).text) == (audience == "patients")
