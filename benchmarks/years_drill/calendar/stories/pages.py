"""A draft that is shown to an outsider, and whose document is public only while the page is."""

import re
from datetime import timedelta

from django.conf import settings
from wagtail.documents import get_document_model
from wagtail.models import Collection, Page

from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.steps import choose, expect, plan_step, press
from benchmarks.years_drill.checks.public_pages import check_cited_documents, watching
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.filling import write_rich_text
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import contains, url
from cms.backoffice.roles import Role


def _get_editor(drill: Drill) -> Browser:
    return drill.as_role(Role.EDITOR_IN_CHIEF)


def draft_news_with_document(drill: Drill) -> Page:
    """Save a piece of news whose text gives the address of a new document, and return it."""
    editor = _get_editor(drill)
    title = drill.values.title()
    values = {"title": title, "file": drill.values.pdf(), "collection": Collection.get_first_root_node()}
    drill.as_role(Role.NETWORK_ADMINISTRATOR).submit(url("wagtaildocs:add"), values)
    document = get_document_model().objects.get(title=title)
    text = write_rich_text(f"Tout est dans {settings.SITE_URL}{document.url}")
    block = {"deleted": "", "order": 0, "type": "paragraph", "id": "", "value": text}
    body = {"body-count": 1} | {f"body-0-{name}": value for name, value in block.items()}
    slug = drill.values.code()
    path = url("wagtailadmin_pages:add", "pages", "newspage", Page.objects.get(slug="actualites"))
    editor.submit(path, {"title": title, "slug": slug} | body, button="Enregistrer le brouillon")
    page = Page.objects.get(slug=slug)
    get_memory(drill).cited_documents[document.pk] = page.pk
    return page


def share_draft(drill: Drill) -> None:
    """Show a draft through its private link, end that link, and publish the page for a few weeks."""
    page = draft_news_with_document(drill)
    editor = _get_editor(drill)
    screen = editor.get(url("share_draft", page))
    link = choose(drill, screen.main.xpath(".//input[@readonly]/@value"), "private link")
    reader = drill.visitor()
    draft = reader.get(link)
    expect(drill, contains(draft.text, page.title), "shared draft does not open", link)
    for _, path in draft.links:
        if re.match(r"/documents/\d", path):
            expect(drill, reader.get(path).status == 200, "file of a shared draft is refused", path)
    check_cited_documents(drill)
    press(editor, screen.url, {})
    expect(drill, not contains(reader.get(link).text, page.title), "ended link opens a draft", link)
    with watching(drill, "/", "/actualites/"):
        editor.submit(url("wagtailadmin_pages:edit", page), button="Publier")
    check_cited_documents(drill)
    plan_step(drill, drill.today + timedelta(days=drill.random.randint(20, 60)), unpublish_news, page)


def unpublish_news(drill: Drill, page: Page) -> None:
    with watching(drill, "/", "/actualites/"):
        _get_editor(drill).submit(url("wagtailadmin_pages:unpublish", page))
    check_cited_documents(drill)
