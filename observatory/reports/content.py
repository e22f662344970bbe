"""The JSON content of an edition, formatted for printing. Small patient counts are masked here."""

from __future__ import annotations

from base64 import b64encode
from collections.abc import Iterable, Sequence
from datetime import date
from typing import TYPE_CHECKING

from django.db.models import Count, Q
from django.utils.functional import cached_property
from wagtail.rich_text import expand_db_html

from association.governance.bodies.signatories import get_signatories
from association.governance.models import Seat
from association.organisations.models import Organisation
from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.site.pages.images.image_serving import is_unrestricted_image
from cms.site.pages.tables import MERGED_CELL, table_to_text
from observatory.indicators import rules
from observatory.indicators.curves import get_curve
from observatory.indicators.figures import IndicatorFigure, YearlyFigures
from observatory.indicators.models import Indicator, Topic
from observatory.indicators.rules import Unit, Value
from observatory.indicators.small_counts import MASKED_LABEL, get_suppressed_cells, is_too_small_to_publish
from observatory.indicators.sources import CHAPTER_TABLES
from observatory.indicators.value_fields import format_plain_number, is_mean
from observatory.models import Collection, Edition, Highlight, Lesson, Report, Submission
from observatory.reports import rules as reports_rules
from observatory.reports.rendering import UNKNOWN, describe_like_for_like, get_figures_by_code

if TYPE_CHECKING:
    from wagtail.blocks import StreamValue

    from observatory.reports.models import Chapter


MAX_HEADLINES = 10
PICTURE_SPEC = "max-1300x900|bgcolor-ffffff|format-jpeg|jpegquality-75"
#: The fields of a published figure that are checked for changes, each with the suffix added to its label.
COMPARED_FIELDS = {"value": "", "before": ", année précédente", "change": ", évolution", "target": ", cible"}
#: These chapters need a text. The law requires activities, a self-evaluation, finances and accounts.
TOPICS_REQUIRING_TEXT = (Topic.FOREWORD, Topic.EVALUATION)


def is_small_patient_count(indicator: Indicator, value: Value | None) -> bool:
    """Return whether a value is based on one to four patients. A mean's numerator is not a patient count."""
    if not (indicator.counts_patients and value):
        return False
    numbers = value[1:] if is_mean(indicator) else value
    return any(is_too_small_to_publish(number) for number in numbers if number is not None)


def _subtract(total: Value, part: Value) -> Value:
    return Value(*(None if term is None else term - other for term, other in zip(total, part, strict=True)))


def _is_evolution_hidden(figure: IndicatorFigure) -> bool:
    """Tell whether a compared value, or its difference from the total, would reveal a small patient count."""
    revealed = [figure.reading.value, figure.earlier.value]
    if figure.comparison:
        compared = figure.comparison[:2]
        revealed += [*compared, *map(_subtract, revealed, compared)]
    return any(is_small_patient_count(figure.indicator, value) for value in revealed)


def _are_terms_hidden(indicator: Indicator, value: Value | None) -> bool:
    """Tell whether the terms of a ratio would reveal a few patients, as « 38 sur 40 » does."""
    is_rate = indicator.unit == Unit.PERCENT and value and value.denominator
    return is_small_patient_count(indicator, value) or bool(
        is_rate and is_small_patient_count(indicator, Value(value.denominator - value.numerator))
    )


