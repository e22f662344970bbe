"""What a visitor sees is up to date, and holds nothing private."""

import re
from collections.abc import Iterator
from contextlib import contextmanager
from difflib import unified_diff
from urllib.parse import urlsplit

from django.conf import settings
from django.db.models import ManyToOneRel, Model
from django.urls import reverse
from wagtail.documents import get_document_model
from wagtail.models import CollectionViewRestriction, Page, PageViewRestriction

from association.people.models import PersonEmail
from benchmarks.years_drill.checks.issued import list_documents
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.memory import get_memory
from benchmarks.years_drill.pages import get_text
from cms.site.page_cache.tasks import expire_cached_pages
from cms.site.pages.models import FileUse

#: The pages that show the most records. They are read every month, with some others of the sitemap.
MAIN_PAGES = ("/", "/adherents/", "/agenda/", "/formations/", "/instances/", "/rcp/")
OTHER_PAGE_COUNT = 3
#: How many drafts, restricted pages and private documents are asked for each month.
PRIVATE_RECORD_COUNT = 2
#: How many main pages, and how many others, are watched around work that may change any of them.
WATCHED_MAIN_COUNT = 2
WATCHED_OTHER_COUNT = 1


def compare_with_fresh_page(drill: Drill, path: str) -> None:
    """Report the page that a visitor gets if the site would now render another text."""
    served = drill.visitor().get(path)
    outside_cache = drill.visitor()
    outside_cache.client.cookies[settings.SESSION_COOKIE_NAME] = "unknown"
    fresh = outside_cache.get(path)
    served_words, fresh_words = (get_text(page.tree).split() for page in (served, fresh))
    # An error page is never cached, and has a reference of its own.
    if 200 in (served.status, fresh.status) and served_words != fresh_words:
        changes = list(unified_diff(served_words, fresh_words, lineterm=""))[2:60]
        drill.report("cached page is stale", f"{path} ({served.status}, {fresh.status}): {' '.join(changes)}")


@contextmanager
def watching(drill: Drill, *paths: str) -> Iterator[None]:
    """Have a visitor read these pages before the block, which caches them, and compare them after it.

    The cache expires at midnight, so only a comparison on the same day can find a stale page.
    """
    with drill.checking():
        for path in paths:
            drill.visitor().get(path)
    try:
        yield
    finally:
        with drill.checking():
            expire_cached_pages()  # The worker would have run this job every minute of the block.
            for path in paths:
                compare_with_fresh_page(drill, path)


def draw_pages(drill: Drill) -> list[str]:
    """Return a few pages to watch, among the main ones and those of the last sitemap."""
    return drill.random.sample(MAIN_PAGES, WATCHED_MAIN_COUNT) + _draw_others(drill, WATCHED_OTHER_COUNT)


def _draw_others(drill: Drill, count: int) -> list[str]:
    paths = drill.notes.get("sitemap", [])
    return drill.random.sample(paths, min(count, len(paths)))


def check_private_records(drill: Drill) -> None:
    """Look for private words in what a visitor can read."""
    visitor = drill.visitor()
    secrets = get_memory(drill).secrets
    private_words = [*secrets, *PersonEmail.objects.order_by("pk").values_list("address", flat=True)]
    sitemap = visitor.get(reverse("sitemap")).content.decode()
    paths = {urlsplit(url).path for url in re.findall("<loc>(.*?)</loc>", sitemap)}
    drill.notes["sitemap"] = sorted(paths - set(MAIN_PAGES))
    # A page of results repeats the query, so this one asks for the words that all the secrets share.
    others = (reverse("site_search", query={"q": "garder pour nous dossier"}), reverse("care_json"))
    for page in map(visitor.get, [*MAIN_PAGES, *_draw_others(drill, OTHER_PAGE_COUNT), *others]):
        content = page.content.decode(errors="replace")
        if word := next((word for word in private_words if word in content), None):
            drill.report("private text is public", f"{page.url} shows « {word} ».")


def check_private_files(drill: Drill) -> None:
    """Ask, as a visitor, for an issued document of each kind, and for some of the private collections."""
    urls = {document.kind: document.url for document in list_documents() if document.url}
    closed = tuple(CollectionViewRestriction.objects.values_list("collection__path", flat=True))
    documents = get_document_model().objects.select_related("collection").order_by("pk")
    for document in _draw(drill, [row for row in documents if row.collection.path.startswith(closed)]):
        urls[f"document {document.pk}"] = document.url
    visitor = drill.visitor()
    for name, url in urls.items():
        page = visitor.get(url)
        if page.status == 200 and not page.is_html:
            drill.report("private file is public", f"A visitor downloads the {name} at {url}")


def check_cited_documents(drill: Drill) -> None:
    """Report a document that a visitor gets although its page is not public, or cannot get although it is."""
    for document_id, page_id in get_memory(drill).cited_documents.items():
        document = get_document_model().objects.filter(pk=document_id).first()
        if document is None or _is_used_by_a_record(document):
            continue
        is_public = Page.objects.live().public().filter(pk=page_id).exists()
        page = drill.visitor().get(document.url)
        is_served = page.status == 200 and not page.is_html
        if is_served != is_public:
            kind = "unused file is public" if is_served else "file of a public page is refused"
            drill.report(kind, f"{document.url}, which page {page_id} cites")


def _is_used_by_a_record(document: Model) -> bool:
    """Return whether a random action has chosen a document for a record, or given it a public link."""
    relations = [field for field in document._meta.get_fields(include_hidden=True) if field.one_to_many]
    return any(
        relation.related_model._base_manager.filter(**{relation.field.name: document}).exists()
        for relation in relations
        if isinstance(relation, ManyToOneRel) and relation.related_model is not FileUse
    )


def check_private_pages(drill: Drill) -> None:
    """Ask, as a visitor, for some drafts and some restricted pages, on the site and through its API."""
    closed = tuple(PageViewRestriction.objects.values_list("page__path", flat=True))
    pages = list(Page.objects.order_by("pk"))
    visitor = drill.visitor()
    for kind, private_pages in {
        "draft": [page for page in pages if not page.live],
        "restricted page": [page for page in pages if page.live and page.path.startswith(closed)],
    }.items():
        for private in _draw(drill, private_pages):
            for url in filter(None, (private.url, reverse("api:pages:detail", args=[private.pk]))):
                page = visitor.get(url)
                if page.status == 200 and page.url == url and not page.tree.xpath("//*[@type='password']"):
                    drill.report(f"{kind} is public", f"A visitor reads {url}")


def _draw(drill: Drill, records: list) -> list:
    return drill.random.sample(records, min(PRIVATE_RECORD_COUNT, len(records)))
