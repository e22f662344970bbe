"""Tests of written consultations and of votes cast ahead of a meeting."""

from datetime import timedelta

import pytest

from association.governance.meetings.services import attendance, opening_and_closing, proxies
from association.governance.models import Body, Meeting, RuleSet, Seat
from association.governance.votes.result_wording import describe_last_result, describe_voting_method
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import ballots, consultations, counting, resolutions, written_votes
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.governance import making, voting
from tests.association.governance.coming_in import create_account_for, get_convocation_link, link
from tests.association.governance.screens import get_meeting_detail, meeting_action_url

pytestmark = pytest.mark.django_db
TEXT = "Le bureau autorise la signature du bail."


def create_bureau():
    """Create a bureau of four members, of whom the first presides."""
    body = making.bodies()[Body.Kind.EXECUTIVE_BOARD]
    for number, name in enumerate(("Aubert", "Blanc", "Castan", "Durand")):
        person = factories.person(first_name="Alix", last_name=name, email=f"{name.lower()}@bureau.invalid")
        office = "" if number else Seat.Office.PRESIDENT
        making.mandate(making.seat(body, f"Siège {number}", order=number, office=office), person)
    return body


def consult(body):
    last_day = factories.today() + timedelta(days=7)
    return consultations.start_consultation(body=body, title="Bail", texts=[TEXT], last_day=last_day).meeting


def vote(participant, *choice):
    choices = dict.fromkeys(written_votes.get_texts_to_vote(participant.meeting), list(choice))
    written_votes.cast_written_votes(participant=participant, choices=choices, via="link")


def move_back(meeting, days):
    names = ("starts_at", "ends_at", "convened_at")
    Meeting.objects.update(**{name: getattr(meeting, name) - timedelta(days=days) for name in names})


@pytest.fixture
def consultation():
    return consult(create_bureau())


@pytest.mark.parametrize(
    ("choices", "result"),
    [
        ([[FOR], [FOR], [AGAINST]], "Adoptée : 2 voix pour, 1 contre"),
        ([[FOR], [AGAINST], []], "Adoptée : 1 voix pour, 1 contre, 1 abstention, avec la voix prépondérante"),
        ([[], [AGAINST], [FOR]], "Rejetée : 1 voix pour, 1 contre, 1 abstention, sans voix prépondérante"),
        ([[FOR]], ""),
    ],
)
def test_consultation_is_counted_after_its_last_day(consultation, choices, result):
    for participant, choice in zip(consultation.participants.all(), choices, strict=False):
        vote(participant, *choice)
    move_back(consultation, 9)
    with pytest.raises(BusinessRuleError, match="est clos"):
        vote(consultation.participants.last(), AGAINST)
    consultations.process_open_consultations()
    consultation.refresh_from_db()
    assert (consultation.state, consultation.without_quorum) == (Meeting.State.DRAFTED, not result)
    assert describe_last_result(consultation.items.get().resolutions.get()).startswith(result)
    assert Message.objects.filter(kind="governance.consultation_result").count() == 4


def test_one_reminder_goes_to_members_who_have_not_voted(consultation):
    reminders = Message.objects.filter(key__endswith=":reminder")
    vote(consultation.participants.first(), FOR)
    consultations.process_open_consultations()
    assert not reminders.exists()
    consultation.ends_at -= timedelta(hours=1)  # A change of clocks must not move it to the next day.
    move_back(consultation, 7)
    for _ in range(2):
        consultations.process_open_consultations()
    assert reminders.count() == 3


def test_consultation_cannot_be_cut_short_doubled_or_reworded(consultation):
    with pytest.raises(BusinessRuleError, match="pas encore voté"):
        consultations.close_consultation(meeting=consultation)
    with pytest.raises(BusinessRuleError, match="déjà en cours"):
        consult(consultation.body)
    with pytest.raises(BusinessRuleError, match="consultation écrite"):
        resolutions.reword(resolution=consultation.items.get().resolutions.get(), text="Autre chose.")


