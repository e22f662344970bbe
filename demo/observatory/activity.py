"""Fictitious tumour board activity, with a late 3C, one alert and, at full size, the lockdowns of 2020."""

from collections import defaultdict
from datetime import date, timedelta
from itertools import accumulate, pairwise
from statistics import mean

from association.organisations.models import Organisation
from association.records.working_days import is_working_day
from care.models import DirectoryContact, TumorBoard
from cms.core.dated import today
from cms.site.pages.models import HomePage
from demo.care.tumor_boards import SECRETARY
from demo.size import by_size, is_full_size
from demo.utils.randomness import seeded_random
from observatory.activity import rules
from observatory.activity import services as activity_services
from observatory.models import ObservatoryPage, ObservatorySettings
from observatory.uploads import services
from observatory.uploads.plans import ImportOptions
from observatory.uploads.rules.rows import CountsRow

MEANINGS = ["cases", "first_presentations", "physicians", "quorum", "recorded", "new_patients"]
#: The number of reporting boards per 3C.
BOARDS_PER_CENTRE = 3
#: (first day, last day, remaining share of the usual activity).
ACTIVITY_DROPS = [
    (date(2020, 4, 13), date(2020, 5, 10), 0.67),
    (date(2020, 5, 11), date(2020, 6, 7), 0.86),
    (date(2020, 10, 30), date(2020, 12, 14), 0.82),
]
FIRST_UPLOAD_SHARE = 0.88
#: The first month of the lockdown, and what remained of the meetings, the cases and the physicians per
#: meeting of a year earlier, according to Grosclaude et al. (Bull Cancer 2020).
STUDY_PERIOD = (date(2020, 3, 16), date(2020, 4, 12))
STUDY_SHARES = (0.92, 0.77, 0.75)


def create_activity(staff):
    HomePage.objects.get().add_child(instance=ObservatoryPage(title="Observatoire", slug="observatoire"))
    centres = defaultdict(list)
    for board in TumorBoard.objects.public().filter(uses_dcc=True).order_by("pk"):
        centres[board.centre_id].append(board.pk)
    contact = DirectoryContact.objects.select_related("person__user").get(person__user__email=SECRETARY)
    late = set(centres[contact.organisation_id][:BOARDS_PER_CENTRE])
    troubled = next(
        board_ids[:BOARDS_PER_CENTRE]
        for board_ids in reversed(centres.values())
        if len(board_ids) >= BOARDS_PER_CENTRE and board_ids[0] not in late
    )
    boards = {key for board_ids in centres.values() for key in board_ids[:BOARDS_PER_CENTRE]}
    last = rules.get_last_ended_fortnight(today(), ObservatorySettings.load().publishing_days)
    breakdown = rules.get_last_ended_fortnight(today(), 29)
    meetings = [
        (
            board,
            day,
            counts
            if board not in troubled or rules.get_fortnight(day) != breakdown
            else _scale_counts(counts, 0.35),
        )
        for board in sorted(boards)
        for day, counts in _iter_meetings(board, rules.last_day(last))
    ]
    if is_full_size():
        meetings = _reproduce_study(meetings)
    # The recent fortnights are uploaded one at a time. Each of those uploads completes the previous one.
    first = last - by_size(small=3, full=7) + 1
    _upload_counts(meetings, _get_first_fortnight(), first - 1, rules.last_day(first), staff)
    recent = [meeting for meeting in meetings if meeting[1] >= rules.first_day(first)]
    for number in range(first, last + 1):
        on = rules.last_day(number) + timedelta(days=5)
        reported = [
            (
                board,
                day,
                _scale_counts(counts, FIRST_UPLOAD_SHARE) if day >= rules.first_day(number) else counts,
            )
            for board, day, counts in recent
        ]
        since = max(number - 1, first)
        _upload_counts([meeting for meeting in reported if meeting[0] not in late], since, number, on, staff)
        if number < last:
            _upload_counts(
                [meeting for meeting in reported if meeting[0] in late],
                since,
                number,
                on,
                contact.person.user,
                by_directory_contact=True,
            )
        if number >= last - by_size(small=1, full=2):
            activity_services.publish_when_due(min(on + timedelta(days=5), today()))
    _create_difference([meeting for meeting in recent if meeting[0] == min(late)], last - 2, contact, staff)
    activity_services.raise_alerts()
    _give_board_to_member(boards - late - set(troubled))