def serialize_figure(figure: IndicatorFigure) -> dict:
    """Return a figure as an edition stores it, with small patient counts masked."""
    indicator = figure.indicator
    reading = figure.reading
    # A rate on a small base is printed as its terms.
    is_masked, is_previous_masked = (
        _are_terms_hidden(indicator, value)
        if rules.has_small_base(value)
        else is_small_patient_count(indicator, value)
        for value in (reading.value, figure.earlier.value)
    )
    known = figure.number is not None and not is_masked
    hides_evolution = _is_evolution_hidden(figure)
    definition = indicator.get_definition(figure.year)
    move = None if hides_evolution else figure.move
    return {
        "code": indicator.code,
        "label": indicator.label,
        "value": MASKED_LABEL if is_masked else figure.text,
        "number": format_plain_number(rules.round_value(figure.number, indicator.unit)) if known else "",
        "unit": indicator.unit,
        "before": MASKED_LABEL if is_previous_masked else figure.before,
        "move": None if move is None else str(move),
        "change": "" if hides_evolution else figure.change,
        "compared": "" if hides_evolution else figure.compared,
        "like_for_like": [
            *(
                rules.format_indicator_value(value.number(indicator.unit), indicator.unit)
                for value in figure.comparison[:2]
            ),
            figure.comparison.basis,
        ]
        if move is not None and figure.comparison.basis
        else [],
        "totals_comparable": bool(figure.comparison and not figure.comparison.basis),
        "terms": ""
        if _are_terms_hidden(indicator, reading.value)
        else rules.format_terms(reading.value, indicator.unit),
        "base": "" if _are_terms_hidden(indicator, reading.value) else figure.base,
        "limit": reading.coverage.limit,
        "limit_before": figure.earlier.coverage.limit,
        "target": figure.target_text,
        "outcome": "" if is_masked else figure.outcome,
        "provisional": reading.provisional,
        "source": ". ".join(filter(None, (reading.source, reading.coverage.text))),
        "definition": ". ".join(filter(None, (str(definition), definition.details))) if definition else "",
        "version": definition.version if definition else 0,
    }


def serialize_table(
    title: str, headings: list[str], rows: Iterable[Sequence], display: str = "table", note: str = ""
) -> dict:
    """Return a table with its cells as text, and a dash for None. `display`: see CHAPTER_TABLES."""

    def text(cell):
        return rules.format_indicator_value(cell, Unit.COUNT) if isinstance(cell, int) else str(cell)

    cells = [[UNKNOWN if cell is None else text(cell) for cell in row] for row in rows]
    return {"title": title, "headings": headings, "rows": cells, "display": display, "note": note}


def serialize_illustration(block: StreamValue.StreamChild) -> dict | None:
    """Return a table as plain cells, or a copy of a public picture, which outlives the original."""
    value = block.value
    if block.block_type == "table":
        lines = table_to_text(value["cells"], "\t").replace(MERGED_CELL, "").split("\n")
        headings, *rows = (line.split("\t") for line in lines)
        source = value["source"] and f"Source : {value['source']}"
        return serialize_table(
            value["caption"], headings, rows or [[""] * len(headings)], "chapter_table", source
        )
    if not ((image := value["image"]) and is_unrestricted_image(image)):
        return None
    note = " – ".join(filter(None, [value["caption"], str(getattr(image, "credit", ""))]))
    with image.get_rendition(PICTURE_SPEC).open_file() as file:
        return serialize_table("", [], [], "picture", note) | {
            "jpeg": b64encode(file.read()).decode(),
            "alt": image.contextual_alt_text or value["caption"] or image.title,
            "ratio": f"{image.width / image.height:.3f}",
        }


