"""Tests of page previews and audience labels."""

import pytest
from wagtail.fields import StreamField
from wagtail.models import Page, get_page_models

from association.groups.models import GroupsPage
from association.membership.directory.models import MembersPage
from cms.site.pages import models as pages
from cms.site.pages.models import BasePage
from knowledge import models as knowledge
from newsletter.issues.models import IssuePage, Newsletter
from tests.public_site import add_news, add_page, get_future_datetime, publish

TYPES = sorted(
    (model for model in get_page_models() if issubclass(model, BasePage)), key=lambda m: m.__name__
)
#: Page types that already have their single instance in the test site.
THERE = (pages.HomePage, pages.NewsIndexPage, MembersPage)
#: Fields that must be filled in before a preview can be requested.
ASKED_FOR = {
    pages.EventPage: lambda: {"starts_at": get_future_datetime(), "ends_at": get_future_datetime(hour=17)},
    knowledge.DrugSheetPage: lambda: {"variant": "patients"},
    IssuePage: lambda: {"newsletter": Newsletter.objects.get_or_create(name="Lettre", slug="lettre")[0]},
}
#: Page types without an audience label. The home page is for everyone, and a drug sheet's variant gives its
#: audience.
FOR_NOBODY_IN_PARTICULAR = (pages.HomePage, knowledge.DrugSheetPage)

every_type = pytest.mark.parametrize("model", TYPES, ids=lambda model: model.__name__)


def parent_for(model, site):
    """Return a valid parent for a page of this type, creating one if needed."""
    parent_models = model.clean_parent_page_models()
    if pages.HomePage in parent_models:
        return site.home
    if Page in parent_models:
        return Page.objects.get(depth=1)
    return parent_models[0].objects.first() or add_page(
        site.home, parent_models[0](title="Rubrique", slug="rubrique")
    )


def build_unsaved_page(model, site, **fields):
    """Build an unsaved page, placed in the tree as Wagtail does for a preview."""
    parent = parent_for(model, site)
    page = model(title="En cours d’écriture", slug="en-cours", **ASKED_FOR.get(model, dict)(), **fields)
    page.depth = parent.depth + 1
    last = parent.get_last_child()
    page.path = last._inc_path() if last else page._get_path(parent.path, page.depth, 1)
    page.set_url_path(parent)
    return page


def stored(model, site):
    """Return a saved page of this type, published unless it is a guideline."""
    if model in THERE:
        return model.objects.first()
    parent = parent_for(model, site)
    values = ASKED_FOR.get(model, dict)()
    page = model(title="Avant", slug="en-ligne", **values)
    return add_page(parent, page) if model is knowledge.GuidelinePage else publish(parent, page)


def render_previews(page):
    """Render the page in each of its preview modes."""
    responses = [page.make_preview_request(preview_mode=mode) for mode, _ in page.preview_modes]
    for response in responses:
        assert response.status_code == 200
        if hasattr(response, "render"):
            response.render()
    assert responses
    return [response.text for response in responses]


def heading(text):
    return text.partition("<h1")[2].partition("</h1>")[0]


@every_type
@pytest.mark.slow
def test_unsaved_page_with_empty_blocks_is_previewed_with_its_title_and_audience(site, model):
    """The live preview refreshes as soon as a block is added, while it is still empty."""
    page = build_unsaved_page(model, site, audience="patients")
    streams = [field for field in model._meta.get_fields() if isinstance(field, StreamField)]
    for field in streams:
        blocks = field.stream_block.child_blocks.items()
        setattr(page, field.name, [(name, block.get_default()) for name, block in blocks])
    texts = render_previews(page)
    assert all("<h1" in text for text in texts)
    assert model is pages.HomePage or "En cours d’écriture" in texts[0]
    assert (
        model in FOR_NOBODY_IN_PARTICULAR or "patients et proches" in texts[0].partition("<main")[2].lower()
    )
    assert not Page.objects.filter(slug="en-cours").exists()


@pytest.mark.parametrize(
    "model", [*THERE, pages.StandardPage, knowledge.GuidelinePage], ids=lambda model: model.__name__
)
def test_preview_does_not_change_live_page(client, site, model):
    page = stored(model, site)
    before = heading(client.get(page.url).text) if page.live else ""
    page.title = "Changé et pas encore publié"
    if model is pages.HomePage:
        page.body[0].value["title"] = page.title
    assert any("Changé et pas encore publié" in text for text in render_previews(page))
    if page.live:
        assert heading(client.get(page.url).text) == before


def test_page_for_everyone_shows_no_audience(site):
    [text] = render_previews(build_unsaved_page(pages.StandardPage, site))
    assert "Tout public" not in text.partition("<main")[2]


def test_news_card_shows_audience(client, site):
    add_news(site, 1, audience="patients")
    for path in ("/", site.news.url):
        card = client.get(path).text.partition('<article class="news-item">')[2].partition("</article>")[0]
        assert "Patients et proches" in card, path


def test_groups_and_members_pages_show_audience(client, site):
    groups = add_page(site.home, GroupsPage(title="Groupes", slug="groupes"))
    for page in (groups, site.members):
        page.audience = "professionals"
        page.save_revision().publish()
        assert "Professionnels de santé" in client.get(page.url).text.partition("<main")[2]
