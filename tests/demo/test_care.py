"""Tests of the demo's care pages and long news items."""

from wagtail.models import Page

from care.models import HelpPage
from cms.site.pages.blocks import BODY_BLOCKS
from cms.site.pages.models import HomePage, LandingPage, NewsPage
from tests.demo.test_demo import FICTION, DemoTestCase


class TestCare(DemoTestCase):
    def pages(self):
        sections = Page.objects.filter(slug__in=("patients-et-proches", "parcours-de-soins"))
        descendants = [page for section in sections for page in section.get_descendants(inclusive=True)]
        return [page.specific for page in descendants]

    def test_home_page_entry_points_lead_to_distinct_sections(self):
        audiences = HomePage.objects.get().body.first_block_by_name("audiences").value["audiences"]
        sections = [audience["links"][0]["page"] for audience in audiences]
        assert [page.slug for page in sections] == ["patients-et-proches", "parcours-de-soins"]
        assert all(page.get_children().count() >= 4 for page in sections)

    def test_every_care_page_has_medical_disclaimer(self):
        pages = self.pages()
        assert len(pages) == 13
        for page in pages:
            text = str(getattr(page, "body", "")) + str(getattr(page, "sections", ""))
            assert "ne pas utiliser pour soigner" in text, page

    def test_every_block_of_the_site_is_used_somewhere(self):
        used = {block.block_type for page in Page.objects.specific() for block in getattr(page, "body", ())}
        assert used >= {name for name, _ in BODY_BLOCKS} - {"form"}

    def test_four_news_items_are_long_form(self):
        lengths = [len({block.block_type for block in page.body}) for page in NewsPage.objects.live()]
        assert sum(number >= 4 for number in lengths) >= 4

    def test_every_block_is_valid(self):
        for page in [*self.pages(), *NewsPage.objects.all(), *LandingPage.objects.all()]:
            body = getattr(page, "body", None)
            if body is not None:
                body.stream_block.clean(body)

    def test_related_pages_are_live(self):
        for page in self.pages():
            for block in getattr(page, "body", ()):
                if block.block_type == "related":
                    assert all(related_page.live for related_page in block.value["pages"]), page

    def test_phone_numbers_are_fictitious(self):
        places = [
            place
            for page in [*self.pages(), HelpPage.objects.get()]
            for block in getattr(page, "body", ())
            if block.block_type == "places"
            for place in block.value["places"]
        ]
        assert len(places) >= 4
        assert all(FICTION.fullmatch(place["phone"]) for place in places)
