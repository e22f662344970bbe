"""Tests that Teams, Zoom and Webex reports are parsed as downloaded and checked against the half-day."""

from datetime import UTC, date, time
from zoneinfo import ZoneInfo

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from cms.core.errors import BusinessRuleError
from tests import factories
from tests.shared_fixtures import shared_fixture
from training.catalogue.models import SessionSlot
from training.registration.connection_log import PossibleMatch, read_log
from training.registration.models import Registration

pytestmark = pytest.mark.django_db

ZOOM_HEADINGS = "Nom (nom original),E-mail,Heure d’arrivée,Heure de départ,Durée (minutes),En salle d’attente"
HOST = "Dr Paul Roux (Hôte),,29/01/2027 08:50:00,29/01/2027 12:35:00,225,Non"

TEAMS_ENGLISH = """1. Summary
Meeting title\tAnnonce, écoute, soutien
Attended participants\t2
Start time\t1/29/27, 8:50:00 AM
End time\t1/29/27, 12:40:00 PM
Meeting duration\t3h 50m
Average attendance time\t2h 40m

2. Participants
Name\tFirst Join\tLast Leave\tIn-Meeting Duration\tEmail\tParticipant ID (UPN)\tRole
Anne Martin (External)\t1/29/27, 8:50:00 AM\t1/29/27, 12:40:00 PM\t3h 50m\t\t\tAttendee
Durand, Zoé\t1/29/27, 9:00:00 AM\t1/29/27, 12:30:00 PM\t1h 30m\t\t\tAttendee

3. In-Meeting Activities
Name\tJoin Time\tLeave Time\tDuration\tEmail\tRole
Anne Martin (External)\t1/29/27, 8:50:00\u202fAM\t1/29/27, 12:40:00\u202fPM\t3h 50m\t\tAttendee
Durand, Zoé\t1/29/27, 9:00:00 AM\t1/29/27, 10:00:00 AM\t1h\t\tAttendee
Durand, Zoé\t1/29/27, 12:00:00 PM\t1/29/27, 12:30:00 PM\t30m\t\tAttendee

4. Meeting Engagement
Name\tEngagement Type\tTime
Durand, Zoé\tUnmuted\t1/29/27, 9:12:00 AM
"""
TEAMS_FRENCH = """1. Résumé
Titre de la réunion\tAnnoncer une maladie grave
Participants\t2
Heure de début\t29/01/27, 08:50:00
Heure de fin\t29/01/27, 12:40:00
Durée de la réunion\t3 h 50 min

2. Participants
Nom\tPremière arrivée\tDernier départ\tDurée de la réunion\tE-mail\tID du participant (UPN)\tRôle
Anne Martin (Externe)\t29/01/27, 08:50:00\t29/01/27, 12:40:00\t3 h 50 min\t\t\tParticipant
Dr Zoé Durand\t29/01/27, 09:00:00\t29/01/27, 12:30:00\t1 h 30 min\t\t\tParticipant

3. Activités en réunion
Nom\tType de salle\tNom de la salle\tHeure d’arrivée\tHeure de départ\tDurée\tE-mail\tRôle
Anne Martin (Externe)\tPrincipale\t\t29/01/27, 08:50:00\t29/01/27, 12:40:00\t3 h 50 min\t\tParticipant
Dr Zoé Durand\tPrincipale\t\t29/01/27, 09:00:00\t29/01/27, 10:00:00\t1 h\t\tParticipant
Réseau\tPrincipale\t\t29/01/27, 08:50:00\t29/01/27, 12:40:00\t3 h 50 min\t\tOrganisateur
Dr Zoé Durand\tAtelier\tSalle 1\t29/01/27, 12:00:00\t29/01/27, 12:30:00\t30 min\t\tParticipant
"""
ZOOM_ENGLISH = """Meeting ID,Topic,Start Time,End Time,User Email,Duration (Minutes),Participants
123 4567 8901,Annonce,01/29/2027 08:50:00 AM,01/29/2027 12:40:00 PM,reseau@exemple.invalid,230,2

Name (Original Name),User Email,Join Time,Leave Time,Duration (Minutes),Guest,In Waiting Room
iPhone (Anne Martin),,01/29/2027 08:50:00 AM,01/29/2027 12:40:00 PM,230,Yes,No
Zoé,Durand@exemple.invalid,01/29/2027 09:00:00 AM,01/29/2027 11:00:00 AM,120,Yes,Yes
Zoé,Durand@exemple.invalid,01/29/2027 11:00:00 AM,01/29/2027 12:30:00 PM,90,Yes,No
"""
ZOOM_FRENCH = """Sujet,ID,Hôte,Durée (minutes),Heure de début,Heure de fin,Participants
Annonce,123 4567 8901,Réseau,230,29/01/2027 08:50:00 AM,29/01/2027 12:40:00 PM,2

Nom (nom original),Adresse e-mail,Heure d’arrivée,Heure de départ,Durée (minutes),Invité,Salle d’attente
Anne Martin,,29/01/2027 08:50:00 AM,29/01/2027 12:40:00 PM,230,Oui,Non
Zoé Durand,,29/01/2027 09:00:00 AM,29/01/2027 11:00:00 AM,120,Oui,Oui
Zoé Durand,,29/01/2027 11:00:00 AM,29/01/2027 12:30:00 PM,90,Oui,Non
"""
ZOOM_UNIQUE_USERS = """Meeting ID,Topic,Start Time,End Time,User Email,Duration (Minutes),Participants
1234567890,Annonce,29/01/27 09:00,29/01/27 12:30,,210,2
,,,,,,
Name (Original Name),User Email,Total Duration (Minutes),Guest,,,
Anne Martin,,210,Yes,,,
Zoé Durand,,90,Yes,,,
"""
ZOOM_WEBINAR = """Attendee Report
Report Generated:,"Feb 2, 2027 6:26 PM"
Topic,Webinar ID,Actual Start Time,Actual Duration (minutes),# Registered
Annonce,123 4567 8901,"Jan 29, 2027 8:50 AM",230,3
Panelist Details,
Attended,User Name (Original Name),Email,Join Time,Leave Time,Time in Session (minutes),Country/Region Name
Yes,Anne Martin,,"Jan 29, 2027 08:50:00","Jan 29, 2027 12:40:00",230,France
Attendee Details,
Attended,User Name,First Name,Last Name,Email,Registration Time,Join Time,Leave Time,Time in Session (minutes)
Yes,ZD,Zoé,Durand,zd@chu.invalid,"Jan 4, 2027 10:00:00","Jan 29, 2027 11:00:00","Jan 29, 2027 12:00:00",60
Yes,ZD,,,zd@chu.invalid,,"Jan 29, 2027 12:00:00","Jan 29, 2027 12:30:00",30
No,LP,Léa,Petit,,"Jan 5, 2027 10:00:00",--,--,--
"""
TEAMS_WEBINAR = """1. Summary
Meeting title\tAnnonce

2. Participants
Name\tFirst Join\tLast Leave\tIn-Meeting Duration\tEmail\tRole\tRegistration Email\tRegistration Time
Anne Martin\t1/29/27, 8:50:00 AM\t1/29/27, 12:40:00 PM\t3h 50m\t\tAttendee\t\t
Tablette\t1/29/27, 9:00 AM\t1/29/27, 10:30 AM\t1h 30m\t\tAttendee\tDurand@exemple.invalid\t1/4/27 8:00

3. In-Meeting Activities
Name\tJoin Time\tLeave Time\tDuration\tEmail\tRole
Anne Martin\t1/29/27, 8:50:00 AM\t1/29/27, 12:40:00 PM\t3h 50m\t\tAttendee
Tablette\t\t1/29/27, 8:58:00 AM\t\t\tAttendee
Tablette\t1/29/27, 9:00:00 AM\t1/29/27, 10:30:00 AM\t1h 30m\t\tAttendee
"""
WEBEX_MEETING = 'Annonce\t"=""2027-01-29 09:00:00"""\t"=""2027-01-29 12:30:00"""'
WEBEX = (
    "Meeting Name\tMeeting Start Time\tMeeting End Time\tDisplay Name\tFirst Name\tLast Name\t"
    "Attendee Email\tJoin Time\tLeave Time\tAttendance Duration\n"
    f"{WEBEX_MEETING}\tAM\tAnne\tMartin\tN/A\t"
    '"=""2027-01-29 08:50:00"""\t"=""2027-01-29 12:40:00"""\t230 mins\n'
    f"{WEBEX_MEETING}\tZoé Durand\tN/A\tN/A\tN/A\t"
    '"=""2027-01-29 11:00:00"""\t"=""2027-01-29 12:30:00"""\t90 mins\n'
)
#: A report with one total for each person, under a summary that gives the date.
TOTALS = "Annonce;29/01/2027 09:00;29/01/2027 12:30\nNom;Minutes;"


