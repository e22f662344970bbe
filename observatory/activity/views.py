"""The back-office screen of tumour board activity: two periods compared, and the recent fortnights."""

from collections import defaultdict
from datetime import date, timedelta
from itertools import chain
from types import SimpleNamespace
from typing import Any

from django import forms
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html, format_html_join
from django.utils.text import capfirst

from association.organisations.models import Organisation
from cms.backoffice import reports
from cms.backoffice.display import link
from cms.backoffice.fields import DateField
from cms.backoffice.views.inspection import CollapsedTableSection, TableSection
from cms.core import shared_cache
from cms.core.dated import today
from cms.core.french import format_thousands
from observatory.activity import rules, services
from observatory.activity.comparison import (
    MEASURES,
    PERIOD_HEADINGS,
    Measure,
    PeriodActivity,
    PeriodComparison,
    format_value,
)
from observatory.activity.history import BoardState, load_monitored_histories
from observatory.activity.series import (
    OTHER_GROUPS,
    REGION_SCOPE_KEY,
    SCOPE_KINDS,
    BoardScope,
    FortnightlySeries,
    build_scopes,
    get_latest_submitted_fortnight,
    list_submitter_names,
)
from observatory.indicators.sources.boards import DECLARED_GAP_LABEL, get_declared_gaps
from observatory.indicators.sources.year import ReportingYear
from observatory.models import Alert, Bulletin, ExcludedPeriod, Extract, ObservatoryPage, ObservatorySettings

#: Maps each exported field of a meeting to its heading.
COUNT_HEADINGS = {
    "meetings": "Séances",
    "cases": "Dossiers",
    "first_presentations": "Premières présentations",
    "new_patients": "Nouveaux patients",
    "recorded": "Dossiers enregistrés",
    "discussed": "Dossiers discutés",
    "physicians": "Médecins présents",
    "quorums": "Séances avec quorum",
}
DATE_INPUT = forms.DateInput({"type": "date"}, format="%Y-%m-%d")


class ComparisonForm(forms.Form):
    """The query string of the comparison. The reference defaults to the same weekdays a year earlier."""

    du = DateField(label="Du", widget=DATE_INPUT)
    au = DateField(label="Au", widget=DATE_INPUT)
    reference_du = DateField(label="Du", widget=DATE_INPUT, required=False)
    reference_au = DateField(label="Au", widget=DATE_INPUT, required=False)
    perimetre = forms.ChoiceField(label="Périmètre")
    mesure = forms.ChoiceField(choices=[(key, measure.label) for key, measure in MEASURES.items()])

    def clean(self):
        if self.errors:
            return
        data = self.cleaned_data
        data["reference_du"] = data["reference_du"] or data["du"] - timedelta(weeks=52)
        data["reference_au"] = data["reference_au"] or data["reference_du"] + (data["au"] - data["du"])
        if data["au"] < data["du"] or data["reference_au"] < data["reference_du"]:
            raise forms.ValidationError("La date de fin doit être postérieure à la date de début.")


def get_comparison_url(scope_key: str, first: int, last: int) -> str:
    """Return the URL that compares a scope's fortnights, from `first` to `last`, with a year earlier."""
    query = {"du": rules.first_day(first), "au": rules.last_day(last), "perimetre": scope_key}
    return reverse("observatory_activity", query=query)


def build_recent_section(last: int) -> TableSection:
    """Build the table of the fortnights up to `last`, with the 3Cs and cancer sites that are falling."""
    series = FortnightlySeries(last)
    region, *parts = series.scopes.values()
    rows = []
    for rank, assessment in enumerate(series.get_assessments(region)):
        number = last - rank
        comparison = assessment.comparison
        level = assessment.level
        falling = [
            (get_comparison_url(part.key, number - 5, number), part.label)
            for part in parts
            if series.get_assessments(part)[rank].level in (rules.AlertLevel.WATCH, rules.AlertLevel.ALERT)
        ]
        listed = series.count_listed(number, comparison.boards)
        is_settled = number <= series.settled_until
        evolution = rules.describe_evolution(comparison) if is_settled else None
        submitted = "–"
        if comparison.boards:
            submitted = rules.describe_total(comparison.total, "dossiers", len(comparison.boards), listed)
        rows.append(
            [
                link(
                    capfirst(rules.format_fortnight(number)), get_comparison_url(region.key, number, number)
                ),
                format_html('<span class="level level--{}">{}</span>', level.value, level.label),
                submitted,
                str(evolution or "–"),
                format_thousands(round(assessment.gap.expected)) if is_settled and assessment.gap else "–",
                format_html_join(", ", '<a href="{}">{}</a>', falling),
            ]
        )
    headings = ["Quinzaine", "État de l’activité", "Transmis", "Sur un an", "Attendu", "En baisse"]
    return TableSection("Les dernières quinzaines de la région", headings, rows)


