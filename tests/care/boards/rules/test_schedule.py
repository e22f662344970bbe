"""The rhythm of a board: its French wording, its days, and its changes."""

from dataclasses import replace
from datetime import date, time, timedelta

import pytest
from hypothesis import given
from hypothesis import strategies as st

from care.boards.rules.schedule import (
    LAST_IN_MONTH,
    ScheduleClause,
    clean_schedule,
    drop_past_dates,
    get_clauses,
    get_scheduled_days,
    keep_as_text,
    parse_schedule,
    suggest_fortnightly_schedule,
    switch_schedule,
)
from tests.care.helpers import normalise_spaces

EVEN_WEEKS = "jeudi des semaines paires, 17 h"


def get_winter_days(schedule):
    return [
        f"{day:%d/%m}"
        for day in get_scheduled_days(parse_schedule(schedule), date(2026, 12, 1), date(2027, 1, 31))
    ]


@pytest.mark.parametrize(
    ("typed", "written", "days_of_june_2027"),
    [
        ("1er et 3e mardi, 17 h 30", "1er et 3e mardi du mois, 17 h 30", [1, 15]),
        ("Tous les JEUDIS à 8h", "tous les jeudis, 8 h", [3, 10, 17, 24]),
        ("les 2ème et 4ème vendredis du mois 12:30", "2e et 4e vendredi du mois, 12 h 30", [11, 25]),
        ("Hebdo - lundi, 8 h", "tous les lundis, 8 h", [7, 14, 21, 28]),
        ("1x/mois, 2e ven. après-midi, 14h, hors août", "2e vendredi du mois, 14 h, sauf en août", [11]),
        ("1 fois par semaine, mardi midi, 12 h 30", "tous les mardis, 12 h 30", [1, 8, 15, 22, 29]),
        ("dernier mercredi, midi", "dernier mercredi du mois, 12 h", [30]),
        ("1ᵉʳ lundi de 17h à 18h30", "1er lundi du mois, de 17 h à 18 h 30", [7]),
        ("lundi semaines paires 18h-19h", "les lundis des semaines paires, de 18 h à 19 h", [14, 28]),
        (
            "lundi et jeudi 8 h sauf jours fériés",
            "tous les lundis et jeudis, 8 h",
            [3, 7, 10, 14, 17, 21, 24, 28],
        ),
        ("mardi 9h, sauf en juin et aout", "tous les mardis, 9 h, sauf en juin et août", []),
        (
            "lundi 8 h et jeudi 17 h",
            "tous les lundis, 8 h ; tous les jeudis, 17 h",
            [3, 7, 10, 14, 17, 21, 24, 28],
        ),
        ("1er lundi 8h30 / 3ème jeudi 17h", "1er lundi du mois, 8 h 30 ; 3e jeudi du mois, 17 h", [7, 17]),
        ("1er mardi et 3e jeudi, 8 h", "1er mardi du mois, 8 h ; 3e jeudi du mois, 8 h", [1, 17]),
        (
            "un mardi sur trois, 8 h, dès le 18/05/2027",
            "les mardis, toutes les 3 semaines, 8 h, à partir du 18/05/2027",
            [8, 29],
        ),
        (
            "3ème vendredi tous les 2 mois, 14h, depuis le 18/12/2026",
            "3e vendredi, tous les 2 mois, 14 h, à partir du 18/12/2026",
            [18],
        ),
        (
            "Trimestrielle, 1er jeudi, 14h, dès le 07/01/2027",
            "1er jeudi, tous les 3 mois, 14 h, à partir du 07/01/2027",
            [],
        ),
        ("1er lundi 8h; 3e jeudi 17h", "1er lundi du mois, 8 h ; 3e jeudi du mois, 17 h", [7, 17]),
        (
            "jeudi 17h jusqu'au 10 juin 2027; jeudi 8h dès le 20/6/2027",
            "tous les jeudis, 17 h, jusqu’au 10/06/2027 ; tous les jeudis, 8 h, à partir du 20/06/2027",
            [3, 10, 24],
        ),
    ],
)
def test_rhythm_is_parsed_from_french_text(typed, written, days_of_june_2027):
    assert normalise_spaces(clean_schedule(typed)) == written
    days = get_scheduled_days(parse_schedule(typed), date(2027, 6, 1), date(2027, 6, 30))
    assert [day.day for day in days] == days_of_june_2027


