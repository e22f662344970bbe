"""The JSON content of an edition, formatted for printing. Small patient counts are masked here."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Count, Q
from django.utils.functional import cached_property
from django.utils.text import capfirst
from wagtail.rich_text import expand_db_html

from association.governance.bodies.signatories import get_signatories
from association.governance.models import Seat
from association.organisations.models import Organisation
from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.site.pages.images.image_serving import is_unrestricted_image
from cms.site.pages.tables import MERGED_CELL, table_to_text
from observatory.indicators import rules
from observatory.indicators.curves import get_curve, match_stated_change
from observatory.indicators.figures import IndicatorFigure, YearlyFigures
from observatory.indicators.models import Indicator, Topic
from observatory.indicators.rules import Unit, Value
from observatory.indicators.small_counts import MASKED_LABEL, get_suppressed_cells, is_too_small_to_publish
from observatory.indicators.sources import CHAPTER_TABLES
from observatory.indicators.sources.care_offer import get_trial_warnings
from observatory.indicators.sources.results import ReportTable
from observatory.indicators.value_fields import format_plain_number, is_mean
from observatory.models import Collection, Edition, Highlight, Lesson, ObservatoryPage, Report, Submission
from observatory.reports import rules as reports_rules
from observatory.reports.proposals import ReportFacts, find_unfounded_sentences, remove_sentences
from observatory.reports.rendering import UNKNOWN, build_legend, describe_change, get_figures_by_code

if TYPE_CHECKING:
    from wagtail.blocks import StreamValue

    from observatory.reports.models import Chapter


MAX_HEADLINES = 10
PICTURE_SPEC = "max-1300x900|bgcolor-ffffff|format-jpeg|jpegquality-75"
#: The fields of a published figure that are checked for changes, each with the suffix added to its label.
COMPARED_FIELDS = {"value": "", "before": ", année précédente", "change": ", évolution", "target": ", cible"}
#: These chapters need a text. The law requires activities, a self-evaluation, finances and accounts.
TOPICS_REQUIRING_TEXT = (Topic.FOREWORD, Topic.EVALUATION)
#: Leaving out one of these chapters is allowed, with a warning.
REQUIRED_TOPICS = (Topic.EVALUATION, Topic.FINANCES)
#: The standard titles of these chapters are numbered.
AXES = (Topic.ORGANISATION, Topic.QUALITY, Topic.EXPERTISE, Topic.INFORMATION)


def is_small_patient_count(indicator: Indicator, value: Value | None) -> bool:
    """Return whether a value is based on one to four patients. A mean's numerator is not a patient count."""
    if not (indicator.counts_patients and value):
        return False
    numbers = [value.denominator] if is_mean(indicator) else [value.numerator, value.denominator]
    return any(is_too_small_to_publish(number) for number in numbers if number is not None)


def _subtract(total: Value, part: Value) -> Value:
    denominator = None if total.denominator is None else total.denominator - part.denominator
    return Value(total.numerator - part.numerator, denominator)


def _is_evolution_hidden(figure: IndicatorFigure) -> bool:
    """Tell whether a compared value, or its difference from the total, would reveal a small patient count."""
    now = figure.reading.value
    before = figure.earlier.value
    revealed = [now, before]
    compared = figure.comparison
    if compared and now and before:
        revealed += [compared.now, _subtract(now, compared.now)]
        revealed += [compared.before, _subtract(before, compared.before)]
    return any(is_small_patient_count(figure.indicator, value) for value in revealed)


def _are_terms_hidden(indicator: Indicator, value: Value | None) -> bool:
    """Tell whether the terms of a ratio would reveal a few patients, as « 38 sur 40 » does."""
    if is_small_patient_count(indicator, value):
        return True
    if indicator.unit != Unit.PERCENT or value is None or not value.denominator:
        return False
    return is_small_patient_count(indicator, Value(value.denominator - value.numerator))


def _is_masked(indicator: Indicator, value: Value | None) -> bool:
    # A rate on a small base is printed as its terms.
    if rules.has_small_base(value):
        return _are_terms_hidden(indicator, value)
    return is_small_patient_count(indicator, value)