def get_monitoring_context(day: date) -> dict:
    """Return the open alerts, the late submissions, the last bulletin and the fortnights up to a day."""
    last = get_latest_submitted_fortnight(
        min(rules.get_fortnight(day), rules.get_last_ended_fortnight(today()))
    )
    due = services.get_due_fortnight()
    bulletin = Bulletin.objects.first()
    delay = ObservatorySettings.current().publishing_days
    moved = None
    next_on = None
    is_outdated = True
    if bulletin:
        moved = services.describe_change_since(bulletin)
        next_on = rules.last_day(bulletin.fortnight + 1) + timedelta(delay)
        has_later_counts = last is not None and bulletin.fortnight < last
        is_outdated = bool(moved) or has_later_counts
    return {
        "recent": None if last is None else build_recent_section(last),
        "has_counts": Extract.objects.filter(withdrawn_on=None).exists(),
        "alerts": Alert.objects.filter(cause=""),
        "late": list_submitter_names(services.get_late_boards(due)),
        "due": rules.format_fortnight(due),
        "bulletin": bulletin,
        "moved": moved,
        "can_publish": last is not None and is_outdated,
        "publishing_days": delay,
        "next_on": next_on,
        "offline": ObservatoryPage.OFFLINE,
        "site": ObservatoryPage.address(),
    }


def compute_total(measure: Measure, rows: list[Any]) -> float | None:
    """Compute a measure over the rows of `ActivityView.list_rows()`. A declared gap has no part in a mean."""
    return measure.compute([row for row in rows if row.board or not measure.is_mean])