REFUSALS = {
    "un mardi sur deux, 18 h": "Ajoutez la date d’une séance",
    "un mardi sur deux, 18 h, à partir du 07/01/2027": "est un jeudi",
    "un mardi sur deux, semaines paires, 18 h": "une seule de ces formes",
    "mardi 18 h, bimensuel": "Précisez le jour du mois",
    "vendredi après-midi": "Il manque l’heure",
    "2 fois par semaine, lundi 8 h": "n’est pas reconnu",
    "jeudi": "Il manque l’heure",
    "17 h 30": "Il manque le jour",
    "jeudi 17 h sauf vacances scolaires": "indiquez des mois",
    "jeudi 17 h sauf de juin à août": "indiquez des mois",
    "du lundi au vendredi 8 h": "Indiquez chaque jour",
    "lundi à vendredi 8 h": "Indiquez chaque jour",
    "semaines paires, lundi 8 h et jeudi 17 h": "point-virgule",
    "1er lundi 8 h et jeudi 17 h": "point-virgule",
    "lundi 8 h et jeudi 17 h sauf août": "point-virgule",
    "3ème vendredi tous les 2 mois, 14 h": "Ajoutez la date d’une séance",
    "3e vendredi tous les 2 mois, 14 h, dès le 08/01/2027": "ne suit pas ce rythme",
    "vendredi tous les 2 mois, 14 h, dès le 08/01/2027": "Précisez le jour du mois",
    "jeudi 17 h et à la demande": "n’est pas reconnu",
    "tous les mois le mardi 17h": "Précisez le jour du mois",
    "mardi semaines paires et jeudi semaines impaires, 17h": "point-virgule",
    "1er jeudi et tous les lundis, 17h": "point-virgule",
    "lundi-vendredi 8h": "Indiquez chaque jour",
    "jeudi 17h sauf juin-septembre": "indiquez des mois",
    "jeudi 25 h": "entre 5 h et 22 h",
    "jeudi de 18 h à 17 h": "L’heure de fin",
    "jeudi 8 h ; 1er jeudi 17 h": "le même jour",
    " ; ": "Indiquez quand",
    "jeudi 8 h ; jeudi 17 h à partir du 01/09/2041": "le même jour",
    "jeudi 8 h à partir du 1er septembre": "une date complète",
    "jeudi 8 h à partir du 31/09/2027": "n’existe pas",
    "jeudi 8 h jusqu’au 31/08/2027": "le rythme suivant",
    "jeudi 8 h dès le 1/9/2027 jusqu’au 1/8/2027": "doit être postérieure",
    "un jeudi sur deux, toutes les 3 semaines, 8 h, dès le 07/01/2027": "une seule de ces formes",
    "1er jeudi, toutes les 2 semaines, 8 h, dès le 07/01/2027": "une seule de ces formes",
    "jeudi 8 h dès le 1/9/2027 dès le 2/9/2027": "une date complète",
    "jeudi 8 h, 9 h, 10 h": "point-virgule",
    "jeudi 8 h et 9 h": "point-virgule",
    "jeudi de 8 h à 8 h": "L’heure de fin",
    "jeudi 8 h 60": "entre 5 h et 22 h",
    "jeudi 4 h 59": "entre 5 h et 22 h",
    "jeudi semaines paires et impaires, 8 h": "point-virgule",
    "1er jeudi semaines paires, 8 h": "point-virgule",
    "tous les 1er lundi et jeudi, 8 h": "point-virgule",
    "semaines paires le lundi et le jeudi, 8 h": "point-virgule",
    "lundi et 3e jeudi, 8 h": "point-virgule",
    "variable": "n’est pas reconnu",
    "jeudi 8 h".ljust(301): "trop long",
}


def get_refusal(text):
    try:
        clean_schedule(text)
    except ValueError as error:
        return normalise_spaces(str(error))
    return ""


