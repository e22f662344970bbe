"""Tests of the page of each cancer site, and of the links to the directories."""

from cms.site.pages.models import Theme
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