class ActivityView(reports.ReportView):
    """Two periods compared on every measure, then one measure as a chart and by part of the region."""

    model = Extract
    page_title = "Activité des RCP"
    header_icon = "crosshairs"
    url_name = "observatory_activity"
    template_name = "observatory/activity/backoffice/activity.html"

    def get(self, request, *args, **kwargs):
        self.histories = shared_cache.cached("observatory.board_histories", load_monitored_histories)
        self.scopes = build_scopes(self.histories.values(), SCOPE_KINDS, [today()])
        self.settled = rules.get_last_ended_fortnight(
            today(), ObservatorySettings.current().settling_days + 1
        )
        self.form = self.build_form()
        if not self.form.is_valid():
            return self.render_to_response(super().get_context_data(form=self.form))
        data = self.form.cleaned_data
        days = [data[name] for name in ("du", "au", "reference_du", "reference_au")]
        self.scopes = build_scopes(self.histories.values(), SCOPE_KINDS, days)
        self.scope = self.scopes[data["perimetre"]]
        self.measure = MEASURES[data["mesure"]]
        self.comparison = PeriodComparison(
            PeriodActivity(data["du"], data["au"]), PeriodActivity(data["reference_du"], data["reference_au"])
        )
        return super().get(request, *args, **kwargs)

    def build_form(self) -> ComparisonForm:
        """Bind the form. The period defaults to the year's final fortnights, as in the yearly report."""
        last = get_latest_submitted_fortnight(self.settled) or self.settled
        first = rules.get_fortnight(date(rules.first_day(last).year - 1, 12, 31)) + 1
        defaults = {
            "du": rules.first_day(first),
            "au": rules.last_day(last),
            "perimetre": REGION_SCOPE_KEY,
            "mesure": "dossiers",
        }
        form = ComparisonForm(defaults | self.request.GET.dict(), label_suffix="")
        groups = []
        for kind, heading in SCOPE_KINDS.items():
            choices = [(key, scope.label) for key, scope in self.scopes.items() if scope.kind == kind]
            groups.append((heading, choices))
        form.fields["perimetre"].choices = [(REGION_SCOPE_KEY, "Toute la région"), *groups]
        return form

    @cached_property
    def lacks_reference(self) -> bool:
        """Whether the scope met in the period, but on none of the compared days of the reference."""
        period, reference = self.comparison.periods
        has_met = any(row.meetings for board in self.scope.boards for row in period.meetings[board])
        had_met = any(row.meetings for row in self.comparison.get_meetings(reference, self.scope.boards))
        return has_met and not had_met

    @cached_property
    def shown(self) -> PeriodComparison:
        """The comparison that the screen draws. Without a reference, it is the period alone."""
        period, _ = self.comparison.periods
        return PeriodComparison(period, period) if self.lacks_reference else self.comparison

    def link_to_scope(self, scope: BoardScope) -> str:
        return link(scope.label, reverse(self.url_name, query=self.form.data | {"perimetre": scope.key}))

    def build_compared_rows(self, kind: str) -> list[list[str]]:
        """Return the selected measure in both periods, for each part of the selected scope."""
        rows = []
        for scope in self.scopes.values():
            boards = scope.boards & self.scope.boards
            if scope.kind != kind or boards.isdisjoint(self.comparison.missing):
                continue
            compared = self.comparison.compare(self.measure, boards)
            values = map(format_value, (compared.now, compared.before))
            coverage = self.comparison.describe_coverage(compared.boards, boards & self.listed)
            rows.append([self.link_to_scope(scope), compared.change or "–", *values, coverage])
        return rows

    def build_total_rows(self, kind: str, meetings: list[Any]) -> list[list[str]]:
        """Return the selected measure over rows of `list_rows()`, by their group of the time."""
        parts = defaultdict(list)
        for meeting in meetings:
            parts[self.get_group_key(meeting, kind)].append(meeting)
        rows = []
        for key, scope in self.scopes.items():
            if key not in parts:
                continue
            boards = {meeting.board for meeting in parts[key] if meeting.board}
            boards |= scope.boards & self.listed
            coverage = self.shown.describe_coverage(boards & self.shown.missing.keys(), boards)
            total = format_value(compute_total(self.measure, parts[key]))
            rows.append([self.link_to_scope(scope), total, coverage])
        if gaps := [meeting for key in parts.keys() - self.scopes.keys() for meeting in parts[key]]:
            rows.append([DECLARED_GAP_LABEL, format_value(compute_total(self.measure, gaps)), "–"])
        return rows

    def get_state(self, row: Any) -> BoardState:
        return self.histories[row.board].on(row.on)

    def get_centre_id(self, row: Any) -> int | None:
        """Return the id of the 3C of a row of `list_rows()`, on the day of the meeting."""
        return self.get_state(row).centre_id if row.board else row.centre

    def get_group_key(self, row: Any, kind: str) -> str:
        """Return the scope of this kind that a row of `list_rows()` was in. A declared gap has only a 3C."""
        if not row.board:
            return f"3c-{row.centre}" if kind == "3c" else ""
        group = self.get_state(row).groups.get(kind) or OTHER_GROUPS[kind]
        return group.key

    def list_rows(self, period: PeriodActivity) -> list[Any]:
        """Return the scope's rows of a period, compared or not. A group has the meetings of its time.

        For a calendar year, rows without a board add what the 3Cs declared, as the yearly figures do.
        """
        rows = sorted(chain(*period.meetings.values()), key=lambda row: (row.on, row.board))
        if (period.first, period.last) == (date(period.first.year, 1, 1), date(period.first.year, 12, 31)):
            blank = dict.fromkeys(COUNT_HEADINGS) | {"board": None, "on": period.first, "until": period.last}
            gaps = get_declared_gaps(ReportingYear(period.first.year))
            rows += [
                SimpleNamespace(**blank | gap, centre=key) for key, gap in gaps.items() if any(gap.values())
            ]
        if self.scope.key == REGION_SCOPE_KEY:
            return rows
        if self.scope.is_others:
            return [row for row in rows if row.board in self.scope.boards]
        return [row for row in rows if self.get_group_key(row, self.scope.kind) == self.scope.key]

    @cached_property
    def listed(self) -> set[int]:
        """The ids of the scope's boards that were running at the end of a period, or submitted it anyway."""
        return {
            board
            for board in self.scope.boards
            for period in self.comparison.periods
            if period.submitted.get(board) or not self.histories[board].is_paused(period.last)
        }

    def get_context_data(self, **kwargs):
        comparison = self.shown
        boards = self.scope.boards
        period, reference = self.comparison.periods
        compared = comparison.missing.keys() & boards
        results = {key: comparison.compare(measure, boards) for key, measure in MEASURES.items()}
        charted_boards = results[self.form.cleaned_data["mesure"]].boards
        chart = comparison.build_chart(self.measure, charted_boards)
        headings = PERIOD_HEADINGS[:1] if self.lacks_reference else ("Évolution", *PERIOD_HEADINGS)
        rows_by_period = [self.list_rows(side) for side in self.comparison.periods]
        sections = []
        for kind, heading in SCOPE_KINDS.items():
            if self.scope.kind in (kind, "rcp"):
                continue
            if self.lacks_reference:
                rows = self.build_total_rows(kind, rows_by_period[0])
            else:
                rows = self.build_compared_rows(kind)
            if rows:
                noun = heading.removeprefix("Par ")
                sections.append(
                    CollapsedTableSection(
                        f"{self.measure.label} : détail par {noun}",
                        [capfirst(noun), *headings, "Couverture"],
                        rows,
                    )
                )
        sections.append(self.build_totals_section(rows_by_period))
        day = period.last if "au" in self.request.GET else today()
        partial_boards = [board for board in compared if comparison.missing[board] != comparison.surplus]
        unusual_periods = [
            unusual
            for unusual in ExcludedPeriod.with_lockdown()
            if unusual.first_on <= reference.last and reference.first <= unusual.last_on
        ]
        formatted_results = []
        for key, result in results.items():
            total = compute_total(MEASURES[key], rows_by_period[0])
            values = map(format_value, (result.now, result.before, total))
            formatted_results.append((key, MEASURES[key], result, *values))
        context = super().get_context_data(**kwargs) | {
            "form": self.form,
            "period": period,
            "reference": reference,
            "compared_count": len(compared),
            "coverage": comparison.describe_coverage(compared, self.listed),
            "partial_count": len(partial_boards),
            "is_provisional": max(period.last, reference.last) > rules.last_day(self.settled),
            "unusual_periods": unusual_periods,
            "results": formatted_results,
            "step": chart.days_per_point,
            "chart": chart.rows,
            "sections": sections,
            "last_year": today().year - 1,
        }
        monitoring = shared_cache.cached(
            f"observatory.monitoring.{day}.{today()}", lambda: get_monitoring_context(day)
        )
        return context | monitoring

    def build_totals_section(self, rows_by_period: list[list[Any]]) -> CollapsedTableSection:
        """Build the table of each measure over all that was submitted in each period."""
        table_rows = []
        for measure in MEASURES.values():
            totals = [format_value(compute_total(measure, rows)) for rows in rows_by_period]
            table_rows.append([measure.label, *totals])
        return CollapsedTableSection(
            "Tous les chiffres transmis, comparables ou non", ["Mesure", *PERIOD_HEADINGS], table_rows
        )

    def describe_board(self, row: Any) -> list[str | None]:
        """Return the exported cells on the board of a row of `list_rows()`, as it was on that day."""
        if not row.board:
            return ["", DECLARED_GAP_LABEL, "", "", ""]
        state = self.get_state(row)
        return [
            state.board.reference,
            state.board.title,
            str(state.facility),
            state.facility.department_id,
            ", ".join(site.label for site in state.sites),
        ]

    def get_export_table(self):
        """Return one row per meeting of each period, with whether the comparison counts it."""
        sides = [self.list_rows(period) for period in self.comparison.periods]
        centre_ids = {self.get_centre_id(meeting) for meeting in chain(*sides)}
        centres = Organisation.objects.in_bulk(centre_ids - {None})
        compared = set(self.comparison.compare(self.measure, self.scope.boards).boards)
        rows = []
        names = ("Étudiée", "Référence")
        for name, period, meetings in zip(names, self.comparison.periods, sides, strict=True):
            for meeting in meetings:
                description = self.describe_board(meeting)
                centre = str(centres.get(self.get_centre_id(meeting), ""))
                counts = [getattr(meeting, field) for field in COUNT_HEADINGS]
                is_compared = (
                    meeting.board in compared
                    and getattr(meeting, self.measure.field) is not None
                    and self.comparison.is_compared(period, meeting.board, meeting.on)
                )
                rows.append([name, meeting.on, *description, centre, *counts, meeting.until, is_compared])
        headings = [
            "Période", "Date", "Identifiant de la RCP", "RCP", "Établissement", "Département",
            "Localisations", "3C à la date de la séance", *COUNT_HEADINGS.values(),
            "Total jusqu’au", f"Comparée ({self.measure.label.lower()})",
        ]  # fmt: skip
        return f"Séances de RCP {self.comparison.periods[0].label}", headings, rows


reports.register(ActivityView, "activite-des-rcp")
