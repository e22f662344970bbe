"""Tests of date polls, through the page of a governing body. A browser test covers the lead's page."""

import pytest
import time_machine
from django.urls import reverse

from association.governance.bodies.services.proposed_bodies import create_default_bodies
from association.governance.models import Body, Mandate, Meeting, Seat
from association.meetings.date_polls import DatePollLink
from association.meetings.models import DatePoll, DatePollInvitee
from association.meetings.tasks import delete_expired_polls
from cms.backoffice.roles import Role
from cms.mail.models import Message
from tests import factories
from tests.association.groups.doing import in_days
from tests.cms.backoffice.forms import shown
from tests.public_site import make_site

pytestmark = pytest.mark.django_db


@pytest.fixture
def post(staff_client):
    """A function that submits the poll page of a board of two, by default with two valid dates."""
    make_site()
    board = create_default_bodies(on=in_days(-30))[Body.Kind.BOARD]
    for name in ("Anne", "Marc"):
        person = factories.person(first_name=name, email=f"{name.lower()}@essais.invalid")
        seat = Seat.objects.create(body=board, label=name, start_on=in_days(-30))
        Mandate.objects.create(seat=seat, person=person, start_on=in_days(-30))
    client = staff_client(Role.GOVERNANCE_SECRETARY)
    dates = {"day_1": in_days(40), "begins_1": "18:00", "ends_1": "19:00", "day_2": in_days(41)}
    return lambda action, **data: client.post(
        reverse("body:sondage", args=[board.pk]),
        {"action": action, "title": "Conseil de rentrée"} | dates | data,
        follow=True,
    )


def test_poll_is_sent_once_answered_and_turned_into_one_meeting(post, client):
    post("open")
    post("open")
    emails = Message.objects.filter(kind="meetings.date_poll")
    assert emails.count() == 2
    link = DatePollLink(DatePollInvitee.objects.get(person__first_name="Anne")).path
    assert "Choisissez parmi" in shown(client.post(link, {"available": [7]}))
    client.post(link, {"available": [1]})
    post("remind")
    page = post("remind")
    assert [emails.filter(address__startswith=name).count() for name in ("anne", "marc")] == [1, 2]
    assert page.context["form"]["slot"].initial == 1
    assert "1 personne disponible" in shown(page)
    for _ in range(2):
        post("choose", slot=1, link="https://visio.invalid/")
    meeting = Meeting.objects.get()
    assert (meeting.title, meeting.day, meeting.mode) == ("Conseil de rentrée", in_days(41), "remote")
    assert client.get(link).status_code == 404


def test_invalid_dates_open_no_poll(post):
    assert "déjà passée" in shown(post("open", day_2=in_days(-1)))
    assert "deux dates différentes" in shown(post("open", day_2=in_days(40)))
    assert "ne peut pas finir à 17" in shown(post("open", ends_1="17:00"))
    assert "et une heure de fin" in shown(post("open", begins_2="17:00"))
    assert "Indiquez la date" in shown(post("open", begins_3="10:00"))
    assert not DatePoll.objects.exists()


def test_poll_is_deleted_on_request_or_after_its_last_date(post):
    post("open")
    assert "supprimé" in shown(post("close"))
    post("open")
    for days, remaining in ((41, 1), (43, 0)):
        with time_machine.travel(in_days(days)):
            delete_expired_polls()
        assert DatePoll.objects.count() == remaining