@shared_fixture
def registrations():
    people = (
        factories.create_person(first_name="Anne", last_name="Martin"),
        factories.create_person(first_name="Zoé", last_name="Durand", email="durand@exemple.invalid"),
    )
    return [Registration(pk=person.pk, person=person) for person in people]


@pytest.fixture
def read(registrations):
    """Return a function that reads a log for Anne Martin and Zoé Durand, from 9:00 to 12:30."""

    def read(*lines, encoding="utf-8", day=date(2027, 1, 29), zone=None):
        file = SimpleUploadedFile("releve.csv", "\n".join(lines).replace("\n", "\r\n").encode(encoding))
        return read_log(
            file, registrations, SessionSlot(day=day, start=time(9), end=time(12, 30)), ["Paul Roux"], zone
        )

    return read


def get_results(log):
    return {row.person.last_name: (log.present[row], minutes) for row, minutes in log.minutes.items()}


@pytest.mark.parametrize(
    ("text", "encoding"),
    [
        pytest.param(TEAMS_ENGLISH, "utf-16", id="teams-english"),
        pytest.param(TEAMS_FRENCH, "utf-16", id="teams-french"),
        pytest.param(ZOOM_ENGLISH, "utf-8-sig", id="zoom-english"),
        pytest.param(ZOOM_FRENCH, "utf-8-sig", id="zoom-french"),
        pytest.param(ZOOM_FRENCH.replace(",", ";"), "cp1252", id="zoom-saved-by-excel"),
        pytest.param(ZOOM_UNIQUE_USERS, "utf-8", id="zoom-unique-users"),
        pytest.param(ZOOM_WEBINAR, "utf-8-sig", id="zoom-webinar"),
        pytest.param(TEAMS_WEBINAR, "utf-16", id="teams-webinar"),
        pytest.param(WEBEX, "utf-16", id="webex"),
    ],
)
def test_report_is_read_as_downloaded_and_only_for_its_own_day(read, text, encoding):
    log = read(text, encoding=encoding)
    assert get_results(log) == {"Martin": (True, 210), "Durand": (False, 90)}
    assert (log.unmatched_names, log.warnings, log.proves_absence) == ({}, [], True)
    with pytest.raises(BusinessRuleError, match=r"ne correspond pas à ces horaires.*29.janvier 2027"):
        read(text, encoding=encoding, day=date(2027, 1, 22))


