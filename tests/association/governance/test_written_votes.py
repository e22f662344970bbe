"""Tests of written consultations and of votes cast ahead of a meeting."""

from datetime import timedelta

import pytest
import time_machine

from association.governance.meetings.minutes_document import build_minutes
from association.governance.meetings.services import (
    attendance,
    convocation,
    opening_and_closing,
    proxies,
)
from association.governance.meetings.services.meeting_emails import ConvocationLink
from association.governance.models import Body, Meeting, Presence, RuleSet, Seat, WrittenVote
from association.governance.votes.result_wording import describe_last_result, describe_voting_method
from association.governance.votes.rules.tallies import AGAINST, FOR
from association.governance.votes.services import (
    ballots,
    consultations,
    corrections,
    counting,
    resolutions,
    written_votes,
)
from cms.core.errors import BusinessRuleError
from cms.mail.models import Message
from tests import factories
from tests.association.governance import factories as governance_factories
from tests.association.governance import vote_helpers
from tests.association.governance.backoffice_helpers import get_meeting_detail, meeting_action_url
from tests.association.governance.convocation_helpers import (
    create_account_for,
    get_convocation_link,
    get_emailed_link,
    get_voting_link,
)
from tests.association.governance.minutes_helpers import get_lines
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db
TEXT = "Le bureau autorise la signature du bail."


def create_bureau():
    """Create a bureau of four members, of whom the first presides."""
    body = governance_factories.create_bodies()[Body.Kind.EXECUTIVE_BOARD]
    for number, name in enumerate(("Aubert", "Blanc", "Castan", "Durand")):
        person = factories.create_person(
            first_name="Alix", last_name=name, email=f"{name.lower()}@bureau.invalid"
        )
        office = "" if number else Seat.Office.PRESIDENT
        governance_factories.create_mandate(
            governance_factories.create_seat(body, f"Siège {number}", order=number, office=office), person
        )
    return body


def consult(body, days=8, **options):
    last_day = factories.today() + timedelta(days=days)
    return consultations.start_consultation(
        body=body, title="Bail", texts=[TEXT], last_day=last_day, **options
    ).meeting


def vote(participant, *choice, by=None):
    choices = dict.fromkeys(written_votes.get_texts_to_vote(participant.meeting), list(choice))
    written_votes.cast_written_votes(participant=participant, choices=choices, via="link", by=by)


def move_back(meeting, days):
    names = ("starts_at", "ends_at", "convened_at")
    Meeting.objects.update(**{name: getattr(meeting, name) - timedelta(days=days) for name in names})


@shared_fixture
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
    move_back(consultation, 10)
    with pytest.raises(BusinessRuleError, match="est clos"):
        vote(consultation.participants.last(), AGAINST)
    consultations.process_open_consultations()
    consultation.refresh_from_db()
    assert (consultation.state, consultation.without_quorum) == (Meeting.State.DRAFTED, not result)
    assert describe_last_result(consultation.items.get().resolutions.get()).startswith(result)
    assert Message.objects.filter(kind="governance.consultation_result").count() == 4


def test_result_of_a_consultation_counts_and_names_the_members_who_did_not_vote(consultation):
    *voters, silent = consultation.participants.all()
    for participant in voters:
        vote(participant, FOR)
    move_back(consultation, 10)
    consultations.process_open_consultations()
    email = Message.objects.filter(kind="governance.consultation_result").first()
    assert "à l’unanimité des votants. 1 membre n’a pas pris part au vote." in " ".join(email.text.split())
    minutes = " ".join(get_lines(governance_factories.reload_meeting(consultation)))
    assert "(3 voix pour). 1 membre n’a pas pris part au vote." in minutes
    assert f"N’a pas voté (1) : {silent.person.formal_name}" in minutes


def test_consultation_cannot_be_cut_short_doubled_or_reworded(consultation):
    with pytest.raises(BusinessRuleError, match="pas encore voté"):
        consultations.close_consultation(meeting=consultation)
    with pytest.raises(BusinessRuleError, match="déjà en cours"):
        consult(consultation.body)
    with pytest.raises(BusinessRuleError, match="consultation écrite"):
        resolutions.reword(resolution=consultation.items.get().resolutions.get(), text="Autre chose.")


def test_staff_enter_a_vote_but_cannot_replace_the_members_own(consultation, secretary_client):
    participant = consultation.participants.first()
    url = meeting_action_url(consultation, "vote-recu")
    data = dict.fromkeys(secretary_client.get(url).context["form"].texts, FOR) | {
        "participant": participant.pk
    }
    secretary_client.post(url, data)
    assert "Saisi par le secrétariat" in get_meeting_detail(secretary_client, consultation)
    assert Message.objects.filter(kind="governance.acted_for_you").count() == 1
    vote(participant, AGAINST)
    assert "lui seul" in secretary_client.post(url, data).text
    assert participant.written_votes.get().choice == [AGAINST]


