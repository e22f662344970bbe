"""Tests of the agenda: upcoming and past events, filters, iCalendar, and entries from other apps."""

from datetime import UTC, datetime, timedelta

import pytest
from django.core.exceptions import ImproperlyConfigured, ValidationError
from django.utils import timezone
from hypothesis import example, given
from hypothesis import strategies as st
from icalendar import Calendar

from cms.core.query_filters import UnknownChoiceError
from cms.mail.calendar import build_calendar
from cms.site.pages import agenda
from cms.site.pages.agenda import registry
from cms.site.pages.agenda.calendar_events import to_calendar_events
from cms.site.pages.agenda.listing import AgendaFilters, group_entries_by_month
from cms.site.pages.models import EventIndexPage, EventPage, Theme
from cms.site.pages.serving import scheduled_changes
from tests.public_site import PARIS, add_event, add_page, get_future_datetime, restrict_to_signed_in
from tests.shared_fixtures import shared_fixture


@shared_fixture
def index(site):
    return add_page(site.home, EventIndexPage(title="Agenda", slug="agenda"))


def calendar_at(client, path):
    response = client.get(path)
    assert response.status_code == 200
    assert response.headers["Content-Type"] == "text/calendar; charset=utf-8"
    return Calendar.from_ical(response.content)


def test_upcoming_and_past_events_are_separate(client, index):
    add_event(index, "Demain", days=1)
    add_event(index, "Plus tard", days=40)
    add_event(index, "Hier", days=-1)
    upcoming = client.get("/agenda/").text
    assert upcoming.index("Demain") < upcoming.index("Plus tard")
    assert "Hier" not in upcoming
    past = client.get("/agenda/?quand=passes").text
    assert "Hier" in past
    assert "Demain" not in past


def test_cached_pages_expire_when_event_ends(index, trainings):
    now = timezone.now()
    add_event(index, starts_at=now - timedelta(hours=1), ends_at=now + timedelta(hours=1))
    add_event(index, "Plus tard", days=2)
    assert scheduled_changes.get_next_change(now) == now + timedelta(hours=1)
    assert scheduled_changes.get_next_change(now + timedelta(hours=1)) == get_future_datetime(2, hour=17)
    assert scheduled_changes.get_next_change(get_future_datetime(2, hour=17)) == get_future_datetime(
        3, hour=17
    ), "another app's dates too"


def test_events_are_grouped_by_month(client, index):
    add_event(
        index,
        starts_at=datetime(2031, 3, 4, 9, 0, tzinfo=PARIS),
        ends_at=datetime(2031, 3, 4, 12, 0, tzinfo=PARIS),
    )
    page = client.get("/agenda/").text
    assert "Mars 2031</h2>" in page
    assert 'datetime="2031-03-04"' in page and "mardi, 9 h – 12 h" in page


def test_agenda_filters_by_audience_and_theme(client, index):
    thorax = Theme.objects.get(slug="thorax")
    add_event(index, "Pour les soignants", audience="professionals")
    add_event(index, "Pour les patients", audience="patients")
    themed = add_event(index, "Pour tous")
    themed.themes.add(thorax)
    themed.save_revision().publish()
    for_patients = client.get("/agenda/?public=patients").text
    assert "Pour les patients" in for_patients
    assert "Pour tous" in for_patients
    assert "Pour les soignants" not in for_patients
    on_thorax = client.get("/agenda/?theme=thorax").text
    assert "Pour tous" in on_thorax
    assert "Pour les patients" not in on_thorax
    assert "Rien ne correspond" in client.get("/agenda/?public=patients&theme=sarcome").text.replace(
        "Pour tous", ""
    )


def test_agenda_refuses_unknown_filters_and_tolerates_the_rest(client, index):
    add_event(index)
    for query in ["public=x", "theme=" + "é" * 5000]:
        assert client.get(f"/agenda/?{query}").status_code == 404, query
    for query in ["quand=%00", "page=9999", "page=²"]:
        assert "Journée régionale" in client.get(f"/agenda/?{query}").text, query


def test_event_shows_dates_place_organiser_and_registration(client, index):
    event = add_event(
        index,
        place="Salle des fêtes, Albi",
        organiser="Ligue contre le cancer",
        external_url="https://exemple.invalid/journee",
        registration_url="https://exemple.invalid/inscription",
        starts_at=datetime(2031, 7, 1, 9, 0, tzinfo=PARIS),
        ends_at=datetime(2031, 7, 3, 17, 30, tzinfo=PARIS),
    )
    page = client.get(event.url).text
    assert "mardi 1er juillet</time> à 9 h au" in page
    assert "jeudi 3 juillet 2031</time> à 17 h 30" in page
    for expected in (
        "Salle des fêtes, Albi",
        "Ligue contre le cancer",
        "S’inscrire",
        "Ajouter à mon agenda",
    ):
        assert expected in page
    assert 'href="https://exemple.invalid/inscription"' in page


