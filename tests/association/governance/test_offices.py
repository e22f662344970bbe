"""One office has one holder, is stored once, and passes to the successor at the proclamation."""

from datetime import timedelta
from importlib import import_module

import pytest
from django.apps import apps
from django.urls import reverse

from association.governance.bodies.public_directory import build_public_bodies
from association.governance.bodies.signatories import check_office_is_free, get_offices, get_signatories
from association.governance.meetings.services import (
    agendas,
    attendance,
    convocation,
    minutes,
    officers,
    opening_and_closing,
)
from association.governance.meetings.services.approvals import get_approver
from association.governance.models import Body, Mandate, Presence, Seat
from association.governance.prefecture.officer_list import get_officers
from association.governance.votes.resolution_text import describe_ballot_incidents
from association.governance.votes.rules.tallies import Tally
from association.governance.votes.services import ballots, counting, elections, resolutions
from association.people.models import Person
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.french import french_date
from cms.core.models import AuditEntry
from tests import factories
from tests.association.governance.console_helpers import console_url, get_page_text
from tests.association.governance.factories import (
    create_bodies,
    create_draft_meeting,
    create_mandate,
    create_seat,
    end_meeting,
    move_start_to_now,
    reload_meeting,
)
from tests.cms.backoffice.helpers import get_html
from tests.cms.mail.helpers import get_emails_to
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
OFFICES = {"Martin": "president", "Roux": "vice_president", "Petit": "vice_president", "Adam": "secretary"}


@shared_fixture
def board():
    """A board of four directors, who each have an office on the executive board."""
    by_kind = create_bodies()
    for order, (name, office) in enumerate(OFFICES.items()):
        person = factories.create_person(
            first_name="Alix", last_name=name, email=f"{name.lower()}@chu.invalid"
        )
        create_mandate(create_seat(by_kind["board"], f"Siège {order}"), person)
        create_mandate(
            create_seat(by_kind["executive"], f"Bureau {order}", office=office, order=order), person
        )
    by_kind["board"].rule_sets.update(has_secret_elections=False)
    return by_kind["board"]


def get_names(offices):
    return {person.last_name: office for person, office in offices.items()}


def get_presence(name):
    return Presence.objects.filter(person__last_name=name).last()


def start_full_meeting(body, kind="election"):
    """Open a meeting that everybody attends and that the first proposed person chairs, on one item."""
    meeting = create_draft_meeting(body)
    item = agendas.add_item(meeting=meeting, title="Point", kind=kind)
    convocation.convene(meeting=meeting)
    for participant in move_start_to_now(meeting).participants.all():
        attendance.record_arrival(participant=participant)
    meeting = reload_meeting(meeting)
    opening_and_closing.open_meeting(meeting=meeting, chair=officers.get_officer_candidates(meeting)[0])
    opening_and_closing.start_agenda_item(item=item)
    return reload_meeting(meeting)


def prepare_election(meeting, name, label):
    election = resolutions.prepare_election(item=meeting.current_item, seats=Seat.objects.filter(label=label))
    resolutions.add_candidate(resolution=election, person=Person.objects.get(last_name=name))
    return election


def elect(election):
    ballot = ballots.open_ballot(resolution=election)
    ballot = counting.enter_count(ballot=ballot, tallies=[Tally(4, 0, 0, {ballot.options[0]: 4})], user=None)
    elections.proclaim(resolution=election)
    return ballot


def test_officers_of_the_network_are_the_same_in_its_three_bodies_but_not_in_a_committee(board):
    for body in Body.objects.all():
        assert list(get_names(get_offices(body)).items()) == list(OFFICES.items())
    committee = Body.objects.create(name="Comité", short_name="C", slug="c", kind="committee")
    create_mandate(create_seat(committee, office="president"), factories.create_person(last_name="Blanc"))
    assert get_names(get_offices(committee)) == {"Blanc": "president"}
    assert get_names(get_offices()) == OFFICES


@shared_fixture
def meeting(board):
    return start_full_meeting(board)


def test_everything_follows_a_vice_president_elected_president(meeting, board):
    election = prepare_election(meeting, "Petit", "Bureau 0")
    ballot = elect(election)
    petit = Person.objects.get(last_name="Petit")
    assert list(petit.mandates.active().values_list("seat__label", flat=True)) == ["Siège 2", "Bureau 0"]
    assert next(iter(get_signatories())) == petit.pk
    assert get_approver(create_draft_meeting(board), "agenda") == petit
    assert officers.get_current_chair(start_full_meeting(board)).name == "Alix Petit"
    assert [row.person for row in get_officers() if row.function.startswith("Présid")] == [petit]
    for public in build_public_bodies(Body.objects.exclude(kind="assembly")):
        assert [row.name for _, row in public.offices] == ["Alix Petit", "Alix Roux", "Alix Adam"]

    assert Mandate.objects.get(person__last_name="Martin", seat__label="Bureau 0").last_day == today()
    farewell = next(
        mail for mail in get_emails_to("martin@chu.invalid") if "fin de votre mandat" in mail.subject
    )
    assert f"a pris fin le {today():%d/%m/%Y}, à la proclamation" in " ".join(farewell.text.split())
    assert officers.get_offices_at_opening(meeting)[petit.pk] == "vice_president"
    assert "Le scrutin est présidé par Alix Martin." in describe_ballot_incidents(ballot)