def _serialize_like_for_like(figure: IndicatorFigure) -> list[str]:
    """Return the two values compared and what they cover, or [] if they are the totals of the years."""
    comparison = figure.comparison
    if comparison is None or not comparison.basis:
        return []
    unit = figure.indicator.unit
    now = rules.format_indicator_value(comparison.now.number(unit), unit)
    before = rules.format_indicator_value(comparison.before.number(unit), unit)
    return [now, before, comparison.basis]


def serialize_figure(figure: IndicatorFigure) -> dict:
    """Return a figure as an edition stores it, with small patient counts masked."""
    indicator = figure.indicator
    reading = figure.reading
    is_masked = _is_masked(indicator, reading.value)
    is_previous_masked = _is_masked(indicator, figure.earlier.value)
    number = ""
    if figure.number is not None and not is_masked:
        number = format_plain_number(rules.round_value(figure.number, indicator.unit))
    hides_terms = _are_terms_hidden(indicator, reading.value)
    hides_evolution = _is_evolution_hidden(figure)
    definition = indicator.get_definition(figure.year)
    move = None if hides_evolution else figure.move
    return {
        "code": indicator.code,
        "label": indicator.label,
        "value": MASKED_LABEL if is_masked else figure.text,
        "number": number,
        "unit": indicator.unit,
        "before": MASKED_LABEL if is_previous_masked else figure.before,
        "move": None if move is None else str(move),
        "change": "" if hides_evolution else figure.change,
        "compared": "" if hides_evolution else figure.compared,
        "like_for_like": [] if move is None else _serialize_like_for_like(figure),
        "totals_comparable": bool(figure.comparison and not figure.comparison.basis),
        "terms": "" if hides_terms else rules.format_terms(reading.value, indicator.unit),
        "base": "" if hides_terms else figure.base,
        "limit": reading.coverage.limit,
        "limit_before": figure.earlier.coverage.limit,
        "target": figure.target_text,
        "outcome": "" if is_masked else figure.outcome,
        "provisional": reading.provisional,
        "source": ". ".join(filter(None, (reading.source, reading.coverage.text))),
        "definition": ". ".join(filter(None, (str(definition), definition.details))) if definition else "",
        "version": definition.version if definition else 0,
    }


def _format_cell(cell: object) -> str:
    if cell is None:
        return UNKNOWN
    return rules.format_indicator_value(cell, Unit.COUNT) if isinstance(cell, int) else str(cell)


def serialize_table(table: ReportTable) -> dict:
    """Return a table with its cells as text, and a dash for None."""
    rows = [list(map(_format_cell, row)) for row in table.rows]
    return {
        "title": table.title,
        "headings": table.headings,
        "rows": rows,
        "display": table.display,
        "note": table.note,
    }


def serialize_illustration(block: StreamValue.StreamChild) -> dict | None:
    """Return a table as plain cells, or a copy of a public picture, which outlives the original."""
    value = block.value
    if block.block_type == "table":
        lines = table_to_text(value["cells"], "\t").replace(MERGED_CELL, "").split("\n")
        headings, *rows = (line.split("\t") for line in lines)
        if not rows:
            rows = [[""] * len(headings)]
        source = value["source"]
        if source:
            source = f"Source : {source}"
        return serialize_table(
            ReportTable(value["caption"], headings, rows, display="chapter_table", note=source)
        )
    image = value["image"]
    if not image or not is_unrestricted_image(image):
        return None
    note = " – ".join(filter(None, [value["caption"], str(getattr(image, "credit", ""))]))
    with image.get_rendition(PICTURE_SPEC).open_file() as file:
        return serialize_table(ReportTable("", [], [], display="picture", note=note)) | {
            "jpeg": b64encode(file.read()).decode(),
            "alt": image.contextual_alt_text or value["caption"] or image.title,
            "ratio": f"{image.width / image.height:.3f}",
        }


def _get_curve_topic(figure: IndicatorFigure) -> str:
    """Return the chapter that draws a figure's curve: the self-evaluation if it has a target."""
    return Topic.EVALUATION if figure.target else figure.indicator.topic


def _get_president_name() -> str:
    for seat in get_signatories().values():
        if seat.office == Seat.Office.PRESIDENT:
            return seat.person.formal_name
    return ""