def test_log_of_the_afternoon_is_refused_even_if_the_host_joined_early(read):
    with pytest.raises(BusinessRuleError, match="Ce relevé ne correspond pas à ces horaires"):
        read(
            ZOOM_HEADINGS,
            "Réseau,,29/01/2027 12:20:00,29/01/2027 17:00:00,280,Non",
            "Anne Martin,,29/01/2027 13:30:00,29/01/2027 17:00:00,210,Non",
        )


def test_time_on_another_day_or_in_waiting_room_is_not_counted(read):
    log = read(
        ZOOM_HEADINGS,
        HOST,
        "Anne Martin,,22/01/2027 09:00:00,22/01/2027 12:30:00,210,Non",
        "Zoé Durand,,29/01/2027 09:00:00,29/01/2027 12:00:00,180,Oui",
    )
    assert get_results(log) == {"Martin": (False, 0), "Durand": (False, 0)}


def test_log_of_a_whole_day_is_cut_to_the_half_day(read):
    log = read(
        ZOOM_HEADINGS,
        "Anne Martin,,2027-01-29T08:00:00Z,2027-01-29T16:00:00Z,480,Non",
        "Zoé Durand,,2027-01-29 12:00,2027-01-29 17:00,300,Non",
    )
    assert get_results(log) == {"Martin": (True, 210), "Durand": (False, 30)}


def test_whole_day_total_leaves_partial_attendance_undecided(read):
    log = read(TOTALS.replace("12:30", "16:00"), "Martin Anne;420", "Durand Zoé;210")
    assert get_results(log) == {"Martin": (True, 210), "Durand": (None, 0)}
    [undecided] = log.warnings
    assert "Durand" in undecided


@pytest.mark.parametrize(
    "lines", [("Nom;Minutes", "Anne Martin;210"), (ZOOM_HEADINGS, "Anne Martin,,9:00,,210,")]
)
def test_log_without_a_date_ticks_nobody(read, lines):
    log = read(*lines)
    assert (get_results(log), log.proves_absence) == ({"Martin": (None, 210)}, False)
    assert "personne n’est coché" in log.warnings[0]


