"""Tests of date polls, through the page of a governing body."""

from importlib import import_module
from types import SimpleNamespace
from unittest.mock import MagicMock

import pytest
from django.urls import reverse

from association.governance.bodies.services.proposed_bodies import create_default_bodies
from association.governance.models import Body, Mandate, Meeting, Seat
from association.meetings.models import DatePoll, DatePollInvitee
from association.meetings.request_kinds import DatePollLink
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.groups.helpers import in_days
from tests.cms.backoffice.helpers import get_html
from tests.public_site import make_site

pytestmark = pytest.mark.django_db


@pytest.fixture
def post(staff_client):
    """A function that submits the poll page of a board of two, by default with two valid dates."""
    make_site()
    board = create_default_bodies(on=in_days(-30))[Body.Kind.BOARD]
    for name in ("Anne", "Marc"):
        person = factories.create_person(first_name=name, email=f"{name.lower()}@essais.invalid")
        seat = Seat.objects.create(body=board, label=name, start_on=in_days(-30))
        Mandate.objects.create(seat=seat, person=person, start_on=in_days(-30))
    client = staff_client(Role.GOVERNANCE_SECRETARY)
    dates = {"day_1": in_days(40), "begins_1": "18:00", "ends_1": "19:00", "day_2": in_days(41)}
    return lambda action, query="", **data: client.post(
        reverse("body:sondage", args=[board.pk]) + query,
        {"action": action, "title": "Conseil de rentrée"} | dates | data,
        follow=True,
    )


def get_keys():
    return [slot.key for slot in DatePoll.objects.get().slots]


def test_poll_is_sent_once_answered_and_turned_into_one_meeting(post, client):
    post("open")
    post("open")
    emails = Message.objects.filter(kind="meetings.date_poll")
    assert emails.count() == 2
    link = DatePollLink(DatePollInvitee.objects.get(person__first_name="Anne")).path
    first, second = get_keys()
    assert "Choisissez parmi" in get_html(client.post(link, {first: "7"}))
    client.post(link, {first: "no", second: "if_needed"})
    assert "un e-mail aujourd’hui" in get_html(post("remind"))
    DatePollInvitee.objects.update(sent_at=None)
    page = post("remind")
    assert "enregistrée pour 1" in get_html(page)
    assert page.context["form"]["slot"].initial == second
    assert "0 oui, 1 si besoin" in " ".join(get_html(page).split())
    for _ in range(2):
        post("choose", slot=second, link="https://visio.invalid/")
    meeting = Meeting.objects.get()
    assert (meeting.title, meeting.day, meeting.mode) == ("Conseil de rentrée", in_days(41), "remote")
    assert client.get(link).status_code == 404


def test_invalid_dates_open_no_poll(post):
    assert "déjà passée" in get_html(post("open", day_2=in_days(-1)))
    assert "deux dates différentes" in get_html(post("open", day_2=in_days(40)))
    assert "ne peut pas finir à 17" in get_html(post("open", ends_1="17:00"))
    assert "et une heure de fin" in get_html(post("open", begins_2="17:00"))
    assert "Indiquez la date" in get_html(post("open", begins_3="10:00"))
    assert not DatePoll.objects.exists()


def test_poll_gains_and_loses_dates_and_is_cancelled(post):
    post("open")
    post("open", "?ajouter", day_1=in_days(30), day_2="")
    assert len(post("", withdraw=get_keys()[0]).context["results"].dates) == 2
    assert "supprimé" in get_html(post("close"))


def test_staff_run_the_poll_of_a_group_and_note_an_answer(staff_client):
    group = factories.create_working_group()
    factories.create_group_role(group, factories.create_person(email="anne@essais.invalid"))
    client = staff_client(Role.MEMBERSHIP_ADMINISTRATOR)
    url = reverse("group:sondage", args=[group.pk])
    dates = {"day_1": in_days(40), "begins_1": "18:00", "ends_1": "19:00", "day_2": in_days(41)}
    client.post(url, {"action": "open", "title": "Bilan"} | dates)
    first, second = get_keys()

    note_url = reverse("requests:note", args=["sondage", DatePollInvitee.objects.get().pk])
    page = client.post(note_url, {first: "no", second: "yes", "noted_on": in_days(0)}, follow=True)
    assert page.context["form"]["slot"].initial == second
    response = client.post(url, {"action": "choose", "slot": second})

    assert response.url == reverse("groupmeeting:inspect", args=[group.meetings.get().pk])


def test_answers_of_version_1_0_are_named_by_their_date():
    poll = DatePoll(dates=[[f"2030-01-0{day}T{hour}:00:00+01:00" for hour in (18, 19)] for day in (1, 2)])
    rows = [SimpleNamespace(pk=1, poll=poll, available=ticked) for ticked in ([1], [], None)]
    apps = MagicMock()
    invitees = apps.get_model().objects.using()
    invitees.select_related.return_value = rows
    migration = import_module("association.meetings.migrations.0003_answers_by_date")
    migration.name_answers_by_date(apps, MagicMock())
    first, second = (slot.key for slot in poll.slots)
    assert [call.kwargs["available"] for call in invitees.filter().update.call_args_list] == [
        {first: "no", second: "yes"},
        {first: "no", second: "no"},
        {},
    ]