def test_ambiguous_rhythm_is_rejected():
    refusals = {typed: get_refusal(typed) for typed in REFUSALS}
    assert {typed: refusal for typed, refusal in refusals.items() if REFUSALS[typed] not in refusal} == {}


def test_rhythms_on_the_limits_are_accepted():
    texts = [
        "jeudi 8 h".ljust(300),
        "jeudi de 5 h à 22 h 59",
        "tous les 1er jeudis, 8 h",
        "le lundi et chaque jeudi, 8 h",
        "jeudi 8 h dès le 2/9/2027 jusqu’au 2/9/2027 ; lundi 8 h",
    ]
    assert [get_refusal(text) for text in texts] == [""] * len(texts)


def subsets_strategy(values, **sizes):
    return st.lists(st.sampled_from(values), unique=True, **sizes).map(
        lambda subset: tuple(sorted(subset, key=lambda value: value % 13))
    )


clauses = st.builds(
    lambda weekdays, begins, weeks, excluded_months, first: ScheduleClause(
        weekdays, begins, excluded_months=excluded_months, first=first, **weeks
    ),
    subsets_strategy(range(7), min_size=1, max_size=3),
    st.builds(time, st.integers(5, 22), st.integers(0, 59)),
    st.fixed_dictionaries({"ranks": subsets_strategy((1, 2, 3, 4, 5, LAST_IN_MONTH), max_size=3)})
    | st.fixed_dictionaries({"parity": st.integers(0, 1)}),
    subsets_strategy(range(1, 13), max_size=2),
    st.none() | st.dates(date(2026, 1, 1), date(2028, 1, 1)),
)


@given(clauses)
def test_formatted_rhythm_round_trips(clause):
    assert parse_schedule(str(clause)) == [clause]


@given(
    st.text(max_size=40)
    | st.lists(
        st.sampled_from(["jeudi", "1er", "8h", "17 h 30", "sauf", ";", "à", "août", "paires", "²h"])
    ).map(" ".join)
)
def test_any_text_parses_as_rhythm_or_gives_error_message(text):
    try:
        normalised = clean_schedule(text)
    except ValueError as error:
        assert str(error).endswith(".")
    else:
        assert clean_schedule(normalised) == normalised


@given(clauses, clauses, st.dates(date(2027, 1, 1), date(2027, 12, 31)))
def test_switched_rhythm_is_the_old_one_before_its_date_and_the_new_one_after(old, new, first):
    new = replace(new, first=None)
    schedule = switch_schedule(str(old), str(new), first)
    before = (first - timedelta(days=60), first - timedelta(days=1))
    after = (first, first + timedelta(days=60))
    for clause, period in ((old, before), (new, after)):
        assert list(get_scheduled_days(get_clauses(schedule), *period)) == list(
            get_scheduled_days([clause], *period)
        )
    assert drop_past_dates(schedule, first) == str(new)


def test_switch_to_a_fortnightly_rhythm_keeps_its_weeks():
    schedule = switch_schedule(
        "mardi 8 h", "un jeudi sur deux, 8 h, à partir du 07/01/2027", date(2027, 1, 11)
    )
    assert normalise_spaces(schedule).endswith("à partir du 21/01/2027")


@given(clauses.map(str) | st.text(max_size=400))
def test_rhythm_kept_as_text_is_valid_and_gives_no_date(text):
    schedule = keep_as_text(text)
    assert (clean_schedule(schedule), get_clauses(schedule)) == (schedule, [])


def test_fortnightly_rhythm_keeps_14_days_across_week_53():
    wordings = [
        "un jeudi sur deux, 17 h, à partir du 10/12/2026",
        "1 jeudi sur 2 17h depuis le 10 décembre 2026",
        "1 jeudi/2, 17h, dès le 10/12/2026",
        "tous les 15 jours le jeudi, 17 h, à partir du 10/12/2026",
        "Tous les quinze jours à partir du jeudi 10 décembre 2026, 17 h",
        "jeudi 17 h, une semaine sur deux, à compter du 10/12/2026",
        "toutes les 2 semaines, le jeudi à 17 h, à partir du 10/12/2026",
    ]
    (schedule,) = {clean_schedule(typed) for typed in wordings}
    assert schedule == clean_schedule(schedule) == "un jeudi sur deux, 17 h, à partir du 10/12/2026"
    assert get_winter_days(schedule) == ["10/12", "24/12", "07/01", "21/01"]


