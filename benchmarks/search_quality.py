"""The share of queries that have an expected page among the first three results, on an existing site.

    DATA_DIR=var/demo DEMO=1 python -m benchmarks.search_quality [--misses] FILE.tsv...

A file has the columns `audience`, `query` and `targets`: paths separated by spaces, of which one is enough. A
query or a target may hold {year}, {last_year} and {next_year}. Only the HTML of the results page is read, so
the same file scores any version of the search. The last line is JSON.
"""

import argparse
import csv
import json
import os
from collections import Counter
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path
from typing import NamedTuple
from urllib.parse import parse_qsl, unquote, urlsplit

import django
from django.test import Client
from lxml import html

FIRST_RESULTS = 3


class Query(NamedTuple):
    audience: str
    text: str
    targets: list[str]


def read_queries(path: Path) -> list[Query]:
    year = datetime.now().astimezone().year
    text = path.read_text("utf-8").format(year=year, last_year=year - 1, next_year=year + 1)
    rows = csv.DictReader(text.splitlines(), delimiter="\t", quoting=csv.QUOTE_NONE)
    return [Query(row["audience"], row["query"], row["targets"].split()) for row in rows]


def find_first_links(text: str) -> list[str]:
    """Return where the titles of the first results lead."""
    response = Client(headers={"host": "localhost"}).get("/recherche/", {"q": text})
    assert response.status_code == 200, (text, response.status_code)
    return html.fromstring(response.content).xpath("//*[@class='result__title']/a/@href")[:FIRST_RESULTS]


def leads_to(link: str, target: str) -> bool:
    """Return whether a link has the target's path and parameters. It may lead to a section of it."""
    found = urlsplit(link)
    expected = urlsplit(target)
    has_parameters = set(parse_qsl(expected.query)) <= set(parse_qsl(found.query))
    return has_parameters and unquote(found.path) == unquote(expected.path)


def score_files(paths: Iterable[Path], *, list_misses: bool = False) -> dict[str, dict[str, float]]:
    """Return, for each file, its number of queries and the percentage found, overall and by audience."""
    scores = {}
    for path in paths:
        asked: Counter[str] = Counter()
        found: Counter[str] = Counter()
        for query in read_queries(path):
            links = find_first_links(query.text)
            asked.update(["all", query.audience])
            if any(leads_to(link, target) for link in links for target in query.targets):
                found.update(["all", query.audience])
            elif list_misses:
                print(f"{query.text}: expected {query.targets[0]}, found {' '.join(links) or 'nothing'}")
        percentages = {name: round(100 * found[name] / count, 1) for name, count in asked.items()}
        scores[path.stem] = {"queries": asked["all"], **percentages}
    return scores


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description="Score the site search on files of queries.")
    parser.add_argument("files", nargs="+", type=Path)
    parser.add_argument("--misses", action="store_true", help="list the queries that miss their target")
    arguments = parser.parse_args()
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "cms.settings.dev")
    django.setup()
    print(json.dumps(score_files(arguments.files, list_misses=arguments.misses)))
