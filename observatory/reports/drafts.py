"""Services that fill a draft report: its proposed texts and its highlights."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import transaction

from observatory.models import Chapter, Edition, Highlight, ObservatorySettings, Report
from observatory.reports import rules
from observatory.reports.content import EditionContent
from observatory.reports.proposals import propose_sentences
from observatory.reports.services.reports import open_report

if TYPE_CHECKING:
    from association.people.models import User
    from observatory.indicators.figures import IndicatorFigure


def get_missing_figures(chapter: Chapter, content: EditionContent) -> list[IndicatorFigure]:
    """Return the unknown figures of a chapter, and those that its text or the proposed one quotes."""
    texts = " ".join([chapter.text, *propose_sentences(chapter.topic, content.facts)])
    quoted = rules.find_quoted_codes(texts, content.by_code)
    return [
        figure
        for figure in content.public
        if figure.number is None
        and (figure.indicator.topic == chapter.topic or figure.indicator.code in quoted)
    ]


@transaction.atomic
def draft_report(*, year: int, user: User | None = None) -> Report:
    """Open the report of a year, and propose a text for each chapter that nobody has written.

    The proposed sentences are the lines of a template. One whose figures are unknown or zero is left out.
    """
    report = open_report(year=year, user=user)
    content = EditionContent(Edition.Kind.REPORT, year)
    known = {code: figure for code, figure in content.by_code.items() if figure["number"] not in ("", "0")}
    for chapter in report.chapters.filter(text="", written_at=None):
        lines = propose_sentences(chapter.topic, content.facts)
        kept = " ".join(line for line in lines if not rules.find_text_problems(line, known))
        chapter.text = "".join(f"<p>{part.strip()}</p>" for part in kept.split("<hr>") if part.strip())
        chapter.save(update_fields=["text"])
    return report


@transaction.atomic
def save_highlight(*, highlight: Highlight) -> None:
    """Save a highlight under the year of its date, unless it is new and duplicates an existing one."""
    ObservatorySettings.locked()
    if highlight.pk or not Highlight.objects.filter(title=highlight.title, on=highlight.on).exists():
        highlight.year = highlight.on.year
        highlight.save()
