"""Texts crafted to make a parser slow, beside ordinary texts of the same length.

    make bench-crafted-input

Each case once held a web process for seconds, because a pattern or a parser took quadratic time. Figures are
medians in milliseconds. worst_ms is that of the slowest crafted text (goal: 2,000 at most), and worst_ratio
is that time over the ordinary text's. No test checks these cases, since only a duration shows them.
"""

import email
from contextlib import suppress
from functools import partial

from association.people.rules.duplicates import compare_name_keys
from benchmarks import measuring
from benchmarks.measuring import SMOKE
from cms.core.cleaners import clean_email, fold_text
from cms.imports.widgets import EuroCellWidget, stem_french_words
from cms.mail.bounce_reports import parse_bounce
from cms.mail.bounces import ShortHeaderPolicy
from cms.ops.logs import redact_personal_data
from cms.privacy.mentions import Mentions
from cms.privacy.subjects import Subject
from cms.security.export_counts import ExportCounter
from cms.site.pages.editing.placeholders import get_placeholder_errors
from cms.site.pages.templatetags.typography import typographic
from knowledge.other_networks import feeds
from knowledge.other_networks.html_cleaning import sanitize_imported_html
from knowledge.other_networks.items import to_plain_line
from observatory.reports.rules import fill_placeholders

RUNS = 1 if SMOKE else 3
#: Characters of a typed text, and of what another site or a mail server may send.
LENGTH, LONG = (600, 1_000) if SMOKE else (60_000, 1_000_000)
ORDINARY = "Le bureau se réunit lundi, à Albi. "
SITE = "https://voisins.invalid/"


def get_cases():
    """Return {name: (function that reads a text, crafted text)}."""

    def read_html(html):
        return (
            sanitize_imported_html(html, SITE),
            to_plain_line(html),
            feeds.discover_feed_url(html.encode(), SITE),
        )

    def read_feed(items):
        return feeds.parse_feed(f"<rss>{items}</rss>".encode(), SITE)

    def read_bounce(message):
        return parse_bounce(email.message_from_bytes(message.encode(), policy=ShortHeaderPolicy()))

    long_name = " ".join(f"x{'ffi' * 64}{number}x" for number in range(80))
    html_pieces = ("<a ", "<!--", '<a b="', "</", "<b>", "<i></i>x", "<u>x</u>y")
    return {
        "log_word": (redact_personal_data, repeat("a")),
        "log_details": (redact_personal_data, repeat("DETAIL: ")),
        "export_cell": (lambda text: ExportCounter().add([text]), repeat("a") + " @"),
        "punctuation": (typographic, repeat("!") + "x"),
        "spaces": (typographic, "a" + repeat(" ") + "x"),
        "unclosed_marks": (get_placeholder_errors, repeat("[à vérifier")),
        "unclosed_figure": (lambda text: fill_placeholders(text, {}), "[[" + repeat(" ")),
        "tags_in_a_name": (
            Mentions(Subject(names=(("Éva", "Durand"),))).redact_value,
            "Éva" + "<a />" * 26 + "x",
        ),
        "piled_accents": (fold_text, "a" + repeat("\u0301\u0316") + "b"),
        "long_names": (lambda name: compare_name_keys(name, name.replace("x", "y")), long_name),
        "amount": (EuroCellWidget(1000).clean, "1" + repeat(" ") + "x"),
        "heading": (stem_french_words, "n" + repeat("e") + "x"),
        "email": (clean_email, repeat("a")),
        "email_links": (clean_email, repeat("mailto:")),
        "bounce": (read_bounce, 'Content-Type: multipart/mixed; a="' + repeat(";", LONG)),
        "nested_feed": (read_feed, "<item>" * (LONG // 10) + "</item>" * (LONG // 10)),
        "long_feed": (read_feed, repeat("<item><title>x</title></item>", LONG)),
        **{f"html {piece}": (read_html, repeat(piece, LONG)) for piece in html_pieces},
    }


def repeat(piece, length=LENGTH):
    return piece * (length // len(piece))


def time_case(read, crafted):
    def read_or_refuse(text):
        with suppress(ValueError):
            read(text)

    texts = {"crafted": crafted, "ordinary": (ORDINARY * len(crafted))[: len(crafted)]}
    times = measuring.medians({name: partial(read_or_refuse, text) for name, text in texts.items()}, RUNS)
    ratio = times["crafted"] / times["ordinary"]
    return {f"{name}_ms": round(value, 2) for name, value in times.items()} | {"ratio": round(ratio, 1)}


def measure():
    cases = {}
    for name, case in get_cases().items():
        measuring.progress(name)
        cases[name] = time_case(*case)
    worst = max(cases.values(), key=lambda case: case["crafted_ms"])
    return {"cases": cases, "worst_ms": worst["crafted_ms"], "worst_ratio": worst["ratio"]}