def test_consultation_takes_votes_by_the_voting_link_alone_until_it_is_cancelled(
    consultation, secretary_client, client
):
    quotable = get_emailed_link("blanc@bureau.invalid")
    assert "Recevoir mon lien de vote" in client.get(quotable).text
    client.post(quotable, {"operation": "send_voting_link"})
    url = get_voting_link("blanc@bureau.invalid")
    data = dict.fromkeys(client.get(url).context["written_vote"].fields, FOR) | {
        "operation": "vote_in_writing"
    }
    assert "demandez votre lien de vote" in client.post(quotable, data).text
    assert "Votre vote est enregistré" in client.post(url, data, follow=True).text
    secretary_client.post(meeting_action_url(consultation, "annuler"), {"reason": "Erreur de texte"})
    assert "est clos" in client.post(url, data).text


def test_member_is_asked_to_vote_in_mon_espace(consultation, client):
    participant = consultation.participants.last()
    client.force_login(create_account_for(participant.person))
    assert "Votre vote est attendu" in client.get("/espace/").text
    vote(participant, FOR)
    assert "Votre vote est attendu" not in client.get("/espace/").text


def test_reminder_by_hand_goes_to_the_silent_and_keeps_the_automatic_one(consultation):
    reminders = Message.objects.filter(subject__startswith="Votre vote est attendu")
    vote(consultation.participants.first(), FOR)
    convocation.send_meeting_reminders(meeting=consultation)
    assert reminders.count() == 3 and not reminders.filter(address="aubert@bureau.invalid").exists()
    assert TEXT in reminders.first().text
    with pytest.raises(BusinessRuleError, match="déjà été envoyée aujourd’hui"):
        convocation.send_meeting_reminders(meeting=consultation)
    with time_machine.travel(consultation.ends_at - timedelta(hours=30)):
        consultations.process_open_consultations()
    assert reminders.count() == 6


def test_extension_keeps_votes_and_links_moves_the_reminder_and_is_minuted(consultation):
    first, second, *_ = consultation.participants.all()
    vote(first, FOR)
    token = ConvocationLink(second, second.person).token
    former_end = consultation.ends_at
    extension = {"last_day": consultation.day + timedelta(days=5), "reason": "Congés de fin d’année"}
    reminders = Message.objects.filter(subject__startswith="Votre vote est attendu")
    with time_machine.travel(former_end - timedelta(hours=5)):
        consultations.process_open_consultations()
        consultations.extend_consultation(meeting=consultation, **extension)
        with pytest.raises(BusinessRuleError, match="postérieur au"):
            consultations.extend_consultation(meeting=consultation, **extension)
    notices = Message.objects.filter(subject__startswith="Consultation prolongée")
    assert notices.count() == 4 and "Congés" in notices.first().text
    with time_machine.travel(former_end + timedelta(days=1)):
        consultations.process_open_consultations()
        assert reminders.count() == 3
        assert ConvocationLink.load(token)
        vote(second, FOR)
    with time_machine.travel(former_end + timedelta(days=4)):
        consultations.process_open_consultations()
        assert reminders.count() == 5
    with time_machine.travel(former_end + timedelta(days=6)):
        consultations.process_open_consultations()
    minutes = repr(build_minutes(governance_factories.reload_meeting(consultation)))
    assert "a été reporté du" in minutes and "Congés de fin d’année" in minutes
    assert consultation.items.get().resolutions.get().state == "adopted"


@shared_fixture
def resolution():
    """A text on the agenda of a convened assembly whose statutes allow voting ahead."""
    meeting = governance_factories.create_assembly()
    RuleSet.objects.update(advance_voting=True)
    return resolutions.prepare_resolution(item=meeting.items.filter(kind="decision").first(), text=TEXT)


def open_ballot(resolution, **options):
    governance_factories.start_meeting(resolution.item.meeting)
    opening_and_closing.start_agenda_item(item=resolution.item)
    return ballots.open_ballot(resolution=resolution, **options)


def test_votes_cast_ahead_join_those_of_the_room(resolution):
    meeting = governance_factories.move_start_to_now(resolution.item.meeting)
    came, absent, giver = (
        governance_factories.get_participant(meeting, f"Hôpitaux {number}") for number in (1, 2, 3)
    )
    proxies.give_proxy(giver=giver, holder=came, via="link")
    for participant in (came, absent, giver):
        vote(participant, AGAINST)
    attendance.record_arrival(participant=came)
    ballot = open_ballot(resolution)
    assert "2 ont voté par correspondance" in ballot.quorum
    assert describe_voting_method(ballot) == "à main levée, avec 2 votes par correspondance"
    counting.enter_count(ballot=ballot, tallies=[vote_helpers.build_hand_count(for_=1)], user=None)
    assert describe_last_result(resolution).startswith("Rejetée : 1 voix pour, 2 contre")


def test_vote_cast_ahead_is_anonymous_in_a_secret_ballot(resolution):
    meeting = resolution.item.meeting
    vote(governance_factories.get_participant(meeting, "Hôpitaux 1"), AGAINST)
    governance_factories.mark_present(meeting, "Hôpitaux 2")
    ballot = open_ballot(resolution, secret=True)
    assert ballot.secret_votes.get().choice == [AGAINST]
    assert ballot.electors.get(voted=True).choice is None