def test_cancelled_event_is_labelled_everywhere(client, index):
    event = add_event(
        index,
        cancelled=True,
        cancelled_note="Reporté au printemps.",
        registration_url="https://exemple.invalid/",
    )
    page = client.get(event.url).text
    assert "Cet événement est annulé" in page
    assert "Reporté au printemps." in page
    assert "<title>Annulé – Journée régionale" in page
    assert "S’inscrire" not in page
    assert "Annulé</span>" in client.get("/agenda/").text
    assert "Prochains événements" not in client.get("/").text
    (vevent,) = calendar_at(client, "/agenda/agenda.ics").walk("VEVENT")
    assert str(vevent["status"]) == "CANCELLED"
    assert str(vevent["summary"]) == "ANNULÉ – Journée régionale"


def test_past_event_offers_no_registration(client, index):
    event = add_event(index, days=-3, registration_url="https://exemple.invalid/")
    page = client.get(event.url).text
    assert "Cet événement est passé" in page
    assert "S’inscrire" not in page


def test_an_event_cannot_end_before_it_starts(index):
    event = EventPage(
        title="À rebours", slug="a-rebours", starts_at=get_future_datetime(5), ends_at=get_future_datetime(4)
    )
    with pytest.raises(ValidationError, match="La fin ne peut pas précéder le début"):
        event.clean()


def test_home_page_shows_next_events(client, index):
    for number in range(6):
        add_event(index, f"Rendez-vous {number}", days=number + 1)
    page = client.get("/").text
    assert "Prochains événements" in page
    assert "Rendez-vous 3" in page
    assert "Rendez-vous 5" not in page


# iCalendar export


def test_event_exports_to_icalendar(client, index):
    event = add_event(
        index,
        "Journée ; « soins »",
        place="Albi",
        address="1 rue de l’Exemple\n81000 Albi",
        summary="Une journée.",
    )
    calendar = calendar_at(client, f"{event.url}rendez-vous.ics")
    (vevent,) = calendar.walk("VEVENT")
    assert str(vevent["summary"]) == "Journée ; « soins »"
    assert vevent["dtstart"].to_ical().endswith(b"Z")
    assert vevent["dtstart"].dt == event.starts_at
    assert vevent["dtend"].dt == event.ends_at
    assert str(vevent["location"]) == "Albi, 1 rue de l’Exemple 81000 Albi"
    assert str(vevent["url"]) == f"http://testserver{event.url}"
    assert not calendar.walk("VTIMEZONE")


def test_icalendar_uid_is_stable_and_sequence_increases(client, index):
    event = add_event(index)
    (before,) = calendar_at(client, f"{event.url}rendez-vous.ics").walk("VEVENT")
    event.title = "Nouveau titre"
    event.slug = "nouvelle-adresse"
    event.save_revision().publish()
    EventPage.objects.filter(pk=event.pk).update(last_published_at=timezone.now() + timedelta(hours=1))
    event.refresh_from_db()
    (after,) = calendar_at(client, f"{event.url}rendez-vous.ics").walk("VEVENT")
    assert before["uid"] == after["uid"]
    assert after["sequence"] > before["sequence"]


def test_all_day_events_have_no_time_in_icalendar(client, index):
    event = add_event(
        index,
        all_day=True,
        starts_at=datetime(2031, 6, 2, 0, 0, tzinfo=PARIS),
        ends_at=datetime(2031, 6, 3, 0, 0, tzinfo=PARIS),
    )
    (vevent,) = calendar_at(client, f"{event.url}rendez-vous.ics").walk("VEVENT")
    assert vevent["dtstart"].dt.isoformat() == "2031-06-02"
    assert vevent["dtend"].dt.isoformat() == "2031-06-04"
    assert "à 0 h" not in client.get(event.url).text


def test_icalendar_feed_includes_recently_ended_events(client, index):
    for title, days in (("À venir", 5), ("Hier", -1), ("L’an dernier", -300)):
        add_event(index, title, days=days)
    calendar = calendar_at(client, "/agenda/agenda.ics")
    assert {str(vevent["summary"]) for vevent in calendar.walk("VEVENT")} == {"À venir", "Hier"}
    assert str(calendar["x-wr-calname"]) == "Réseau d’essai – Agenda"