def _has_content(chapter: dict) -> bool:
    figures = chapter["figures"]
    if chapter.get("omits_unknown"):
        figures = [figure for figure in figures if figure["value"] or figure["before"]]
    return any((chapter["text"], figures, chapter["tables"], chapter["highlights"]))


def _has_body(chapter: dict) -> bool:
    """Tell whether a chapter prints something before the annex."""
    illustrations = [table for table in chapter["tables"] if table["display"] != "table"]
    return any((chapter["text"], illustrations, chapter["highlights"]))


def _drop_axis_numbers(chapters: list[dict]) -> None:
    """Remove « Axe 3 : » from the standard titles, unless the four axes are all printed."""
    printed = {chapter["key"] for chapter in chapters if _has_body(chapter)}
    if printed.issuperset(AXES):
        return
    standard_titles = {axis.label for axis in AXES}
    for chapter in chapters:
        if chapter["title"] in standard_titles:
            _, _, subject = chapter["title"].partition(":")
            chapter["title"] = capfirst(subject.strip())


@dataclass(frozen=True)
class EditionProblem:
    """A problem to fix or accept before freezing. It has no `chapter` if it concerns the whole edition."""

    text: str
    is_blocking: bool = False
    chapter: Chapter | None = None


class EditionContent:
    """The content that a year's report or dashboard would have if it were frozen now."""

    def __init__(self, kind: str, year: int) -> None:
        self.kind = kind
        self.year = year
        self.figures = YearlyFigures(year)
        self._serialized_chapters: dict[int, dict] = {}

    @cached_property
    def public(self) -> list[IndicatorFigure]:
        return [figure for figure in self.figures.all() if figure.indicator.public]

    @cached_property
    def by_code(self) -> dict[str, dict]:
        return {figure.indicator.code: serialize_figure(figure) for figure in self.public}

    def get_topic_figures(self, topic: str) -> list[dict]:
        return self._get_serialized(figure for figure in self.public if figure.indicator.topic == topic)

    def _get_serialized(self, figures: Iterable[IndicatorFigure]) -> list[dict]:
        return [self.by_code[figure.indicator.code] for figure in figures]

    @cached_property
    def report(self) -> Report | None:
        return Report.objects.filter(year=self.year).first() if self.kind == Edition.Kind.REPORT else None

    @cached_property
    def plan(self) -> list[Chapter]:
        """All the chapters of the report, including those that are left out."""
        return list(self.report.chapters.select_related("owner", "written_by")) if self.report else []

    @cached_property
    def facts(self) -> ReportFacts:
        return ReportFacts(self.figures.now.year, self.public)

    def get_text(self, chapter: Chapter) -> str:
        """Return a chapter's text. One that is still the proposal loses the sentences that do not hold."""
        if chapter.written_at:
            return chapter.text
        return remove_sentences(
            chapter.text, find_unfounded_sentences(chapter.topic, chapter.text, self.facts)
        )

    @cached_property
    def chapters(self) -> list[Chapter]:
        return [chapter for chapter in self.plan if chapter.is_included]

    @cached_property
    def highlights(self) -> list[Highlight]:
        return list(Highlight.objects.filter(year=self.year))

    def serialize(self, on: date | None = None) -> dict:
        """Return the complete content, as stored in `Edition.content`, dated `on` or else today."""
        if self.report:
            chapters = [self._get_serialized_chapter(chapter) for chapter in self.chapters]
            _drop_axis_numbers(chapters)
        else:
            chapters = [self._serialize_domain(domain) for domain in Indicator.Domain]
        chapters = [chapter for chapter in chapters if _has_content(chapter)]
        headlines = [figure for figure in self.public if figure.indicator.headline and figure.number]
        headlines = headlines[:MAX_HEADLINES]
        annexes = self.report.annexes.filter(withdrawn=False) if self.report else ()
        content = {
            "title": f"{Edition.Kind(self.kind).label} {self.year}",
            "year": self.year,
            "read_on": french_date(on or today()),
            "basis": self.report.legal_basis if self.report else "",
            "president": _get_president_name(),
            "is_report": bool(self.report),
            "headlines": self._get_serialized(headlines),
            "chapters": chapters,
            "other_figures": self._get_other_figures(chapters, headlines),
            "annexes": [{"key": item.pk, "title": item.title, "sha256": item.sha256} for item in annexes],
        }
        return content | {"legend": build_legend(content)}

    def _get_other_figures(self, chapters: list[dict], headlines: list[IndicatorFigure]) -> list[dict]:
        """Return the figures that are still printed, or exported, although their own chapter is not."""
        topics = {chapter.topic for chapter in self.chapters}
        printed = {figure.indicator.code for figure in headlines}
        printed |= {figure.indicator.code for figure in self.public if figure.indicator.topic in topics}
        for chapter in self.chapters:
            printed |= reports_rules.find_quoted_codes(chapter.text, self.by_code)
        if Topic.EVALUATION in topics:
            printed |= {figure.indicator.code for figure in self.public if figure.target}
        printed -= {figure["code"] for chapter in chapters for figure in chapter["figures"]}
        return [figure for code, figure in self.by_code.items() if code in printed]

    def render_text(self, text: str) -> str:
        """Return the HTML of a chapter's text, with its figures."""
        return expand_db_html(reports_rules.fill_placeholders(text, self.by_code))

    def _get_serialized_chapter(self, chapter: Chapter) -> dict:
        """Return a copy of a chapter's content, which is computed once."""
        if chapter.pk not in self._serialized_chapters:
            self._serialized_chapters[chapter.pk] = self._serialize_chapter(chapter)
        return dict(self._serialized_chapters[chapter.pk])

    def _serialize_chapter(self, chapter: Chapter) -> dict:
        topic = chapter.topic
        tables = list(filter(None, map(serialize_illustration, chapter.illustrations)))
        if topic == Topic.EVALUATION:
            tables += [serialize_table(table) for table in self._build_evaluation_tables() if table.rows]
        tables += self._serialize_curves(
            figure for figure in self.public if _get_curve_topic(figure) == topic
        )
        for get_tables in CHAPTER_TABLES.get(topic, ()):
            tables += [serialize_table(table) for table in get_tables(self.figures.now.year) if table.rows]
        return {
            "key": topic,
            "title": str(chapter),
            "text": self.render_text(self.get_text(chapter)),
            "figures": self.get_topic_figures(topic),
            "omits_unknown": True,
            "tables": tables,
            "highlights": [
                {"title": item.title, "on": french_date(item.on, "j F"), "url": item.url}
                for item in self.highlights
                if item.topic == topic
            ],
        }

    def _serialize_curves(self, figures: Iterable[IndicatorFigure]) -> list[dict]:
        """Return at most one table, with the curves of the key figures and of those that have a target."""
        curves = []
        for figure in figures:
            if not (figure.indicator.headline or figure.target):
                continue
            serialized = self.by_code[figure.indicator.code]
            curve = get_curve(figure, serialized["value"], serialized["before"])
            if serialized["move"] is not None:
                curve = match_stated_change(curve, figure)
            if len(curve["points"]) < 2:
                continue
            if serialized["limit"]:
                curve["label"] += "*"
            curve["caption"] = describe_change(serialized)
            curves.append(curve)
        if not curves:
            return []
        table = ReportTable("D’année en année", [], [], display="curves")
        return [serialize_table(table) | {"curves": curves}]

    def _build_evaluation_tables(self) -> list[ReportTable]:
        """Return the year's targets with their results, the missed ones first, and the actions decided."""
        with_target = sorted(
            ((figure.target, self.by_code[figure.indicator.code]) for figure in self.public if figure.target),
            key=lambda pair: pair[1]["outcome"].startswith("atteinte"),
        )
        targets = []
        for target, serialized in with_target:
            label = serialized["label"]
            if target.validations:
                label += f"\nCible validée par : {target.validations}"
            targets.append(
                (
                    label,
                    serialized["target"],
                    reports_rules.mark_partial(serialized) or None,
                    reports_rules.mark_partial(serialized, "before") or None,
                    serialized["outcome"] or "résultat inconnu",
                )
            )
        outcomes = [serialized["outcome"] for _, serialized in with_target]
        reached = sum(1 for outcome in outcomes if outcome.startswith("atteinte"))
        title = f"Objectifs de {self.year} : {format_count(reached, 'cible atteinte')} sur {len(targets)}"
        if any(outcome.endswith("provisoire") for outcome in outcomes):
            title += " (bilan provisoire)"
        lessons = Lesson.objects.for_self_evaluation(self.year).select_related("indicator", "audit")
        actions = [
            (
                item.indicator or item.audit,
                item.action,
                french_date(item.due_on),
                "fait" if item.done_on else "en cours",
            )
            for item in lessons
        ]
        return [
            ReportTable(
                title,
                ["Indicateur", "Cible", str(self.year), str(self.year - 1), "Bilan"],
                targets,
                display="chapter_table",
            ),
            ReportTable(
                "Plan d’actions",
                ["À propos de", "Action", "Échéance", "Statut"],
                actions,
                display="chapter_table",
            ),
        ]

    def _serialize_domain(self, domain: Indicator.Domain) -> dict:
        """Return the dashboard's chapter on an evaluation domain."""
        figures = [figure for figure in self.public if figure.indicator.domain == domain]
        return {
            "key": domain.value,
            "title": domain.label,
            "text": "",
            "figures": self._get_serialized(figures),
            "tables": [
                *self._serialize_curves(figures),
                *filter(None, map(self._build_centre_table, figures)),
            ],
            "highlights": [],
        }

    def _build_centre_table(self, figure: IndicatorFigure) -> dict | None:
        """List the 3Cs whose count is complete, then the remainder of the total."""
        indicator = figure.indicator
        is_patient_count = indicator.unit == Unit.COUNT and indicator.counts_patients
        if indicator.requested_from != Indicator.Respondents.CENTRES or not is_patient_count:
            return None
        counts: dict[int | None, int] = {
            key: int(item.numerator) for key, item in self.figures.now.get_complete_values(indicator).items()
        }
        if not counts or figure.number is None or is_small_patient_count(indicator, figure.reading.value):
            return None
        names = {item.pk: str(item) for item in Organisation.objects.filter(pk__in=counts)}
        others = int(figure.number) - sum(counts.values())
        if others < 0:
            return None
        if others:
            counts[None] = others
            names[None] = "Autres structures"
        hidden = get_suppressed_cells(counts)
        rows = [(name, MASKED_LABEL if key in hidden else counts[key]) for key, name in names.items()]
        return serialize_table(ReportTable(f"{indicator}, par 3C", ["3C", str(self.year)], rows))

    def get_chapter_problems(self, chapter: Chapter) -> list[reports_rules.TextProblem]:
        problems = reports_rules.find_text_problems(chapter.text, self.by_code)
        if chapter.written_at:
            problems += [
                reports_rules.TextProblem(f"Rien dans ce rapport ne confirme la phrase « {sentence} »")
                for sentence in find_unfounded_sentences(chapter.topic, chapter.text, self.facts)
            ]
        return problems

    def get_problems(self) -> list[EditionProblem]:
        """Return the problems to fix or accept before freezing, those of the chapters first."""
        problems = []
        for chapter in self.chapters:
            for problem in self.get_chapter_problems(chapter):
                problems.append(EditionProblem(problem.text, problem.is_blocking, chapter))
        for chapter in self.chapters:
            if chapter.topic in TOPICS_REQUIRING_TEXT and not (chapter.text and chapter.written_at):
                text = "Le texte proposé n’a pas été relu." if chapter.text else "Le texte manque."
                problems.append(EditionProblem(text, chapter=chapter))
            if chapter.topic not in Topic.values and not (chapter.text or chapter.illustrations):
                problems.append(EditionProblem("Le texte manque.", chapter=chapter))
        for chapter in self.plan:
            if chapter.topic in REQUIRED_TOPICS and not chapter.is_included:
                problems.append(EditionProblem(f"Le chapitre « {chapter} » est retiré : il est obligatoire."))
        warnings = [*self._get_chapter_warnings(), *self._get_general_warnings()]
        return problems + [EditionProblem(text) for text in warnings]

    def _is_dropped_silently(self, chapter: Chapter) -> bool:
        """Tell whether a chapter prints nothing before the annex, and has no problem of its own to say so."""
        if chapter.text or chapter.topic in TOPICS_REQUIRING_TEXT or chapter.topic not in Topic.values:
            return False
        return not _has_body(self._get_serialized_chapter(chapter))

    def _get_chapter_warnings(self) -> Iterator[str]:
        unread = [
            str(item)
            for item in self.chapters
            if item.topic not in TOPICS_REQUIRING_TEXT and item.text and not item.written_at
        ]
        if unread:
            yield f"Textes proposés, encore à relire : {' ; '.join(unread)}."
        if unprinted := [str(item) for item in self.chapters if self._is_dropped_silently(item)]:
            yield f"Chapitres sans texte, qui ne seront pas imprimés : {' ; '.join(unprinted)}."
        if any(item.topic == Topic.TRIALS for item in self.chapters):
            yield from get_trial_warnings(self.figures.now.year)

    def _get_general_warnings(self) -> Iterator[str]:
        known = [figure for figure in self.by_code.values() if figure["value"]]
        if not known:
            yield "Aucun chiffre n’est connu pour cette année."
        if self.report and not self.report.finances.exists():
            yield "Le bilan financier manque : il est obligatoire."
        if self.report and not self.report.annexes.filter(withdrawn=False).exists():
            yield "Les documents comptables ne sont pas joints : ils sont obligatoires."
        elif self.report and not ObservatoryPage.address():
            yield f"Le PDF renvoie au site pour les documents joints. {ObservatoryPage.OFFLINE}"
        waiting = Count("submissions", filter=Q(submissions__state=Submission.State.SUBMITTED))
        for collection in Collection.objects.filter(year=self.year).annotate(waiting=waiting):
            if not collection.closed_on:
                yield f"La collecte « {collection} » est encore ouverte."
            if collection.waiting:
                yield (
                    f"Collecte « {collection} » : {format_count(collection.waiting, 'réponse')} à valider. "
                    "Seules les réponses validées sont comptées."
                )
        provisional = [figure for figure in known if figure["provisional"]]
        if provisional:
            yield f"Chiffres encore provisoires, et signalés comme tels : {len(provisional)}."