class EditionContent:
    """The content that a year's report or dashboard would have if it were frozen now."""

    def __init__(self, kind: str, year: int) -> None:
        self.kind = kind
        self.year = year
        self.figures = YearlyFigures(year)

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
    def chapters(self) -> list[Chapter]:
        return list(self.report.chapters.select_related("owner", "written_by")) if self.report else []

    @cached_property
    def highlights(self) -> list[Highlight]:
        return list(Highlight.objects.filter(year=self.year))

    def serialize(self, on: date | None = None) -> dict:
        """Return the complete content, as stored in `Edition.content`, dated `on` or else today."""
        parts = (
            [self._serialize_chapter(item) for item in self.chapters]
            if self.report
            else [self._serialize_domain(domain) for domain in Indicator.Domain]
        )
        annexes = self.report.annexes.filter(withdrawn=False) if self.report else ()
        return {
            "title": f"{Edition.Kind(self.kind).label} {self.year}",
            "year": self.year,
            "read_on": french_date(on or today()),
            "basis": self.report.legal_basis if self.report else "",
            "president": next(
                (
                    item.person.formal_name
                    for item in get_signatories().values()
                    if item.office == Seat.Office.PRESIDENT
                ),
                "",
            ),
            "is_report": bool(self.report),
            "headlines": self._get_serialized(
                item for item in self.public if item.indicator.headline and item.number
            )[:MAX_HEADLINES],
            "chapters": [
                item
                for item in parts
                if any(item[name] for name in ("text", "figures", "tables", "highlights"))
            ],
            "annexes": [{"key": item.pk, "title": item.title, "sha256": item.sha256} for item in annexes],
        }

    def render_text(self, text: str) -> str:
        """Return the HTML of a chapter's text, with its figures."""
        return expand_db_html(reports_rules.fill_placeholders(text, self.by_code))

    def _serialize_chapter(self, chapter: Chapter) -> dict:
        topic = chapter.topic
        tables = [table for read in CHAPTER_TABLES.get(topic, ()) for table in read(self.figures.now.year)]
        curves = self._serialize_curves(
            item
            for item in self.public
            if topic == (Topic.EVALUATION if item.target else item.indicator.topic)
        )
        return {
            "key": topic,
            "title": str(chapter),
            "text": self.render_text(chapter.text),
            "figures": self.get_topic_figures(topic),
            "tables": [
                *filter(None, map(serialize_illustration, chapter.illustrations)),
                *(
                    serialize_table(*table)
                    for table in (self._build_evaluation_tables() if topic == Topic.EVALUATION else ())
                    if table[2]
                ),
                *curves,
                *(serialize_table(*table) for table in tables if table[2]),
            ],
            "highlights": [
                {"title": item.title, "on": french_date(item.on, "j F"), "url": item.url}
                for item in self.highlights
                if item.topic == topic
            ],
        }

    def _serialize_curves(self, figures: Iterable[IndicatorFigure]) -> list[dict]:
        """Return at most one table, with the curves of the key figures and of those that have a target."""
        curves = [
            curve
            | {
                "label": curve["label"] + "*" * bool(serialized["limit"]),
                "like_for_like": describe_like_for_like(serialized),
            }
            for item in figures
            if (item.indicator.headline or item.target)
            and (serialized := self.by_code[item.indicator.code])
            and (curve := get_curve(item, serialized["value"], serialized["before"]))["points"][1:]
        ]
        is_solid = all(point["is_comparable"] for curve in curves for point in curve["points"][1:])
        note = (
            ""
            if is_solid
            else "En pointillés : d’une année à l’autre, la période, les structures ou la définition "
            "changent. La pente ne mesure alors pas l’évolution."
        )
        return (
            [serialize_table("D’année en année", [], [], "curves", note) | {"curves": curves}]
            if curves
            else []
        )

    def _build_evaluation_tables(self) -> list[tuple]:
        """Return the year's targets with their results, the missed ones first, and the actions decided."""
        with_target = sorted(
            ((item, self.by_code[item.indicator.code]) for item in self.public if item.target),
            key=lambda pair: pair[1]["outcome"].startswith("atteinte"),
        )
        targets = [
            (
                serialized["label"]
                + (item.target.validations and f"\nCible validée par : {item.target.validations}"),
                serialized["target"],
                reports_rules.mark_partial(serialized) or None,
                reports_rules.mark_partial(serialized, "before") or None,
                serialized["outcome"] or "résultat inconnu",
            )
            for item, serialized in with_target
        ]
        reached = sum(row[-1].startswith("atteinte") for row in targets)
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
            (
                f"Objectifs de {self.year} : {format_count(reached, 'cible atteinte')} sur {len(targets)}"
                + " (bilan provisoire)" * any(row[-1].endswith("provisoire") for row in targets),
                ["Indicateur", "Cible", str(self.year), str(self.year - 1), "Bilan"],
                targets,
                "chapter_table",
            ),
            ("Plan d’actions", ["À propos de", "Action", "Échéance", "Statut"], actions, "chapter_table"),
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
        if (indicator.requested_from, indicator.unit) != (
            Indicator.Respondents.CENTRES,
            Unit.COUNT,
        ) or not indicator.counts_patients:
            return None
        counts = {
            key: int(item.numerator) for key, item in self.figures.now.get_complete_values(indicator).items()
        }
        if not counts or figure.number is None or is_small_patient_count(indicator, figure.reading.value):
            return None
        names = {item.pk: str(item) for item in Organisation.objects.filter(pk__in=counts)}
        if (others := int(figure.number) - sum(counts.values())) < 0:
            return None
        if others:
            counts[None] = others
            names[None] = "Autres structures"
        hidden = get_suppressed_cells(counts)
        rows = [(name, MASKED_LABEL if key in hidden else counts[key]) for key, name in names.items()]
        return serialize_table(f"{indicator}, par 3C", ["3C", str(self.year)], rows)

    def get_chapter_problems(self, chapter: Chapter) -> list[reports_rules.TextProblem]:
        return reports_rules.find_text_problems(chapter.text, self.by_code)

    def get_problems(self) -> list[tuple[Chapter | None, reports_rules.TextProblem]]:
        """Return the problems to fix or accept before freezing, each with its chapter or None."""
        problems = [(item, problem) for item in self.chapters for problem in self.get_chapter_problems(item)]
        problems += [
            (
                item,
                reports_rules.TextProblem(
                    "Le texte proposé n’a pas été relu." if item.text else "Le texte manque."
                ),
            )
            for item in self.chapters
            if item.topic in TOPICS_REQUIRING_TEXT and not (item.text and item.written_at)
        ]
        unread = [
            str(item)
            for item in self.chapters
            if item.topic not in TOPICS_REQUIRING_TEXT and item.text and not item.written_at
        ]
        lacking = {
            f"Textes proposés, encore à relire : {' ; '.join(unread)}.": unread,
            "Aucun chiffre n’est connu pour cette année.": not any(
                item["value"] for item in self.by_code.values()
            ),
            "Le bilan financier manque : il est obligatoire.": self.report
            and not self.report.finances.exists(),
            "Les documents comptables ne sont pas joints : ils sont obligatoires.": self.report
            and not self.report.annexes.filter(withdrawn=False).exists(),
        }
        waiting = Count("submissions", filter=Q(submissions__state=Submission.State.SUBMITTED))
        for collection in Collection.objects.filter(year=self.year).annotate(waiting=waiting):
            lacking |= {
                f"La collecte « {collection} » est encore ouverte.": not collection.closed_on,
                f"Collecte « {collection} » : {format_count(collection.waiting, 'réponse')} à valider. "
                "Seules les réponses validées sont comptées.": collection.waiting,
            }
        problems += [(None, reports_rules.TextProblem(text)) for text, lacks in lacking.items() if lacks]
        if provisional := sum(item["provisional"] for item in self.by_code.values() if item["value"]):
            problems.append(
                (
                    None,
                    reports_rules.TextProblem(
                        f"Chiffres encore provisoires, et signalés comme tels : {provisional}."
                    ),
                )
            )
        return problems


