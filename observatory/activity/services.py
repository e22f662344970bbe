"""Services for tumour board activity: alerts, bulletins and submission reminders."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Mapping
from datetime import date
from typing import TYPE_CHECKING, Any

from django.db import transaction
from django.db.models import Count, Q, Sum

from care.entries.services.contacts import group_entries_by_contact
from care.models import FormerValue, TumorBoard
from cms.core import audit
from cms.core.dated import today
from cms.core.errors import BusinessRuleError
from cms.core.french import agree, format_thousands
from cms.mail.services import queue_email
from observatory.activity import rules
from observatory.activity.rules import MIN_COVERAGE, AlertLevel, FortnightComparison
from observatory.activity.series import (
    RECENT_FORTNIGHT_COUNT,
    REGION_SCOPE_KEY,
    FortnightlySeries,
    get_latest_submitted_fortnight,
    list_submitter_names,
)
from observatory.indicators.small_counts import is_too_small_to_publish
from observatory.models import Alert, Bulletin, FortnightTotal, ObservatorySettings
from observatory.notifications import notify_observatory_team
from observatory.uploads.directory import get_monitored_boards
from observatory.uploads.regional import get_awaited_board_ids

if TYPE_CHECKING:
    from association.people.models import User
    from care.boards.querysets import BoardQuerySet


# Alerts are raised automatically from the counts, then explained by staff.


@transaction.atomic
def raise_alerts(on: date | None = None) -> None:
    """Create, update or delete the alerts of the last settled fortnights, and notify the team of new ones.

    Explained alerts are left untouched. An unexplained alert is deleted when a late file removes the drop.
    When the whole region drops, its parts raise no alert of their own.
    """
    on = on or today()
    settings = ObservatorySettings.locked()
    last_settled = rules.get_last_ended_fortnight(on, settings.settling_days + 1)
    series = FortnightlySeries(last_settled, on=on)
    drops = _find_drops(series)
    recent = [
        assessment.comparison.fortnight
        for assessment in series.get_assessments(series.scopes[REGION_SCOPE_KEY])
    ]
    for alert in Alert.objects.filter(fortnight__in=recent):
        figures = drops.pop((alert.scope, alert.fortnight), None)
        if alert.cause:
            continue
        if figures is None:
            alert.delete()
        elif (alert.observed, alert.expected) != (figures["observed"], figures["expected"]):
            Alert.objects.filter(pk=alert.pk, cause="").update(**figures)
    new_alerts = [
        Alert.objects.create(scope=scope, fortnight=fortnight, raised_on=on, **figures)
        for (scope, fortnight), figures in drops.items()
    ]
    if new_alerts:
        notify_observatory_team(
            "observatory/activity/emails/alerts.html",
            {"alerts": new_alerts},
            key=f"{on}:{new_alerts[0].scope}:{new_alerts[0].fortnight}:{len(new_alerts)}",
        )


def _find_drops(series: FortnightlySeries) -> dict[tuple[str, int], dict]:
    """Return the field values of each alert to raise, by (scope key, fortnight), the region first."""
    drops = {}
    for scope in series.scopes.values():
        for assessment in series.get_assessments(scope):
            comparison = assessment.comparison
            if (
                assessment.gap
                and assessment.level == AlertLevel.ALERT
                and (REGION_SCOPE_KEY, comparison.fortnight) not in drops
            ):
                figures = {"observed": comparison.common_total, "expected": round(assessment.gap.expected)}
                drops[scope.key, comparison.fortnight] = figures | {"label": scope.label}
    return drops


@transaction.atomic
def explain_alert(
    *, alert: Alert, cause: str, explanation: str, public_note: str = "", user: User | None = None
) -> None:
    """Record or correct the explanation of an alert. The public note is published immediately."""
    ObservatorySettings.locked()
    values = {"cause": cause, "explanation": explanation, "public_note": public_note}
    changes = {
        name: [getattr(alert, name), new] for name, new in values.items() if getattr(alert, name) != new
    }
    alert.cause = cause
    alert.explanation = explanation
    alert.public_note = public_note
    alert.explained_on = today()
    alert.explained_by = user
    alert.save()
    audit.record(alert, "observatory.explain", changes=changes, user=user)


# Content and publication of bulletins.

BULLETIN_MEASURES = ("cases", "first_presentations", "new_patients", "meetings")
NO_DATA_MESSAGE = "Aucune quinzaine complète n’a encore été transmise."
UNCHANGED_MESSAGE = "Ces chiffres sont déjà publiés."


def build_bulletin_figures(series: FortnightlySeries) -> dict:
    """Build the JSON content of a bulletin from a series of cases.

    The key `thin` is true when the coverage of the last fortnight is below MIN_COVERAGE.
    """
    comparisons = [
        assessment.comparison for assessment in series.get_assessments(series.scopes[REGION_SCOPE_KEY])
    ]
    listed = _count_listed(series)
    return {
        "recent": [
            _describe_fortnight(series, comparison) for comparison in comparisons if comparison.boards
        ],
        "thin": comparisons[0].coverage < MIN_COVERAGE,
        "rows": [row | {"listed": listed[row["fortnight"]]} for row in _build_bulletin_rows(series.last)],
        "settled_until": min(series.settled_until, series.last),
    }


def _describe_fortnight(series: FortnightlySeries, compared: FortnightComparison) -> dict:
    """Return what the public reads beside the counts of a fortnight. It names nobody."""
    is_settled = compared.fortnight <= series.settled_until
    region = series.scopes[REGION_SCOPE_KEY]
    two_years_earlier = compared.fortnight - 2 * rules.FORTNIGHTS_PER_YEAR
    comparisons = (compared, series.compare(region, compared.fortnight, two_years_earlier))
    evolutions = [
        _describe_public_evolution(comparison) if is_settled else None for comparison in comparisons
    ]
    return {
        "fortnight": compared.fortnight,
        "complete": compared.coverage >= MIN_COVERAGE,
        "evolutions": evolutions,
        "calendar": rules.describe_working_days(compared) if evolutions[0] else "",
    }


def _describe_public_evolution(compared: FortnightComparison) -> dict | None:
    now = compared.common_total
    before = compared.common_total_before
    revealed_counts = (now, before, compared.total - now, compared.total_before - before)
    if any(is_too_small_to_publish(count) for count in revealed_counts):
        return None
    evolution = rules.describe_evolution(compared)
    return evolution._asdict() if evolution else None


def _count_listed(series: FortnightlySeries) -> dict[int, int]:
    """Map each submitted fortnight to the number of boards that were expected to submit it."""
    delivered = defaultdict(list)
    for fortnight, board in FortnightTotal.objects.delivered().values_list("fortnight", "board"):
        delivered[fortnight].append(board)
    return {fortnight: series.count_listed(fortnight, boards) for fortnight, boards in delivered.items()}


def _build_bulletin_rows(last: int) -> list[dict]:
    """Return one row per submitted fortnight. A measure that over a tenth of the boards lack is None."""
    held = Q(meetings__gt=0)
    sums = {f"sum_{name}": Sum(name) for name in BULLETIN_MEASURES}
    known = {f"with_{name}": Count(name) for name in BULLETIN_MEASURES}
    rows = (
        FortnightTotal.objects.delivered()
        .filter(fortnight__lte=last)
        .values("fortnight")
        .order_by("fortnight")
    )
    rows = rows.annotate(
        boards=Count("cases"),
        files=Sum("cases", filter=held),
        of_meetings=Sum("meetings", filter=Q(cases__isnull=False)),
        presences=Sum("physicians", filter=held),
        attended=Sum("meetings", filter=Q(physicians__isnull=False)),
        **sums,
        **known,
    )
    return [_build_bulletin_row(row) for row in rows]


def _build_bulletin_row(sums: Mapping[str, Any]) -> dict:
    totals = {name: _get_publishable_total(sums, name) for name in BULLETIN_MEASURES}
    return {
        "fortnight": sums["fortnight"],
        "boards": sums["boards"],
        **totals,
        "cases_a_meeting": _mean(sums["files"], sums["of_meetings"]) if totals["cases"] else None,
        "physicians_a_meeting": _mean(sums["presences"], sums["attended"]),
    }


def _get_publishable_total(row: Mapping[str, Any], name: str) -> int | None:
    """Return the total of a measure, or None if too few boards report it or it counts too few patients."""
    total = row[f"sum_{name}"]
    if not row["boards"] or row[f"with_{name}"] < MIN_COVERAGE * row["boards"]:
        return None
    return None if name != "meetings" and is_too_small_to_publish(total) else total


def _mean(total: int | None, number: int | None) -> float | None:
    return round(total / number, 1) if total and number else None


def build_next_bulletin(on: date | None = None) -> Bulletin:
    """Return the unsaved bulletin that could be published now.

    Raises:
        BusinessRuleError: No complete fortnight was submitted, or the figures equal those of the last
            bulletin.
    """
    on = on or today()
    last = get_latest_submitted_fortnight(rules.get_last_ended_fortnight(on))
    if last is None:
        raise BusinessRuleError(NO_DATA_MESSAGE)
    bulletin = Bulletin(
        fortnight=last, published_on=on, figures=build_bulletin_figures(FortnightlySeries(last, on=on))
    )
    if not bulletin.figures["recent"]:
        raise BusinessRuleError(NO_DATA_MESSAGE)
    previous = Bulletin.objects.first()
    if previous and previous.figures == bulletin.figures:
        raise BusinessRuleError(UNCHANGED_MESSAGE)
    return bulletin


def describe_change_since(bulletin: Bulletin) -> str:
    """Describe the latest fortnight whose case count has changed since a bulletin, or return ""."""
    current_cases = {row["fortnight"]: row["cases"] for row in _build_bulletin_rows(bulletin.fortnight)}
    for row in reversed(bulletin.figures["rows"]):
        total = current_cases.get(row["fortnight"])
        if total != row["cases"]:
            before = "–" if row["cases"] is None else format_thousands(row["cases"])
            after = "–" if total is None else format_thousands(total)
            noun = agree(total or 0, "dossier", "dossiers")
            return f"{rules.format_fortnight(row['fortnight'])}, {after} {noun} au lieu de {before}"
    return ""


@transaction.atomic
def publish_bulletin(*, user: User | None = None) -> Bulletin:
    """Publish the current counts as a new bulletin. Earlier bulletins stay online.

    Raises:
        BusinessRuleError: There is nothing new to publish.
    """
    ObservatorySettings.locked()
    bulletin = build_next_bulletin()
    bulletin.published_by = user
    bulletin.save()
    return bulletin


@transaction.atomic
def publish_when_due(on: date | None = None) -> None:
    """Publish the latest fortnight whose publication date has passed, as soon as a board has submitted it.

    A fortnight is published once. It is published again only if over a tenth of the activity was missing and
    the coverage has since become sufficient.
    """
    on = on or today()
    settings = ObservatorySettings.locked()
    last = get_latest_submitted_fortnight(rules.get_last_ended_fortnight(on, settings.publishing_days))
    if last is None:
        return
    previous = Bulletin.objects.filter(fortnight__gte=last).first()
    if previous and (previous.fortnight > last or not previous.figures["thin"]):
        return
    figures = build_bulletin_figures(FortnightlySeries(last, on=on))
    if figures["recent"] and not (previous and figures["thin"]):
        Bulletin.objects.create(fortnight=last, published_on=on, figures=figures)


# Late submissions and reminders.


def get_due_fortnight(on: date | None = None) -> int:
    """Return the latest fortnight whose submission deadline has passed."""
    return rules.get_last_ended_fortnight(on or today(), ObservatorySettings.current().delivery_days + 1)


def _list_expected_boards(fortnight: int, boards: BoardQuerySet) -> list[TumorBoard]:
    """Return the running boards that were not paused in a fortnight, even by a suspension since cleared."""
    day = rules.last_day(fortnight)
    suspended = FormerValue.objects.filter(start_on__lte=day, end_on__gt=day).values("board")
    running = boards.running().exclude(pk__in=suspended).select_related("organisation", "centre")
    return [board for board in running if not board.is_paused(day)]


def get_late_boards(fortnight: int) -> list[TumorBoard]:
    """Return the running boards that submitted an earlier fortnight, however long ago, but not this one."""
    delivered = FortnightTotal.objects.delivered()
    earlier = delivered.filter(fortnight__lt=fortnight).values("board")
    done = delivered.filter(fortnight=fortnight).values("board")
    late = get_monitored_boards().filter(pk__in=earlier).exclude(pk__in=done)
    return _list_expected_boards(fortnight, late)


def get_submission_status(fortnight: int, boards: BoardQuerySet) -> dict[TumorBoard, bool]:
    """Map each running board, even one that never submitted counts, to whether it submitted a fortnight."""
    delivered = set(
        FortnightTotal.objects.delivered().filter(fortnight=fortnight).values_list("board", flat=True)
    )
    return {board: board.pk in delivered for board in _list_expected_boards(fortnight, boards)}


def get_late_own_boards(fortnight: int) -> list[TumorBoard]:
    """Return the late boards, except those that wait for a regional export."""
    late = get_late_boards(fortnight)
    awaited = get_awaited_board_ids(fortnight) if late else set()
    return [board for board in late if board.pk not in awaited]


def get_boards_to_submit(fortnight: int, boards: BoardQuerySet) -> list[TumorBoard]:
    """Return the running boards that lack a fortnight, except those that wait for a regional export."""
    status = get_submission_status(fortnight, boards)
    awaited = get_awaited_board_ids(fortnight)
    return [board for board, is_delivered in status.items() if not is_delivered and board.pk not in awaited]


def send_submission_reminders(on: date | None = None) -> None:
    """Send reminders about late boards, once per fortnight.

    The team is always notified. A board's directory contacts are e-mailed only if its recent counts were
    uploaded in Mon espace, and it does not wait for a regional export.
    """
    fortnight = get_due_fortnight(on)
    late = get_late_boards(fortnight)
    if not late:
        return
    period = rules.format_fortnight(fortnight)
    self_submitted = FortnightTotal.objects.filter(
        fortnight__gte=fortnight - RECENT_FORTNIGHT_COUNT, extract__by_directory_contact=True
    )
    self_submitting_ids = set(self_submitted.values_list("board", flat=True))
    late_own = get_late_own_boards(fortnight)
    recipients = group_entries_by_contact([board for board in late_own if board.pk in self_submitting_ids])
    for email, (recipient, boards) in recipients.items():
        queue_email(
            kind="observatory.delivery",
            to=email,
            template="observatory/activity/emails/delivery.html",
            context={"name": recipient.name, "period": period, "boards": boards},
            recipient=recipient.record,
            key=f"observatory.delivery:{fortnight}:{email}",
        )
    notify_observatory_team(
        "observatory/activity/emails/late.html",
        {
            "period": period,
            "names": list_submitter_names(late_own),
            "is_export_late": len(late_own) < len(late),
            "reminded": len(recipients),
        },
        key=fortnight,
    )