def test_fortnightly_rhythm_of_two_weekdays_keeps_them_in_the_same_week():
    schedule = clean_schedule("lundi et jeudi, 8 h, tous les 15 jours, à partir du 24/12/2026")
    assert get_winter_days(schedule) == ["24/12", "04/01", "07/01", "18/01", "21/01"]


@pytest.mark.parametrize(
    ("schedule", "by_week_number", "every_14_days"),
    [
        (EVEN_WEEKS, "10/12 24/12 14/01 28/01", "10/12 24/12 07/01 21/01"),
        (
            "jeudi des semaines impaires, 17 h",
            "03/12 17/12 31/12 07/01 21/01",
            "03/12 17/12 31/12 14/01 28/01",
        ),
    ],
)
def test_suggested_rhythm_keeps_december_and_moves_january(schedule, by_week_number, every_14_days):
    assert get_winter_days(schedule) == by_week_number.split()
    for on in (date(2026, 12, 1), date(2027, 1, 31)):
        assert get_winter_days(suggest_fortnightly_schedule(schedule, on)) == every_14_days.split()


@pytest.mark.parametrize(
    ("schedule", "on"),
    [
        (EVEN_WEEKS, date(2026, 11, 30)),
        (EVEN_WEEKS, date(2027, 2, 1)),
        (EVEN_WEEKS, date(2027, 12, 15)),
        ("tous les jeudis, 17 h", date(2026, 12, 15)),
        (f"{EVEN_WEEKS}, à partir du 04/01/2027", date(2026, 12, 15)),
        (f"{EVEN_WEEKS}, jusqu’au 03/01/2027 ; lundi 8 h dès le 04/01/2027", date(2026, 12, 15)),
    ],
)
def test_no_rhythm_is_suggested_when_week_53_changes_nothing(schedule, on):
    assert suggest_fortnightly_schedule(schedule, on) == ""


def test_interval_in_months_counts_from_its_first_session_across_the_years():
    schedule = parse_schedule("dernier jeudi, tous les 5 mois, 8 h, dès le 26/11/2026")
    assert list(get_scheduled_days(schedule, date(2026, 1, 1), date(2028, 2, 29))) == [
        date(2026, 11, 26), date(2027, 4, 29), date(2027, 9, 30), date(2028, 2, 24),
    ]  # fmt: skip


def test_board_on_demand_is_kept_as_text_within_the_length_of_the_field():
    assert clean_schedule("à la demande") == keep_as_text("à la demande")
    assert len(clean_schedule(keep_as_text("x" * 400))) == 300


def test_new_rhythm_may_be_neither_a_text_nor_dated():
    for new in (
        keep_as_text("variable"),
        "lundi 8 h ; jeudi 8 h jusqu’au 01/09/2027",
        "jeudi 8 h à partir du 01/09/2027",
    ):
        with pytest.raises(ValueError, match="Avec cette date"):
            switch_schedule("mardi 8 h", new, date(2027, 1, 11))


def test_switch_does_not_extend_a_rhythm_that_ends_before_it():
    current = "mardi 8 h jusqu’au 05/01/2027 ; lundi 8 h dès le 06/01/2027"
    clauses = get_clauses(switch_schedule(current, "jeudi 8 h", date(2027, 2, 1)))
    assert [clause.last for clause in clauses] == [date(2027, 1, 5), date(2027, 1, 31), None]


def test_dates_that_still_matter_are_not_dropped():
    for schedule in (
        clean_schedule("mardi 8 h jusqu’au 02/03/2027 ; lundi 8 h dès le 03/03/2027"),
        clean_schedule("1er jeudi, tous les 3 mois, 14 h, dès le 07/01/2027"),
        keep_as_text("variable"),
    ):
        assert drop_past_dates(schedule, date(2027, 3, 2)) == schedule