def get_changes_since(edition: Edition, content: EditionContent) -> list[tuple[str, str, str]]:
    """Return (label, frozen text, current text) for each figure or table that changed since an edition."""
    frozen, current = map(_index_figures_and_tables, (edition.content, content.serialize()))
    changes = []
    for key in frozen | current:
        before = frozen.get(key)
        after = current.get(key)
        if before == after:
            continue
        if key[0] == "table":
            changes.append((key[1], "tableau", "tableau modifié"))
            continue
        name = next(
            (name for name in COMPARED_FIELDS if not (before and after) or before[name] != after[name]), None
        )
        if name:
            texts = [(version and version[name]) or UNKNOWN for version in (before, after)]
            changes.append(((before or after)["label"] + COMPARED_FIELDS[name], *texts))
    return changes


def _index_figures_and_tables(content: dict) -> dict[tuple[str, str], dict | list]:
    """Index the figures and tables of an edition's content for comparison.

    The self-evaluation tables are left out, because they repeat figures and track ongoing actions. So are
    the lists of names and the projects, which hold plans, and the illustrations.
    """
    chapters = [item for item in content["chapters"] if item["key"] != Topic.EVALUATION]
    tables = {
        ("table", item["title"]): sorted(item["rows"])
        for chapter in chapters
        for item in chapter["tables"]
        if item["display"] in ("table", "bars", "map")
    }
    return {("figure", code): item for code, item in get_figures_by_code(content).items()} | tables