def get_changes_since(edition: Edition, content: EditionContent) -> list[tuple[str, str, str]]:
    """Return a table row (label, frozen text, current text) for each figure or table that has changed."""
    current = content.serialize()
    frozen_figures = get_figures_by_code(edition.content)
    current_figures = get_figures_by_code(current)
    frozen_tables = _get_rows_by_title(edition.content)
    current_tables = _get_rows_by_title(current)
    changes = []
    for code, before in frozen_figures.items():
        if code not in current_figures:
            changes.append((before["label"], before["value"] or UNKNOWN, UNKNOWN))
        elif change := _find_first_change(before, current_figures[code]):
            changes.append(change)
    for title, rows in frozen_tables.items():
        if rows != current_tables.get(title):
            changes.append((title, "tableau", "tableau modifié"))
    for code, after in current_figures.items():
        if code not in frozen_figures:
            changes.append((after["label"], UNKNOWN, after["value"] or UNKNOWN))
    changes += [
        (title, "tableau", "tableau modifié") for title in current_tables if title not in frozen_tables
    ]
    return changes


def _find_first_change(before: dict, after: dict) -> tuple[str, str, str] | None:
    for name, suffix in COMPARED_FIELDS.items():
        if before[name] != after[name]:
            return before["label"] + suffix, before[name] or UNKNOWN, after[name] or UNKNOWN
    return None


def _get_rows_by_title(content: dict) -> dict[str, list]:
    """Return the sorted rows of the tables of an edition's content, for comparison.

    The self-evaluation tables are left out, because they repeat figures and track ongoing actions. So are
    the lists of names and the projects, which hold plans, and the illustrations.
    """
    chapters = [item for item in content["chapters"] if item["key"] != Topic.EVALUATION]
    return {
        table["title"]: sorted(table["rows"])
        for chapter in chapters
        for table in chapter["tables"]
        if table["display"] in ("table", "bars", "map")
    }
