"""The reading of the columns and the dates of a connection report. See also ../test_connection_log.py."""

from datetime import UTC, date, datetime, timedelta

import pytest

from training.registration.rules.connection_reports import (
    UnreadableReportError,
    get_connections,
    parse_report,
    parse_timestamps,
)

DAY = date(2027, 1, 29)
NINE = datetime(2027, 1, 29, 9, tzinfo=UTC)


def parse(*lines):
    return parse_report([(number, line.split(";")) for number, line in enumerate(lines, 1)])


def list_spans(*lines):
    """Return the minutes after nine o'clock at which each connection starts and ends, and its length."""
    report = parse(*lines)
    connections = get_connections(report, parse_timestamps(report.timestamps, DAY, UTC).moments, NINE)
    minute = timedelta(minutes=1)
    return [
        ((row.start - NINE) // minute, (row.end - NINE) // minute, row.duration // minute)
        for row in connections.values()
    ]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("29/01/27 12:05 AM", "2027-01-29 00:05:00"),
        ("29/01/27 12:05 PM", "2027-01-29 12:05:00"),
        ("29/01/27 1:05:30 p.m.", "2027-01-29 13:05:30"),
        ("29/01/27 13:05 AM", "2027-01-29 13:05:00"),
        ("31/01/27 9h05", "2027-01-31 09:05:00"),
        ("1/29/2000 9:05", "2000-01-29 09:05:00"),
        ("2027-01-29T09:05:00+01:00", "2027-01-29 08:05:00"),
        ("mardi 2 févr. 2027 9:05", "2027-02-02 09:05:00"),
        ("29/01/27 9:05".ljust(50), "2027-01-29 09:05:00"),
    ],
)
def test_timestamp_is_read_in_each_format(text, expected):
    assert f"{parse_timestamps([text], DAY, UTC).moments[text]:%F %T}" == expected


@pytest.mark.parametrize(
    "text", ["29/01/1999 9:05", "29/01/2100 9:05", "9:05", "29 janvier 9:05", "29/01/27 9:05".ljust(51)]
)
def test_implausible_timestamp_is_refused(text):
    with pytest.raises(UnreadableReportError, match="illisible"):
        parse_timestamps([text], DAY, UTC)


def test_month_comes_first_if_only_that_gives_the_day_to_one_timestamp():
    parsed = parse_timestamps(["03/04/27 9:00", "03/05/27 9:00"], date(2027, 3, 4), UTC)
    assert parsed.is_month_assumed_first


@pytest.mark.parametrize(
    "headings", ["Salle;Minutes", "Durée du nom;Salle", "Sujet;Nom;Minutes", "Nom;Durée (heures)"]
)
def test_table_without_people_or_without_minutes_is_refused(headings):
    with pytest.raises(UnreadableReportError, match="ne donne pas"):
        parse(headings, "10;10;10")


@pytest.mark.parametrize(
    ("headings", "cells", "name", "email"),
    [
        ("E-mail;Minutes", "A@chu.invalid;10", "", "a@chu.invalid"),
        ("Nom de la salle;Participant;Minutes", "Atelier;Anne Roux;10", "Anne Roux", ""),
        ("Participant;Prénom;Minutes", "Anne Roux;Anne;10", "Anne Roux", ""),
        ("Participant;Nom;Minutes", "Anne Roux;Roux;10", "Anne Roux", ""),
        ("Nom;Prénom;Minutes", "Roux;Anne;10", "Anne Roux", ""),
        ("Nom;Minutes", "Nom 1;10 minutes", "Nom 1", ""),
        ("Nom;Minutes", "1. Anne;10", "1. Anne", ""),
        (
            "Sujet;E-mail;Minutes;Nom d’origine;E-mail;Minutes",
            "Soirée;h@x.invalid;99;Anne;a@x.invalid;10",
            "Anne",
            "a@x.invalid",
        ),
    ],
)
def test_person_is_read_from_the_right_columns(headings, cells, name, email):
    [line] = parse(headings, cells).lines
    assert (line.name, line.email, line.minutes) == (name, email, 10)


def test_dates_under_no_heading_or_a_heading_of_registration_or_duration_are_ignored():
    headings = "Nom;Minutes;;Inscription;Durée;Arrivée"
    [line] = parse(headings, "Anne;10;1/1/27 8:00;2/1/27 8:00;3/1/27 8:00;29/1/27 9:00").lines
    assert line.timestamps == ("29/1/27 9:00",)


def test_organiser_is_known_by_their_role():
    report = parse("Nom;Minutes;Rôle;Pays", "Anne;10;Organisateur;France", "Host;10;Participant;France")
    assert [line.is_organiser for line in report.lines] == [True, False]


def test_missing_duration_or_departure_is_worked_out_from_the_rest():
    spans = list_spans(
        "Nom;Arrivée;Départ;Minutes",
        "Anne;29/1/27 9:10;29/1/27 9:40;",
        "Zoé;29/1/27 9:20;;60",
        "Léa;29/1/27 9:30;29/1/27 9:30;0",
        "Noé;;;50",
    )
    assert spans == [(10, 40, 30), (20, 80, 60), (30, 30, 0), (10, 70, 50)]


def test_each_section_of_teams_replaces_the_previous_one_but_a_subtitle_does_not():
    report = parse(
        "2. Participants",
        "Nom;Minutes",
        "Anne;30",
        "3. Activités",
        "Nom;Minutes",
        "Anne;10",
        "Invités",
        "Anne;20",
    )
    assert [line.minutes for line in report.lines] == [10, 20]


def test_only_a_full_date_in_a_column_of_its_own_is_a_timestamp():
    [line] = parse("Nom;Minutes;Note", "29/1/27 9:00;10;salle 2 9:00").lines
    assert line.timestamps == ()