@pytest.mark.parametrize(
    ("suffix", "offset", "zone"),
    [("", "", UTC), (" (UTC)", "", ZoneInfo("Indian/Reunion")), ("", "Z", ZoneInfo("Indian/Reunion"))],
)
def test_chosen_time_zone_applies_unless_the_log_states_its_own(read, suffix, offset, zone):
    log = read(f"Name,Join Time{suffix},Duration", f"Anne Martin,2027-01-29 08:00{offset},210", zone=zone)
    assert get_results(log) == {"Martin": (True, 210)}
    assert "de 9 h à 12 h" in log.period


def test_registration_email_is_not_used_for_guests_who_share_a_name(read):
    namesake = "Tablette\t1/29/27, 9:00 AM\t1/29/27, 9:05 AM\t5m\t\tAttendee\tautre@exemple.invalid\t"
    log = read(TEAMS_WEBINAR.replace("Time\nAnne", f"Time\n{namesake}\nAnne"))
    assert log.unmatched_names == {"Tablette": 90}


@pytest.mark.parametrize(
    ("text", "message"),
    [
        (
            "Full Name\tUser Action\tTimestamp\nAnne Martin\tJoined\t1/29/2027, 9:00:00 AM",
            "listes d’arrivées",
        ),
        ("2. Teilnehmer\t\nName\tDauer\nAnne Martin\t3 Std. 30 Min.", "Les autres langues"),
        (WEBEX.replace("Meeting Start", "Planned Start"), "plus de deux dates"),
    ],
)
def test_unsupported_log_is_refused_with_the_reason(read, text, message):
    with pytest.raises(BusinessRuleError, match=message):
        read(text)


def test_log_in_another_time_zone_marks_nobody_absent(read):
    log = read(ZOOM_HEADINGS, "Anne Martin,,29/01/2027 08:00:00,29/01/2027 11:30:00,210,Non")
    assert (get_results(log), log.proves_absence) == ({"Martin": (None, 150)}, False)
    assert "fuseau horaire" in log.warnings[0]


def test_log_that_matches_nobody_marks_nobody_absent(read):
    log = read(ZOOM_HEADINGS, HOST)
    assert (log.unmatched_names, log.proves_absence) == ({}, False)


@pytest.mark.parametrize(
    "name", ["Pr MARTIN Anne (Non vérifié)", "Anne Martin - CHU d’Albi", "IDE | Anne Martin"]
)
def test_name_with_title_or_remark_is_recognised(read, name):
    assert get_results(read(TOTALS, f"{name};210")) == {"Martin": (True, 210)}


@pytest.mark.parametrize(
    "name",
    ["Dr Martin", "A. Martin (Externe)", "Anne Martni", "amartin", "iPhone de Anne", "Marie-Anne Martin"],
)
def test_doubtful_name_is_asked_about_and_its_person_is_not_absent(read, name):
    log = read(
        ZOOM_HEADINGS,
        "Anne Martin,,29/01/2027 09:00,29/01/2027 09:10,10,Non",
        f"{name},,29/01/2027 09:10,29/01/2027 12:30,200,Non",
    )
    assert get_results(log) == {"Martin": (None, 10)}
    assert list(log.possible_matches.values()) == [PossibleMatch([name], 210)]


def test_long_connection_under_unknown_name_marks_nobody_absent(read):
    log = read(TOTALS, "Anne Martin;20", "33612345678;210")
    assert get_results(log) == {"Martin": (None, 20)}
    assert (log.unmatched_names, log.proves_absence) == ({"33612345678": 210}, False)


def test_ambiguous_date_read_month_first_gives_warning(read):
    lines = ZOOM_HEADINGS, "Anne Martin,,03/04/2027 09:00,03/04/2027 12:30,210,Non"
    assert read(*lines, day=date(2027, 4, 3)).warnings == []
    assert "le mois avant le jour" in read(*lines, day=date(2027, 3, 4)).warnings[0]


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("Anne Martin,,29 Jänner 27 2027 09:00,,210,Non", "date .* est illisible"),
        ("Anne Martin,,31/02/2027 09:00,,210,Non", "date .* est illisible"),
        ("Anne Martin,,29/01/2027 09:00,,,Non", "Ligne 3.*durée de connexion est absente"),
        ("Anne Martin,,,,longtemps,Non", "Ligne 3.*durée de connexion est absente"),
        ("Anne Martin,,29/01/2027 12:30,29/01/2027 09:00,210,Non", "Ligne 3.*départ précède"),
        ("Anne Martin,,29/01/2027 09:00,,210,Ja", "Ligne 3.*salle d’attente"),
    ],
)
def test_log_with_unreadable_line_is_refused(read, line, message):
    with pytest.raises(BusinessRuleError, match=message):
        read(ZOOM_HEADINGS, HOST, line)
