"""Tests of what a row of a spreadsheet adds to a membership. Days are those of January 2024."""

from dataclasses import replace
from datetime import date

import pytest

from association.membership.rules.founding_texts import SIGNED_TEXT_LABELS
from association.membership.rules.import_rows import (
    CollegePeriodData,
    EventData,
    MembershipHistory,
    MembershipRowData,
    SignatureData,
    compute_additions,
)


def day(number):
    return date(2024, 1, number)


def events(**days):
    return [EventData(kind, day(number)) for kind, number in days.items()]


def add(history, new_events=(), college=None, since=None):
    row = MembershipRowData(list(new_events), college, since and day(since))
    return compute_additions(history, row, today=day(20), required=["statutes"])


NEW = MembershipHistory()
CANDIDATE = MembershipHistory(events(application=2), period=CollegePeriodData(1, day(2)))
MEMBER = MembershipHistory(
    [*events(application=2), EventData("admission", day(4), decision="CA n° 1")],
    [
        SignatureData("statutes", day(12)),
        SignatureData("statutes", day(6)),
        SignatureData("statutes", day(9)),
    ],
    CollegePeriodData(1, day(8)),
)
FORMER = MembershipHistory(events(application=2, admission=4, resignation=10))


@pytest.mark.parametrize(
    ("history", "row", "added_count", "period"),
    [
        (NEW, (events(application=2, admission=2), 1), 2, (1, 2)),
        (NEW, (events(application=20), 1, 20), 1, (1, 20)),
        (NEW, (events(application=2, resignation=25), 1, 3), 2, (1, 3)),
        (NEW, ([], 1), 0, None),
        (CANDIDATE, (events(application=2, refusal=3), 1), 1, None),
        (MEMBER, (MEMBER.events, 1, 8), 0, None),
        (MEMBER, (events(admission=4, resignation=9),), 1, None),
        (MEMBER, (events(suspension=6),), 1, None),
        (MEMBER, ([], 2, 9), 0, (2, 9)),
        (replace(MEMBER, period=None), (events(resignation=7), 2, 5), 1, (2, 5)),
        (FORMER, (FORMER.events,), 0, None),
    ],
)
def test_row_adds_only_the_events_and_the_college_that_are_not_recorded(history, row, added_count, period):
    additions = add(history, *row)
    assert (additions.errors, len(additions.events)) == ([], added_count)
    assert additions.period == (period and CollegePeriodData(period[0], day(period[1])))
    assert bool(additions) == bool(added_count or period)


@pytest.mark.parametrize(
    ("history", "row", "message"),
    [
        (NEW, (events(application=2),), "Indiquez le collège"),
        (NEW, (events(application=2), 1, 1), "précéder la candidature"),
        (NEW, (events(application=2), 1, 21), "collège est dans le futur"),
        (NEW, (events(application=2, resignation=5), 1, 5), "suivre la fin"),
        (CANDIDATE, (events(admission=21),), "21/01/2024 est dans le futur"),
        (CANDIDATE, (events(admission=1),), "plus ancienne"),
        (CANDIDATE, (events(exclusion=5),), "Radiation impossible"),
        (CANDIDATE, (events(admission=21), 2), "Le collège change"),
        (CANDIDATE, (events(refusal=5), 2, 3), "refusée ne change pas de collège"),
        (MEMBER, (events(admission=5),), "enregistrée le 04/01/2024"),
        (MEMBER, ([EventData("admission", day(4), decision="AG")],), "CA n° 1"),
        (MEMBER, (events(suspension=5),), "Suspension impossible"),
        (MEMBER, (events(resignation=6),), "Membre depuis le 06/01/2024"),
        (MEMBER, (events(resignation=8),), "la date de fin doit"),
        (MEMBER, ([], 1, 9), "enregistré depuis le 08/01/2024"),
        (MEMBER, ([], 2, 8), "date ultérieure"),
        (FORMER, (events(exclusion=10),), "un autre motif"),
        (FORMER, (events(exclusion=10), 2, 5), "un autre motif"),
        (FORMER, (events(suspension=12),), "ne peut plus"),
    ],
)
def test_row_that_contradicts_the_history_is_rejected_with_one_reason(history, row, message):
    additions = add(history, *row)
    [error] = additions.errors
    assert (message in error, additions.missing) == (True, [])


def test_row_says_which_texts_the_member_has_not_signed():
    expected = [label for kind, label in SIGNED_TEXT_LABELS.items() if kind != "statutes"]
    assert add(MEMBER).missing == expected
