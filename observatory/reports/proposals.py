"""The sentences proposed for the chapters of a report, and the facts that some of them assert."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cached_property

from django.template.loader import render_to_string

from care.models import HelpPage
from care.page_urls import get_public_page_url
from observatory.indicators.figures import IndicatorFigure
from observatory.indicators.models import Indicator
from observatory.indicators.sources.network_output import get_funder_tables, get_income, get_spending
from observatory.indicators.sources.year import ReportingYear


@dataclass
class ReportFacts:
    """What a proposed sentence needs besides its own figures. `figures` are those that are published."""

    year: ReportingYear
    figures: Sequence[IndicatorFigure]

    def _has_figure(self, *codes: str) -> bool:
        return any(figure.number for figure in self.figures if figure.indicator.code in codes)

    @cached_property
    def uses_dcc(self) -> bool:
        return self._has_figure("dcc.etablissements", "dcc.comptes", "rcp.informatisees")

    @cached_property
    def has_directories(self) -> bool:
        return self._has_figure("rcp.nombre", "annuaires.services")

    @cached_property
    def shows_trials(self) -> bool:
        return self._has_figure("essais.ouverts") and bool(get_public_page_url(HelpPage))

    @cached_property
    def measures_every_domain(self) -> bool:
        return all(
            any(figure.number for figure in self.figures if figure.indicator.domain == domain)
            for domain in Indicator.Domain.values
        )

    @cached_property
    def has_targets(self) -> bool:
        return any(figure.target for figure in self.figures)

    @cached_property
    def names_funders(self) -> bool:
        return any(table.rows for table in get_funder_tables(self.year))

    @cached_property
    def has_accounts(self) -> bool:
        """Whether the annex prints amounts. A new report has last year's headings, without any."""
        return get_income(self.year) is not None or get_spending(self.year) is not None


def _render_lines(topic: str, year: int, facts: object) -> list[str]:
    context = {"topic": topic, "year": year, "facts": facts}
    text = render_to_string("observatory/reports/proposed_chapter.html", context)
    return [line.strip() for line in text.splitlines() if line.strip()]


def propose_sentences(topic: str, facts: ReportFacts) -> list[str]:
    """Return the sentences of a chapter, whether or not their figures are known, and its "<hr>" breaks."""
    return _render_lines(topic, facts.year.number, facts)


def find_unfounded_sentences(topic: str, text: str, facts: ReportFacts) -> list[str]:
    """Return the proposed sentences of a text whose fact does not hold, or no longer does."""
    if not text:
        return []
    possible = _render_lines(topic, facts.year.number, defaultdict(lambda: True))
    unconditional = _render_lines(topic, facts.year.number, defaultdict(bool))
    claims = [sentence for sentence in possible if sentence in text and sentence not in unconditional]
    founded = propose_sentences(topic, facts) if claims else []
    return [sentence for sentence in claims if sentence not in founded]


def remove_sentences(text: str, sentences: Sequence[str]) -> str:
    for sentence in sentences:
        text = text.replace(f" {sentence}", "").replace(f"<p>{sentence}</p>", "").replace(sentence, "")
    return text