def test_staff_enter_a_vote_but_cannot_replace_the_members_own(consultation, secretary):
    participant, url = consultation.participants.first(), meeting_action_url(consultation, "vote-recu")
    data = dict.fromkeys(secretary.get(url).context["form"].texts, FOR) | {"participant": participant.pk}
    secretary.post(url, data)
    assert "Saisi par le secrétariat" in get_meeting_detail(secretary, consultation)
    assert Message.objects.filter(kind="governance.acted_for_you").count() == 1
    vote(participant, AGAINST)
    assert "lui seul" in secretary.post(url, data).text
    assert participant.written_votes.get().choice == [AGAINST]


def test_cancelled_consultation_takes_no_vote(consultation, secretary, client):
    url = link("blanc@bureau.invalid")
    data = dict.fromkeys(client.get(url).context["written_vote"].fields, FOR) | {"act": "vote_in_writing"}
    secretary.post(meeting_action_url(consultation, "annuler"), {"reason": "Erreur de texte"})
    assert "est clos" in client.post(url, data).text


def test_member_is_asked_to_vote_in_mon_espace(consultation, client):
    participant = consultation.participants.last()
    client.force_login(create_account_for(participant.person))
    assert "Votre vote est attendu" in client.get("/espace/").text
    vote(participant, FOR)
    assert "Votre vote est attendu" not in client.get("/espace/").text


@pytest.fixture
def resolution():
    """A text on the agenda of a convened assembly whose statutes allow voting ahead."""
    meeting = making.assembly()
    RuleSet.objects.update(advance_voting=True)
    return resolutions.prepare_resolution(item=meeting.items.filter(kind="decision").first(), text=TEXT)


def open_ballot(resolution, **options):
    making.opened(resolution.item.meeting)
    opening_and_closing.start_agenda_item(item=resolution.item)
    return ballots.open_ballot(resolution=resolution, **options)


def test_votes_cast_ahead_join_those_of_the_room(resolution):
    meeting = making.move_start_to_now(resolution.item.meeting)
    came, absent, giver = (making.get_participant(meeting, f"Hôpitaux {number}") for number in (1, 2, 3))
    proxies.give_proxy(giver=giver, holder=came, via="link")
    for participant in (came, absent, giver):
        vote(participant, AGAINST)
    attendance.record_arrival(participant=came)
    ballot = open_ballot(resolution)
    assert "dont 2 par correspondance" in ballot.quorum
    assert describe_voting_method(ballot) == "à main levée, avec 2 votes par correspondance"
    counting.enter_count(ballot=ballot, tallies=[voting.hands(for_=1)], user=None)
    assert describe_last_result(resolution).startswith("Rejetée : 1 voix pour, 2 contre")


def test_vote_cast_ahead_is_anonymous_in_a_secret_ballot(resolution):
    meeting = resolution.item.meeting
    vote(making.get_participant(meeting, "Hôpitaux 1"), AGAINST)
    making.mark_present(meeting, "Hôpitaux 2")
    ballot = open_ballot(resolution, secret=True)
    assert ballot.secret_votes.get().choice == [AGAINST]
    assert ballot.electors.get(voted=True).choice is None


def test_vote_cast_ahead_counts_only_for_the_wording_that_was_read(resolution, client):
    meeting = resolution.item.meeting
    url = get_convocation_link(meeting, "Hôpitaux 1")
    data = dict.fromkeys(client.get(url).context["written_vote"].fields, FOR) | {"act": "vote_in_writing"}
    assert "J’ai voté par correspondance" in client.post(url, data, follow=True).text
    resolutions.reword(resolution=resolution, text="Autre chose.")
    assert "vient d’être modifié" in client.post(url, data).text
    making.mark_present(meeting, "Hôpitaux 2", "Hôpitaux 3")
    assert open_ballot(resolution).electors.count() == 2


def test_voting_ahead_needs_the_statutes(resolution):
    RuleSet.objects.update(advance_voting=False)
    with pytest.raises(BusinessRuleError, match="est clos"):
        vote(making.get_participant(resolution.item.meeting, "Hôpitaux 1"), FOR)