def _give_board_to_member(reporting):
    """Have a member organise one board, so that its yearly statement shows activity beside the median.

    It is a 3C, because the hospitals that are members are real ones.
    """
    boards = TumorBoard.objects.filter(pk__in=reporting, centre__in=Organisation.objects.members())
    board = boards.order_by("pk").first()
    if is_full_size() and board:
        TumorBoard.objects.filter(pk=board.pk).update(organisation=board.centre)


def _create_difference(meetings, number, contact, staff):
    """Put a board's fortnight in the regional export, then have its 3C count three more cases."""
    _upload_counts(meetings, number, number, today(), staff)
    (board, day, (cases, *details)), *others = [
        meeting for meeting in meetings if meeting[1] >= rules.first_day(number)
    ]
    recounted = [(board, day, (cases + 3, *details)), *others]
    _upload_counts(recounted, number, number, today(), contact.person.user, by_directory_contact=True)


def _get_first_fortnight() -> int:
    return by_size(small=rules.get_fortnight(date(2025, 1, 1)), full=0)


def _iter_meetings(board, until):
    """Yield (day, counts) for a weekly board: lower in August and at Christmas, and 2% higher each year."""
    rng = seeded_random(f"activité {board}")
    usual = rng.uniform(12, 24)
    day = rules.first_day(_get_first_fortnight()) + timedelta(days=rng.randrange(5))
    while day <= until:
        level = (
            usual
            * 1.02 ** (day.year - 2019)
            * next((left for first, last, left in ACTIVITY_DROPS if first <= day <= last), 1)
        )
        level *= 0.78 if day.month == 8 or (day.month, day.day) > (12, 22) else 1
        cases = max(round(rng.gauss(level, 1.8)), 2)
        counts = (
            cases,
            round(cases * rng.uniform(0.33, 0.5)),
            rng.randint(5, 11),
            int(rng.random() < 0.9),
            cases // 6,
            round(cases * 0.3),
        )
        # A meeting that falls on a public holiday moves to a nearby working day.
        yield (
            next(
                candidate
                for candidate in (
                    day,
                    day + timedelta(days=1),
                    day - timedelta(days=1),
                    day + timedelta(days=3),
                )
                if is_working_day(candidate)
            ),
            counts,
        )
        day += timedelta(weeks=1)


def _scale_counts(counts, share):
    return (
        round(counts[0] * share),
        int(counts[1] * share),
        *counts[2:4],
        *(int(count * share) for count in counts[4:]),
    )


def _reproduce_study(meetings):
    """Cancel and shrink meetings of the study's period, so that the region shows its results."""
    (first, last) = STUDY_PERIOD
    year = timedelta(weeks=52)
    before = [counts for _, day, counts in meetings if first <= day + year <= last]
    planned = [meeting for meeting in meetings if first <= meeting[1] <= last]
    held = seeded_random("confinement").sample(planned, round(len(before) * STUDY_SHARES[0]))
    cases = _apportion(
        sum(counts[0] for counts in before) * STUDY_SHARES[1], [counts[0] for *_, counts in held]
    )
    physicians = _apportion(
        mean(counts[2] for counts in before) * STUDY_SHARES[2] * len(held), [counts[2] for *_, counts in held]
    )
    studied = []
    for (board, day, counts), case_count, present in zip(held, cases, physicians, strict=True):
        scaled = [round(count * case_count / counts[0]) for count in counts]
        studied.append((board, day, (case_count, scaled[1], present, counts[3], *scaled[4:])))
    return sorted([meeting for meeting in meetings if not first <= meeting[1] <= last] + studied)


def _apportion(total, weights):
    """Split a total into integers that are proportional to the weights."""
    bounds = [round(total * share / sum(weights)) for share in accumulate(weights, initial=0)]
    return [end - start for start, end in pairwise(bounds)]


def _upload_counts(meetings, first, last, on, user, by_directory_contact=False):
    days = rules.first_day(first), rules.last_day(last)
    rows = [
        CountsRow(board, day, dict(zip(MEANINGS, counts, strict=True)))
        for board, day, counts in meetings
        if days[0] <= day <= days[1]
    ]
    choices = ImportOptions(*days, is_regional=not by_directory_contact)
    services.import_counts(
        rows=rows, choices=choices, user=user, by_directory_contact=by_directory_contact, on=on
    )