def test_later_election_of_the_same_day_leaves_earlier_minutes_alone(board):
    held = end_meeting(start_full_meeting(Body.objects.get(kind="executive"), "decision"))
    before = minutes.get_minutes_hash(reload_meeting(held))
    elect(prepare_election(start_full_meeting(board), "Petit", "Bureau 0"))
    assert minutes.get_minutes_hash(reload_meeting(held)) == before


def test_person_elected_to_two_offices_in_one_meeting_keeps_the_last(meeting):
    for label in ("Bureau 1", "Bureau 0"):
        elect(prepare_election(meeting, "Adam", label))
    assert get_names(get_offices()) == {"Adam": "president", "Petit": "vice_president"}
    assert Mandate.objects.active().filter(person__last_name="Adam").count() == 2


def test_chair_who_stands_is_asked_to_hand_over_and_the_minutes_name_the_replacement(
    meeting, secretary_client
):
    election = prepare_election(meeting, "Martin", "Bureau 0")
    url = f"{console_url(meeting, 'open_vote')}?texte={election.pk}"
    assert "Alix Martin préside la séance et se présente" in get_page_text(secretary_client.get(url))
    officers.appoint_officers(meeting=meeting, chair=get_presence("Adam"))
    assert "se présente" not in get_page_text(secretary_client.get(url))
    ballot = elect(election)
    officers.appoint_officers(meeting=meeting, chair=get_presence("Martin"))
    assert "présidé par Alix Adam" in describe_ballot_incidents(ballot)
    assert "puis Alix Adam" in officers.describe_chairs(reload_meeting(meeting))


def test_only_vice_presidency_can_have_a_second_seat_and_only_in_the_same_body(board):
    free = {
        (body.kind, office)
        for body in Body.objects.exclude(kind="assembly")
        for office in Seat.Office.values
        if not get_refusal(check_office_is_free, Seat(), body, office)
    }
    assert free == {("executive", "vice_president"), ("executive", "treasurer"), ("board", "treasurer")}


def test_seat_form_refuses_a_second_presidency(secretary_client, board):
    data = {"body": board.pk, "label": "P", "office": "president", "start_on": "01/01/2022", "order": 1}
    url = reverse("seat:edit", args=[create_seat(board, "P").pk])
    assert "déjà attachée au siège" in get_html(secretary_client.post(url, data))


def test_upgrade_keeps_each_office_on_the_body_where_it_is_held(board):
    Seat.objects.filter(label="Siège 1").update(office="president")
    Seat.objects.filter(label="Siège 3").update(office="treasurer")
    vacant = create_seat(Body.objects.get(kind="executive"), "Trésorerie", office="treasurer")
    import_module("association.governance.migrations.0006_store_each_office_once").store_each_office_once(
        apps, None
    )
    kept = Seat.objects.filter(office__in=["president", "treasurer"])
    assert dict(kept.values_list("office", "label")) == {"president": "Bureau 0", "treasurer": "Siège 3"}
    assert AuditEntry.objects.for_instance(vacant).get().values == {"office": ["Trésorerie", ""]}


def test_term_is_shown_and_can_be_changed_at_the_proclamation(meeting, secretary_client):
    held = Mandate.objects.filter(seat__label="Bureau 0")
    last_day = today() + timedelta(days=400)
    held.update(end_on=today() + timedelta(days=171))
    election = prepare_election(meeting, "Petit", "Bureau 0")
    ballot = ballots.open_ballot(resolution=election)
    counting.enter_count(ballot=ballot, tallies=[Tally(4, 0, 0, {ballot.options[0]: 4})], user=None)
    url = reverse("console:proclaim", args=[meeting.pk], query={"point": election.item_id})
    assert f"jusqu’au {french_date(today() + timedelta(days=170))}" in secretary_client.get(url).text
    assert 'type="date" name="fin"' in get_html(secretary_client.get(url))
    assert "pas une date valable" in get_html(secretary_client.post(url, {"fin": "bientôt"}))
    assert "avant le jour" in get_html(secretary_client.post(url, {"fin": "01/01/2001"}))
    secretary_client.post(url, {"fin": last_day.isoformat()})
    assert held.active().get().last_day == last_day


def test_election_of_a_meeting_convened_outside_can_be_prepared_and_defaults_to_paper(
    board, meeting, secretary_client
):
    board.rule_sets.update(has_secret_elections=True)
    board.meetings.update(outside_convocation="par courrier")
    for page in (meeting.get_run_url(), console_url(meeting)):
        assert reverse("meeting:election", args=[meeting.pk]) in secretary_client.get(page).text
    election = prepare_election(meeting, "Petit", "Bureau 0")
    url = reverse("console:open_vote", args=[meeting.pk], query={"texte": election.pk})
    assert 'value="papier" checked' in secretary_client.get(url).text


def test_officer_is_not_also_listed_as_a_plain_member_of_the_same_body(board):
    create_mandate(
        create_seat(Body.objects.get(kind="executive"), "Membre"), Person.objects.get(last_name="Martin")
    )
    assert [row.function for row in get_officers() if row.person.last_name == "Martin"] == ["Président(e)"]
