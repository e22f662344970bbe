"""A benchmark of the site search: how often it finds the page, and what it costs on a large site.

    make bench-search        (BENCH_MISSES=1 lists the misses)

On the demonstration, each file of search_queries/ gets the percentage of its queries that have a target among
the first three results (benchmarks/search_quality.py). The goal is 85 on held_out.tsv. Work with the misses
of tuning.tsv only: a query that somebody has tuned for no longer measures anything.

BENCH_DOCUMENTS (1,200) PDF texts of 2 to 100 pages, 12 on average, are then added. Their pages mix the site's
sentences with rare French words. Every query is timed beside a news article, neither of them cached.
`ratio_to_article` is the median search over the median article (goal: 3 at most), and `p90_to_article` the
same for the search that is slower than nine in ten.
"""

import gzip
import os
import random
import re
import statistics
from collections.abc import Collection, Iterator
from pathlib import Path

from django.core.management import call_command
from django.db import connection
from django.test import Client
from wagtail.documents import get_document_model
from wagtail.models import Collection as FileCollection

from benchmarks import measuring, search_quality
from benchmarks.measuring import SMOKE, progress
from cms.site.pages.models import NewsPage
from cms.site.search import french_words, indexing, registry
from cms.site.search.document_source import DOCUMENT_SEARCH_KIND
from cms.site.search.models import DocumentText, SearchEntry
from tests.public_site import add_news, make_site

QUERY_FILES = sorted(Path(__file__).with_name("search_queries").glob("*.tsv"))
DOCUMENTS = measuring.get_size("BENCH_DOCUMENTS", 1200, smoke=5)
RUNS = 1 if SMOKE else 3
#: The number of pages of a document, and how many documents in a hundred have it.
PAGE_COUNTS = {2: 35, 6: 30, 16: 22, 36: 11, 100: 2}
PAGE_LENGTH = 2200
#: A document is about something: it draws on this many of the site's sentences, and on its own rare words.
SENTENCES_PER_DOCUMENT = 150
RARE_WORDS_PER_DOCUMENT = 300
RARE_WORDS = 30_000


def measure() -> dict[str, object]:
    fill_site()
    progress("Scoring the queries")
    scores = search_quality.score_files(QUERY_FILES, list_misses=os.environ.get("BENCH_MISSES") == "1")
    progress(f"Indexing {DOCUMENTS} documents")
    indexing_seconds = round(add_documents(), 1)
    progress("Timing the searches")
    figures = {"database": connection.vendor, "found_percent": scores, "documents": DOCUMENTS}
    return figures | {"indexing_seconds": indexing_seconds} | time_searches()


def fill_site() -> None:
    """Load the demonstration, or a site with one article for the smoke test."""
    if SMOKE:
        add_news(make_site(), 1)
    else:
        progress("Loading the demonstration")
        call_command("load_demo", verbosity=0)
    call_command("rebuild_search", verbosity=0)


def add_documents() -> float:
    """Store documents as if their files had been read, and return the seconds taken to index them."""
    generator = random.Random(0)
    texts = SearchEntry.objects.order_by("source", "record_id").values_list("text", flat=True)
    sentences = list(dict.fromkeys(part for text in texts for part in re.split(r"\n|(?<=\.) ", text) if part))
    lexicon = (
        gzip.decompress(Path(french_words.__file__).with_suffix(".txt.gz").read_bytes()).decode().split()
    )
    rare_words = generator.sample(lexicon, RARE_WORDS)
    model = get_document_model()
    root = FileCollection.get_first_root_node()
    documents = model.objects.bulk_create(
        model(title=generator.choice(sentences)[:60], file=f"documents/{number}.pdf", collection=root)
        for number in range(DOCUMENTS)
    )
    DocumentText.objects.bulk_create(
        DocumentText(document=row, file_name=row.file.name, text=write_text(generator, sentences, rare_words))
        for row in documents
    )

    def get_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
        for text in DocumentText.objects.filter(pk__in=ids).select_related("document"):
            document = text.document
            yield registry.Entry(text.pk, DOCUMENT_SEARCH_KIND, document.title, document.url, file_text=text)

    source = registry.Source("benchmark", model=model, kinds=(DOCUMENT_SEARCH_KIND,), entries=get_entries)
    seconds = measuring.timed(lambda: indexing.refresh_entries(source, [row.pk for row in documents]))
    assert SearchEntry.objects.filter(source=source.name).count() == DOCUMENTS
    measuring.vacuum()
    return seconds


def write_text(generator: random.Random, sentences: list[str], rare_words: list[str]) -> str:
    own_sentences = generator.choices(sentences, k=SENTENCES_PER_DOCUMENT)
    own_words = generator.sample(rare_words, RARE_WORDS_PER_DOCUMENT)
    [page_count] = generator.choices(list(PAGE_COUNTS), list(PAGE_COUNTS.values()))
    pages = []
    for _ in range(page_count):
        page = ""
        while len(page) < PAGE_LENGTH:
            page += f"{generator.choice(own_sentences)} {generator.choice(own_words)} "
        pages.append(page)
    return "\f".join(pages)


def time_searches() -> dict[str, float]:
    """Time each query, then the article, so that the load of the machine affects both equally."""
    client = Client(headers={"host": "localhost"})
    news = NewsPage.objects.live().public().order_by("path")
    read_article = measuring.page(client, (news.exclude(image=None).first() or news[0]).url)
    read_article()
    searches = []
    articles = []
    for path in QUERY_FILES:
        for query in search_quality.read_queries(path):
            search = measuring.page(client, "/recherche/", {"q": query.text})
            times = measuring.medians({"search": search, "article": read_article}, RUNS)
            searches.append(times["search"])
            articles.append(times["article"])
    article = statistics.median(articles)
    return {
        "search_ms": round(statistics.median(searches), 1),
        "article_ms": round(article, 1),
        "ratio_to_article": round(statistics.median(searches) / article, 2),
        "p90_to_article": round(statistics.quantiles(searches, n=10)[-1] / article, 2),
    }
