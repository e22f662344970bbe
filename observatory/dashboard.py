"""Dashboard panels for the tasks of the observatory's staff, with its key figure and its deadlines."""

from __future__ import annotations

from collections import defaultdict
from datetime import date
from typing import TYPE_CHECKING

from django.urls import reverse

from cms.backoffice import dashboard, overview
from cms.backoffice.dashboard import MAX_PANEL_LINES, DashboardPanel, build_panel
from cms.core.dated import today
from observatory.activity import rules, services
from observatory.activity.series import (
    FortnightlySeries,
    get_latest_submitted_fortnight,
    list_submitter_names,
)
from observatory.configuration import ObservatorySettings
from observatory.models import (
    Alert,
    Collection,
    Cycle,
    Difficulty,
    FortnightTotal,
    Lesson,
    Sentinel,
    Submission,
)
from observatory.sentinels.models import build_is_urgent
from observatory.uploads import regional

if TYPE_CHECKING:
    from association.people.models import User


dashboard.register_quick_link(
    "Activité des RCP", "observatory_activity", icon="crosshairs", permission="observatory.add_extract"
)
dashboard.register_quick_link(
    "Rapports d’activité",
    "report:index",
    icon="doc-full",
    permission="observatory.change_report",
    for_administrators=True,
)


@dashboard.register(permission="observatory.change_alert", priority=dashboard.Priority.HIGH)
def alerts_to_explain(user: User) -> DashboardPanel:
    return build_panel(
        "Alertes à expliquer", Alert.objects.filter(cause=""), reverse("alert:index"), is_urgent=True
    )


@dashboard.register(permission="observatory.add_extract")
@dashboard.until_changed
def regional_export_to_import() -> DashboardPanel | None:
    period = regional.get_due_export_period()
    if period is None:
        return None
    url = reverse("extract:deposit")
    label = f"Séances {rules.format_period(*period)}"
    return DashboardPanel("Export régional du DCC à importer", 1, url, [(label, url)])


@dashboard.register(permission="observatory.add_extract")
@dashboard.until_changed
def differences_to_examine() -> DashboardPanel:
    extracts = regional.get_extracts_to_examine()
    return build_panel("Écarts entre un 3C et l’export régional", extracts, reverse("extract:index"))


@dashboard.register(permission="observatory.add_extract")
@dashboard.until_changed
def late_deliveries() -> DashboardPanel:
    due = services.get_due_fortnight()
    url = reverse("observatory_quality")
    names = list_submitter_names(services.get_late_own_boards(due))
    return DashboardPanel(
        f"Chiffres attendus {rules.format_fortnight(due)}",
        len(names),
        url,
        [(name, url) for name in names[:MAX_PANEL_LINES]],
    )


@dashboard.register(permission="observatory.change_cycle")
def cycle_to_finish(user: User) -> DashboardPanel | None:
    cycle = Cycle.objects.awaiting_synthesis()
    if cycle is None or (today() < cycle.calls_start_on and not cycle.closed_on):
        return None
    url = cycle.get_backoffice_url()
    unanswered = cycle.count_silent()
    if unanswered and today() <= cycle.due_on and not cycle.closed_on:
        return DashboardPanel("Sentinelles à appeler", unanswered, url, [(str(cycle), url)])
    return DashboardPanel("Synthèse des sentinelles à publier", 1, url, [(str(cycle), url)])


@dashboard.register(permission="observatory.change_difficulty", priority=dashboard.Priority.HIGH)
def severe_difficulties(user: User) -> DashboardPanel:
    severe = Difficulty.objects.filter(build_is_urgent())
    url = reverse("difficulty:index", query={"severity": Difficulty.Severity.SEVERE.value})
    return build_panel(
        "Difficultés graves", severe.select_related("answer__organisation"), url, is_urgent=True
    )


@dashboard.register(permission="observatory.add_sentinel")
def sentinels_to_replace(user: User) -> DashboardPanel:
    with_successor = Sentinel.objects.exclude(successor_name="").select_related("person", "organisation")
    return build_panel(
        "Sentinelles à remplacer",
        with_successor,
        reverse("sentinel:index", query={"handed": "yes"}),
    )


@dashboard.register(permission="observatory.change_lesson")
def overdue_lessons(user: User) -> DashboardPanel:
    return build_panel("Actions en retard", Lesson.objects.overdue(), reverse("lesson:index"))


@dashboard.register(permission="observatory.change_collection")
def submissions_to_validate(user: User) -> DashboardPanel:
    waiting = Submission.objects.filter(state=Submission.State.SUBMITTED).select_related(
        "organisation", "collection"
    )
    return build_panel(
        "Données transmises à valider", waiting.defer("cells", "comment"), reverse("collection:index")
    )


@overview.register_figure(permission="observatory.view_extract", order=50)
def count_cases(day: date) -> overview.Figure | None:
    """Compare the latest settled fortnight with its reference, over the boards that submitted both."""
    settled = rules.get_last_ended_fortnight(day, ObservatorySettings.current().settling_days + 1)
    if (fortnight := get_latest_submitted_fortnight(settled)) is None:
        return None
    reference = rules.get_reference_fortnight(fortnight, FortnightlySeries(fortnight).excluded)
    totals = FortnightTotal.objects.delivered().exclude(cases=None)
    now = dict(totals.filter(fortnight=fortnight).values_list("board", "cases"))
    before = dict(totals.filter(fortnight=reference).values_list("board", "cases"))
    comparison = rules.compare_fortnights(fortnight, reference, now, before)
    period = f"du {rules.first_day(fortnight):%d/%m} au {rules.last_day(fortnight):%d/%m/%Y}"
    if reference != fortnight - rules.FORTNIGHTS_PER_YEAR:
        period += f", écart avec {rules.last_day(reference).year}"
    return overview.Figure(
        "Dossiers en RCP",
        period,
        comparison.common_total,
        comparison.common_total_before,
        reverse(
            "observatory_activity",
            query={
                "du": rules.first_day(fortnight),
                "au": rules.last_day(fortnight),
                "reference_du": rules.first_day(reference),
            },
        ),
        f"en {rules.last_day(reference).year}, mêmes RCP",
        curve=_get_recent_cases(fortnight),
    )


def _get_recent_cases(last: int) -> list[int]:
    """Return the cases of the latest fortnights, over the boards that submitted every one of them.

    The curve goes back as long as such boards are more than half of those that submitted the last one.
    """
    totals = FortnightTotal.objects.delivered().exclude(cases=None)
    recent = totals.filter(fortnight__range=(last - rules.FORTNIGHTS_PER_YEAR, last))
    cases_by_fortnight: dict[int, dict[int, int]] = defaultdict(dict)
    for fortnight, board, cases in recent.values_list("fortnight", "board", "cases"):
        cases_by_fortnight[fortnight][board] = cases or 0
    boards = set(cases_by_fortnight[last])
    half = len(boards) / 2
    first = last
    while len(common := boards & cases_by_fortnight[first - 1].keys()) > half:
        boards = common
        first -= 1
    return [sum(cases_by_fortnight[number][board] for board in boards) for number in range(first, last + 1)]


@overview.register_deadlines(permission="observatory.view_collection")
def get_collection_deadlines(day: date) -> list[overview.Deadline]:
    return [
        overview.Deadline(
            collection.due_on, "Fin de collecte", str(collection), collection.get_backoffice_url()
        )
        for collection in Collection.objects.filter(closed_on=None, due_on__gte=day)
    ]
