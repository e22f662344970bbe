"""« Mon agenda »: what it holds, who is offered it, and how its links end."""

import re
from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from icalendar import Calendar

from association.governance.models import Body, Mandate, Meeting, Participant
from association.groups.models import GroupMeeting
from association.merging.services.merging import merge
from association.people.models import Person, PersonEmail
from association.people.personal_calendar.services import (
    CalendarFeedLink,
    CalendarPageLink,
)
from association.people.personal_calendar.sources import get_personal_events
from care.boards.services.following import follow_board
from care.models import BoardsPage
from cms.backoffice.roles import Role
from cms.core.modules import Module
from cms.mail.models import Message
from cms.mail.personal_links import has_personal_link
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.groups.helpers import create_planned_meeting
from tests.calendar_client import CalendarClient
from tests.care import factories as care_factories
from tests.clock import advance_clock
from tests.cms.backoffice.helpers import get_html
from tests.public_site import make_site
from tests.queries import count_page_queries
from tests.shared_fixtures import shared_fixture
from tests.training import factories as training_factories
from tests.training.registration.helpers import create_registration
from training.registration.services.notifications import send_registration_email

pytestmark = pytest.mark.django_db

EMAIL = "anne@chu.invalid"


@shared_fixture
def anne():
    care_factories.create_pages(make_site().home)
    return factories.create_person(first_name="Anne", last_name="Martin", email=EMAIL)


def get_events(person):
    return get_personal_events(person, timezone.now())


def get_feed_path(person):
    return CalendarFeedLink.get_current(person).path


def create_body_meeting(body, **participant):
    """Store a convened meeting with one participant, and return that participant."""
    meeting = governance_factories.create_draft_meeting(body)
    Meeting.objects.filter(pk=meeting.pk).update(state="convened", convened_at=timezone.now())
    return Participant.objects.create(meeting=meeting, invited_at=timezone.now(), **participant)


def test_invitations_offer_a_feed_of_the_same_events(client, anne):
    assembly = governance_factories.create_assembly(colleges=["Cliniques"], per_college=1)
    person = assembly.participants.get().person
    create_planned_meeting(factories.create_group_role(person=person).group)
    session = training_factories.create_two_day_session(training_factories.create_course())
    send_registration_email(create_registration(session, person=person), "confirmed", 1)

    feed_urls = set()
    for kind in ("governance.convocation", "groups.convocation", "registration.confirmed"):
        (request_path,) = re.findall(r"/mon-agenda/[^\s)>]*", Message.objects.get(kind=kind).text)
        assert request_path == "/mon-agenda/", "a reply quotes no link to the calendar"
        client.post(request_path, {"email": person.preferred_email.upper()})
        message = Message.objects.filter(kind="people.calendar_link").latest("pk")
        assert (message.address, message.reply_to) == (person.preferred_email, "")
        page = client.get(re.search(r"/mon-agenda/[^/]+/", message.text)[0])
        feed_urls.add(page.context["feed_url"])
    (feed_url,) = feed_urls
    assert "Réunion de printemps" in page.text
    assert "cid=webcal%3A%2F%2Ftestserver%2Fmon-agenda%2Fflux%2F" in page.text

    response = client.get(feed_url)
    events = Calendar.from_ical(response.content).walk("VEVENT")
    invited = CalendarClient.from_outbox(person.preferred_email).events
    assert len(events) == 4
    assert {event["uid"]: event.start for event in events} == {
        event.uid: event.starts_at for event in invited
    }
    assert not has_personal_link(response.text.replace("\r\n ", ""))
    assert "no-store" in response["Cache-Control"]
    assert get_events(anne) == []


def test_query_count_is_constant_and_disabled_modules_are_left_out(client, anne, disable_modules):
    body = governance_factories.create_bodies()[Body.Kind.ASSEMBLY]
    counts = []
    for title in ("Sein", "Thorax"):
        create_planned_meeting(factories.create_group_role(person=anne).group)
        create_body_meeting(body, person=anne, is_guest=True, vote_weight=0)
        course = training_factories.create_course(title, team=False)
        create_registration(training_factories.create_session(course), person=anne)
        follow_board(board=care_factories.create_board(title), person=anne)
        counts.append(count_page_queries(client, get_feed_path(anne)))
    assert counts[0] == counts[1]

    disable_modules(Module.GOVERNANCE, Module.TRAINING, Module.DIRECTORIES)
    assert [event.uid.partition("-")[0] for event in get_events(anne)] == ["reunion", "reunion"]
    assert "RCP" not in client.get(CalendarPageLink(anne).path).text


def test_group_meetings_exclude_drafts_cancellations_and_former_members(anne):
    group = factories.create_group_role(person=anne).group
    meeting = create_planned_meeting(group)
    create_planned_meeting(group, days=11, convened=False)
    cancelled = create_planned_meeting(group, days=12)
    GroupMeeting.objects.filter(pk=cancelled.pk).update(state="cancelled")
    assert [event.starts_at for event in get_events(anne)] == [meeting.starts_at]
    group.roles.update(end_on=factories.today() + timedelta(days=5))
    assert get_events(anne) == []