def test_private_events_stay_out_of_every_list(client, index):
    event = add_event(index, "Réunion réservée")
    restrict_to_signed_in(event)
    for path in ("/agenda/", "/agenda/agenda.ics", "/"):
        assert "Réunion réservée" not in client.get(path).text
    assert client.get(f"{event.url}rendez-vous.ics").status_code == 404


@given(
    title=st.text(alphabet=st.characters(blacklist_categories=("Cs", "Cc")), min_size=1, max_size=200),
    start=st.datetimes(datetime(2020, 1, 1), datetime(2040, 1, 1), timezones=st.just(UTC)),  # noqa: DTZ001
    length=st.timedeltas(timedelta(0), timedelta(days=30)),
)
@example(title="Nuit", start=datetime(2036, 10, 26, 0, 30, tzinfo=UTC), length=timedelta(hours=1))
@example(title="Dossier C:\\Notes\\n", start=datetime(2026, 1, 1, tzinfo=UTC), length=timedelta(0))
def test_any_event_round_trips_through_icalendar(title, start, length):
    entry = agenda.AgendaEntry(
        uid="a@b", title=title, starts_at=start, ends_at=start + length, url="/agenda/x/", changed_at=start
    )
    events = to_calendar_events([entry])
    data = build_calendar(events)
    (vevent,) = Calendar.from_ical(data).walk("VEVENT")
    assert str(vevent["summary"]) == title
    assert vevent["dtstart"].dt == start.replace(microsecond=0)
    assert all(len(line) <= 75 for line in data.split(b"\r\n"))


# Entries from other apps


@pytest.fixture
def trainings(monkeypatch):
    """Register an agenda source with one training, and return the searches that it receives."""
    monkeypatch.setattr(registry, "_sources", dict(registry._sources))
    searches = []

    def entries(search, request):
        searches.append(search)
        if search.past:
            return []
        return [
            agenda.AgendaEntry(
                uid="formation-1@exemple",
                title="Annonce en cancérologie",
                starts_at=get_future_datetime(3),
                ends_at=get_future_datetime(3, hour=17),
                url="/formations/annonce/",
                kind="Formation",
                audience="professionals",
            )
        ]

    agenda.register(
        agenda.AgendaSource(
            "trainings", entries=entries, next_change=lambda after: get_future_datetime(3, hour=17)
        )
    )
    return searches


def test_training_is_listed_among_events(client, index, trainings):
    add_event(index, "Après la formation", days=9)
    page = client.get("/agenda/?public=professionals").text
    assert page.index("Annonce en cancérologie") < page.index("Après la formation")
    assert 'href="/formations/annonce/"' in page
    assert "Annonce en cancérologie" in client.get("/").text
    assert "formation-1@exemple" in client.get("/agenda/agenda.ics").text
    assert trainings[0].audiences == ("professionals", "everyone")


def test_duplicate_agenda_source_is_rejected(trainings):
    with pytest.raises(ImproperlyConfigured):
        agenda.register(
            agenda.AgendaSource(
                "trainings", entries=lambda search, request: [], next_change=lambda after: None
            )
        )


# Rules


@given(st.dictionaries(st.sampled_from(["public", "theme", "quand"]), st.text(max_size=20)))
def test_any_query_string_parses_to_a_search_or_is_refused(parameters):
    try:
        search = AgendaFilters(parameters).search(datetime(2026, 1, 1, tzinfo=UTC))
    except UnknownChoiceError:
        assert parameters.get("public") or parameters.get("theme")
        return
    assert not parameters.get("theme")
    assert search.theme is None
    assert search.past == (parameters.get("quand") == "passes")


@given(st.lists(st.datetimes(timezones=st.just(UTC), min_value=datetime(2000, 1, 1)), max_size=30))  # noqa: DTZ001
def test_every_entry_appears_once_in_its_month(starts):
    entries = [agenda.AgendaEntry(str(n), "t", start, start, "/") for n, start in enumerate(sorted(starts))]
    months = group_entries_by_month(entries)
    assert [entry for _, month_entries in months for entry in month_entries] == entries
    assert len({month for month, _ in months}) == len(months)


def test_all_day_event_lasts_until_end_of_day(client, index):
    today = get_future_datetime(0, hour=0).replace(minute=0)
    add_event(index, "Journée sans tabac", starts_at=today, ends_at=today, all_day=True)
    assert "Journée sans tabac" in client.get("/agenda/").text