def test_vote_cast_ahead_counts_only_for_the_wording_that_was_read(resolution, client):
    meeting = resolution.item.meeting
    convocation_url = get_convocation_link(meeting, "Hôpitaux 1")
    assert "Recevoir mon lien pour voter" in client.get(convocation_url).text
    client.post(convocation_url, {"operation": "send_voting_link"})
    url = get_voting_link(governance_factories.get_participant(meeting, "Hôpitaux 1").person.preferred_email)
    data = dict.fromkeys(client.get(url).context["written_vote"].fields, FOR) | {
        "operation": "vote_in_writing"
    }
    assert "demandez votre lien de vote" in client.post(convocation_url, data).text
    assert "J’ai voté par correspondance" in client.post(url, data, follow=True).text
    resolutions.reword(resolution=resolution, text="Autre chose.")
    assert "vient d’être modifié" in client.post(url, data).text
    governance_factories.mark_present(meeting, "Hôpitaux 2", "Hôpitaux 3")
    assert open_ballot(resolution).electors.count() == 2


def vote_ahead(meeting, *names):
    for name in names:
        vote(governance_factories.get_participant(meeting, name), AGAINST)


def test_vote_cast_ahead_makes_the_quorum_only_of_its_text(resolution):
    meeting = resolution.item.meeting
    vote_ahead(meeting, "Hôpitaux 1", "Hôpitaux 2", "Hôpitaux 3", "Hôpitaux 4")
    added = resolutions.prepare_resolution(item=resolution.item, text="Quitus est donné.")
    governance_factories.mark_present(meeting, "Libéraux 1")
    with pytest.raises(BusinessRuleError, match="quorum n’est pas atteint"):
        open_ballot(added)
    governance_factories.mark_present(meeting, "Libéraux 2", "Libéraux 3", "Libéraux 4")
    assert "correspondance" not in ballots.open_ballot(resolution=added).quorum
    assert meeting.quorum_records.latest("pk").represented == 0


def test_secret_ballot_with_votes_cast_ahead_is_repeated_not_recounted(resolution):
    vote_ahead(resolution.item.meeting, "Hôpitaux 1", "Hôpitaux 2")
    governance_factories.mark_present(resolution.item.meeting, "Libéraux 1")
    ballot = open_ballot(resolution, secret=True)
    counting.enter_count(ballot=ballot, tallies=[vote_helpers.build_hand_count()], user=None)
    with pytest.raises(BusinessRuleError, match="refaire ce vote"):
        corrections.reopen_count(ballot=ballot, because="Erreur")
    assert corrections.repeat_vote(ballot=ballot, because="Erreur", secret=True).secret_votes.count() == 2


@pytest.mark.parametrize("is_held", [True, False])
def test_choices_cast_ahead_are_erased_when_the_meeting_ends(resolution, is_held):
    meeting = resolution.item.meeting
    vote_ahead(meeting, "Hôpitaux 1")
    if is_held:
        meeting.items.update(notes="Rien à signaler.")
        opening_and_closing.close_meeting(meeting=governance_factories.start_meeting(meeting))
    else:
        convocation.cancel(meeting=meeting, reason="Grève")
    assert WrittenVote.objects.get().choice == []


def test_votes_cast_ahead_do_not_hide_the_only_vote_by_phone(resolution):
    meeting = resolution.item.meeting
    vote_ahead(meeting, "Hôpitaux 1", "Hôpitaux 2", "Libéraux 1")
    governance_factories.mark_present(meeting, "Libéraux 1", "Libéraux 2")
    ballot = open_ballot(resolution, secret=True, by_phone=True)
    vote_helpers.cast_member_vote(ballot, meeting, "Libéraux 1", FOR)
    with pytest.raises(BusinessRuleError, match="Une seule personne"):
        ballots.close_phone_voting(ballot=ballot)


def test_chair_is_warned_that_a_lone_vote_cast_ahead_is_not_secret(resolution):
    vote_ahead(resolution.item.meeting, "Hôpitaux 1")
    preview = ballots.preview_ballot(governance_factories.reload_meeting(resolution.item.meeting), resolution)
    assert preview.secrecy_warning.startswith("Un seul membre a voté par correspondance")


def test_vote_cast_ahead_does_not_allow_paper_ballots_in_a_meeting_by_video(resolution):
    meeting = resolution.item.meeting
    RuleSet.objects.update(remote_attendance=True)
    vote_ahead(meeting, "Hôpitaux 1")
    governance_factories.mark_present(meeting, "Libéraux 1", "Libéraux 2")
    Presence.objects.update(remote=True)
    assert ballots.preview_ballot(governance_factories.reload_meeting(meeting), resolution).is_all_remote
    with pytest.raises(BusinessRuleError, match="à distance"):
        open_ballot(resolution, secret=True)