def test_body_meeting_is_for_the_holder_and_the_expected_deputy(anne):
    body = governance_factories.create_bodies()[Body.Kind.BOARD]
    seat = governance_factories.create_seat(body)
    governance_factories.create_mandate(seat, anne)
    deputy = governance_factories.create_mandate(seat, kind=Mandate.Kind.DEPUTY).person
    participant = create_body_meeting(body, seat=seat, person=anne)
    assert len(get_events(anne)) == 1
    assert get_events(deputy) == []

    participant.answers.create(kind="deputy", deputy=deputy, via="link")
    assert len(get_events(deputy)) == 1
    participant.answers.create(kind="absent", deputy=deputy, via="link")
    assert get_events(deputy) == []

    Meeting.objects.update(state="cancelled")
    assert get_events(anne) == []
    Meeting.objects.update(state="convened")
    Mandate.objects.filter(person=anne).update(end_on=factories.today())
    assert get_events(anne) == []


def test_course_needs_a_confirmed_seat(anne):
    course = training_factories.create_course(team=False)
    for state in ("pending", "waiting", "cancelled"):
        create_registration(training_factories.create_session(course), state, person=anne)
    assert get_events(anne) == []


def test_board_is_followed_and_dropped_without_an_account(client, anne):
    board = care_factories.create_board(video_url="https://visio.invalid/rcp")
    path = reverse("followed_boards", args=[CalendarPageLink(anne).token])
    draft = care_factories.create_draft_board("Brouillon")
    assert "ne figure pas dans l’annuaire" in get_html(client.post(path, {"board": draft.pk}))
    client.post(path, {"board": board.pk})
    assert "Ne plus suivre" in client.get(path).text

    first, *others = get_events(anne)
    assert first.summary == str(board)
    assert "visio.invalid" not in repr(first)
    board.sessions.filter(starts_at=first.starts_at).update(state="cancelled")
    assert get_events(anne) == others

    BoardsPage.objects.update(live=False)
    assert get_events(anne) == []
    client.post(path, {"unfollow": board.pk})
    assert not anne.followed_boards.exists()


def test_registration_by_a_third_party_offers_no_calendar(anne):
    PersonEmail.objects.update(source=PersonEmail.FROM_TRAINING)
    session = training_factories.create_session(training_factories.create_course(team=False))
    message = send_registration_email(create_registration(session, person=anne), "confirmed", 1)
    assert "/mon-agenda/" not in message.html


def test_feed_link_only_reads(client, anne):
    feed = CalendarFeedLink.get_current(anne)
    assert client.post(feed.path).status_code == 405
    for name in ("personal_calendar", "followed_boards"):
        assert client.get(reverse(name, args=[feed.token])).status_code == 404


def test_changing_the_address_ends_former_links_even_those_of_a_duplicate(client, anne):
    duplicate = factories.create_person(first_name="Anne", last_name="Martin")
    board = care_factories.create_entry()
    board.followers.add(anne, duplicate)
    page_path = CalendarPageLink(anne).path
    former_paths = [page_path, get_feed_path(anne), get_feed_path(duplicate)]
    merge(model=Person, survivor_id=anne.pk, absorbed_id=duplicate.pk, user=None)
    assert list(board.followers.all()) == [anne]
    assert {client.get(path).status_code for path in former_paths} == {200}

    page = client.post(page_path, follow=True)
    assert client.get(page.context["feed_url"]).status_code == 200
    assert {client.get(path).status_code for path in former_paths} == {404}


def test_staff_revoke_the_address(staff_client, anne):
    token = CalendarFeedLink.get_current(anne).token
    staff_client(Role.MEMBERSHIP_ADMINISTRATOR).post(reverse("person:revoquer-agenda", args=[anne.pk]))
    assert CalendarFeedLink.load(token) is None


def test_espace_leads_to_the_same_pages(client, anne):
    anne.user = factories.UserFactory()
    anne.save()
    client.force_login(anne.user)
    assert reverse("espace_calendar") in client.get("/espace/").text
    assert get_feed_path(anne) in client.get(reverse("espace_calendar"), follow=True).text
    board = care_factories.create_entry()
    page = client.get(reverse("espace_follow_board"), {"rcp": board.pk}, follow=True)
    assert f'value="{board.pk}" selected' in page.text


def test_page_link_expires_and_the_feed_does_not(client, anne):
    page_path = CalendarPageLink(anne).path
    feed_path = get_feed_path(anne)
    advance_clock(timezone.now() + timedelta(days=31))
    assert "Recevoir un nouveau lien" in client.get(page_path).text
    assert client.get(feed_path).status_code == 200
