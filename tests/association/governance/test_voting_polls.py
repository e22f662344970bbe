"""What a phone's polls and votes cost, and that nothing kept for them outlives a change."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.test import Client
from django.utils import timezone

from association.governance.meetings.services import attendance
from association.governance.meetings.services.link_replacement import replace_links
from association.governance.meetings.services.voting_links import VotingLink
from association.governance.models import Meeting
from association.governance.votes.services import ballots, counting
from association.membership.models import Representative
from association.people.models import Person
from cms.site.page_cache import versions
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import create_deputy, get_participant
from tests.association.governance.vote_helpers import create_open_assembly, create_resolution

ACCOUNT_PAGE = "/espace/instances/voter/"


@pytest.fixture
def meeting(transactional_db, tmp_path, settings):
    """Create an assembly in session with real commits, because uncommitted data is never cached."""
    settings.PAGES_DIR = tmp_path / "pages"
    versions.get_store.cache_clear()
    yield create_open_assembly(colleges=["Hôpitaux"])
    versions.get_store.cache_clear()


def get_poll_url(response):
    return re.search(r'id="vote" hx-get="([^"]+)"', response.text)[1]


def get_form(response):
    return dict(re.findall(r'name="(scrutin|envoi|pour)" value="(\w+)"', response.text)) | {"choix": "for"}


def test_verified_link_costs_no_query_until_something_ends_it(meeting, django_assert_num_queries):
    def make_verified_token(participant):
        token = VotingLink(participant, participant.person).token
        assert VotingLink.load(token)
        with django_assert_num_queries(0):
            assert VotingLink.load(token).person == participant.person
        return token

    endings = [
        lambda member: replace_links(meeting=meeting, participant=member),
        lambda member: Person.objects.filter(pk=member.person_id).update(links_revoked_at=timezone.now()),
        lambda member: Representative.objects.filter(person=member.person).update(end_on=meeting.day),
    ]
    for number, end in enumerate(endings, 1):
        participant = get_participant(meeting, f"Hôpitaux {number}")
        token = make_verified_token(participant)
        end(participant)
        assert VotingLink.load(token) is None, number

    Meeting.objects.filter(pk=meeting.pk).update(state=Meeting.State.CONVENED)
    token = make_verified_token(get_participant(meeting, "Hôpitaux 4"))
    assert VotingLink.load(f"{token}x") is None
    with time_machine.travel(meeting.ends_at + timedelta(days=1)):
        assert VotingLink.load(token) is None


def test_link_is_verified_each_time_on_several_machines(meeting, settings, django_assert_num_queries):
    settings.CACHES = settings.CACHES | {
        "shared": {"BACKEND": "django.core.cache.backends.locmem.LocMemCache"}
    }
    participant = get_participant(meeting, "Hôpitaux 1")
    token = VotingLink(participant, participant.person).token
    VotingLink.load(token)
    with django_assert_num_queries(3):
        assert VotingLink.load(token)


def test_sign_in_and_vote_change_no_cached_table(meeting):
    participant = get_participant(meeting, "Hôpitaux 2")
    account = create_account_for(participant.person)
    phone = Client()
    credentials = {"login": account.email, "password": "un mot de passe de test"}
    phone.post("/compte/login/", credentials)  # The first sign-in copies the name and the address.
    phone.logout()
    ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    before = dict(versions.get_snapshot())

    phone.post("/compte/login/", credentials)
    assert phone.post(ACCOUNT_PAGE, get_form(phone.get(ACCOUNT_PAGE))).status_code == 302

    changed = {table for table, version in versions.get_snapshot().items() if version != before.get(table)}
    assert changed == {"people_user.last_login"}


@pytest.mark.parametrize(("door", "poll_queries"), [("link", 1), ("account", 3)])
def test_polls_follow_the_meeting_and_are_cheap_while_others_vote(
    meeting, door, poll_queries, django_assert_num_queries
):
    participant, neighbour = (get_participant(meeting, name) for name in ("Hôpitaux 2", "Hôpitaux 3"))
    phone = Client()
    page = VotingLink(participant, participant.person).path
    if door == "account":
        phone.force_login(create_account_for(participant.person))
        page = ACCOUNT_PAGE
    waiting = phone.get(page)
    assert "<html" in waiting.text
    assert phone.get(get_poll_url(waiting)).status_code == 204

    ballot = ballots.open_ballot(resolution=create_resolution(meeting), secret=True, by_phone=True)
    form = phone.get(get_poll_url(waiting))
    voted = phone.post(page, get_form(form), follow=True, headers={"HX-Request": "true"})
    assert "Votre vote est enregistré" in voted.text
    assert "<html" not in form.text + voted.text

    other_page = VotingLink(neighbour, neighbour.person).path
    # A new test client would count as a restart of the site, which empties the cache.
    assert phone.post(other_page, get_form(phone.get(other_page))).status_code == 302
    with django_assert_num_queries(poll_queries):
        assert phone.get(get_poll_url(voted)).status_code == 204

    ballots.close_phone_voting(ballot=ballot)
    closed = phone.get(get_poll_url(voted))
    counting.close_without_manual_count(ballot=ballot)
    assert "Votre vote est compté" in phone.get(get_poll_url(closed)).text

    deputy = create_deputy(participant.organisation)
    ballots.open_ballot(resolution=create_resolution(meeting), by_phone=True)
    form = get_form(phone.get(page))
    attendance.record_departure(participant=participant)
    attendance.record_arrival(participant=participant, person=deputy)
    assert "Votre présence à la séance n’est pas enregistrée" in phone.post(page, form).text
