"""Preparing texts and elections, entering their candidates, and following up decisions."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance.models import Resolution
from association.governance.votes.services import resolutions
from cms.core.dated import today
from tests.association.governance.votes import scenes
from tests.association.governance.votes.scenes import (
    add_past_ballot,
    announce_election,
    create_election,
    create_offices,
    create_seat,
    create_seats,
    create_text,
    get_college,
    read_refusal,
    reload,
    stand,
    update,
)
from tests.effects import record_effects


def twice(action):
    """An action on a resolution is logged on it and on its meeting."""
    return [f"governance.{action}"] * 2


def get_text(resolution):
    return " ".join(reload(resolution).text.split())


def test_texts_are_prepared_in_order_and_once_under_a_decision(meeting, secretary):
    item = meeting.current_item
    create_text(meeting, "Retiré", state="withdrawn")
    with record_effects() as effects:
        resolutions.prepare_resolution(item=item, text=" Le bail\r\nest signé. ", user=secretary)
    assert (effects.actions, effects.emails) == (twice("prepare_resolution"), [])
    assert [(entry.user, entry.values) for entry in effects.entries] == [(secretary, None)] * 2
    resolutions.prepare_resolutions(item=item, texts=["Retiré", "Quitus", "Quitus"])
    prepared = item.resolutions.filter(state="prepared").values_list("order", "text")
    assert list(prepared) == [(2, "Le bail\nest signé."), (3, "Retiré"), (4, "Quitus")]
    assert "Saisissez le texte" in read_refusal(resolutions.prepare_resolution, item=item, text=" ")
    update(item, kind="information")
    assert "pas de décision" in read_refusal(resolutions.prepare_resolution, item=item, text="Quitus")


def test_unannounced_vote_is_allowed_with_a_reason_that_the_minutes_give(meeting, members):
    def allow(because="Le bailleur attend."):
        return read_refusal(resolutions.allow_vote, item=item, because=because)

    item = update(meeting.current_item, kind="patients", notes="Débat.")
    assert "associations de patients" in allow()
    update(item, kind="information")
    update(meeting, first_call=scenes.create_meeting(meeting.body, "closed"))
    assert "seconde convocation" in allow()
    update(meeting, first_call=None)
    assert "motif" in allow(" ")
    with record_effects() as effects:
        assert allow() == ""
    item = reload(item)
    assert item.kind == "decision"
    assert item.notes.startswith("Débat.")
    assert item.notes.endswith("Le bailleur attend.")
    assert (effects.actions, effects.emails) == (["governance.change_agenda", "governance.allow_vote"], [])
    assert "déjà soumis" in allow()


def test_text_is_withdrawn_until_it_is_put_to_the_vote(meeting, members):
    text = add_past_ballot(create_text(meeting), "void").resolution
    with record_effects() as effects:
        resolutions.withdraw(resolution=text)
    assert reload(text).state == "withdrawn"
    assert (effects.actions, effects.emails) == (twice("withdraw_resolution"), [])
    voted = add_past_ballot(create_text(meeting), "void").resolution
    add_past_ballot(voted, "open")
    for refused in (text, voted):
        assert "plus modifiable" in read_refusal(resolutions.withdraw, resolution=refused)


def test_rewording_is_an_amendment_if_the_members_have_had_the_text(meeting, members):
    def reword(text, wording):
        text = reload(resolutions.reword(resolution=text, text=wording))
        assert text.text == wording
        return text.initial_text, text.amended_at is not None

    on_agenda = update(create_text(meeting, "Initial"), created_at=meeting.opened_at)
    in_session = create_text(meeting, "Dicté")
    assert reword(on_agenda, "Deuxième") == ("Initial", True)
    assert reword(on_agenda, "Troisième") == ("Initial", True)
    assert reword(in_session, "Corrigé") == ("", False)
    assert "Rien ne change" in read_refusal(resolutions.reword, resolution=in_session, text="Corrigé ")
    update(meeting, state="convened", opened_at=None)
    sent = update(create_text(meeting, "Envoyé"), created_at=meeting.convened_at - timedelta(days=1))
    assert reword(sent, "Amendé") == ("Envoyé", True)
    update(meeting, state="draft", convened_at=None)
    assert reword(in_session, "Brouillon") == ("", False)


@pytest.mark.parametrize(("state", "is_told"), [("convened", True), ("open", False)])
def test_member_whose_written_vote_is_lost_is_told_while_they_can_vote_again(
    meeting, members, state, is_told
):
    scenes.set_rules(advance_voting=True)
    update(meeting, state=state)
    text = create_text(meeting)
    scenes.vote_ahead(text, members[0], "for")
    update(scenes.vote_ahead(text, members[1], "for"), text="Ancien texte")
    with record_effects() as effects:
        resolutions.reword(resolution=text, text="Le budget est revu.")
    assert reload(text).initial_text == scenes.TEXT
    assert effects.actions == twice("reword_resolution")
    assert effects.entries[0].values == {"text": [scenes.TEXT, "Le budget est revu."]}
    assert effects.emails == ([("governance.text_changed", "adam@membres.invalid")] if is_told else [])


def test_election_is_named_after_its_seats_and_held_by_their_college(meeting, members):
    def prepare(seats, **options):
        election = resolutions.prepare_election(item=meeting.current_item, seats=seats, **options)
        assert set(election.seats.all()) == set(seats)
        return get_text(election).removeprefix("Élection : "), election.college

    announce_election(meeting)
    hospitals = get_college()
    reserved = create_seats(2, hospitals)
    board = "à pourvoir, Conseil d’administration"
    with record_effects() as effects:
        assert prepare(reserved) == (f"2 sièges {board}, collège « Hôpitaux »", hospitals)
    assert (effects.actions, effects.emails) == (twice("prepare_election"), [])
    assert prepare(create_seats(1)) == (f"un siège {board}", None)
    mixed = reserved + create_seats(1, get_college("Libéraux"))
    assert prepare(mixed, voters="body") == (f"3 sièges {board}", None)
    assert prepare(create_offices("secretary", "treasurer")) == ("secrétariat et trésorerie (Bureau)", None)
    assert prepare(reserved, text=" Tiers sortant ") == ("Tiers sortant", hospitals)


def test_seats_share_an_election_only_if_one_ballot_can_fill_them(meeting, members):
    def prepare(*seats):
        return read_refusal(resolutions.prepare_election, item=meeting.current_item, seats=seats)

    first, second = create_seats(2)
    offices = create_offices("secretary", "treasurer")
    assert "pas d’élection" in prepare(first)
    announce_election(meeting)
    assert "même instance" in prepare(first, offices[0])
    assert "élection séparée" in prepare(first, create_seat("Généraliste", for_general_practitioner=True))
    scenes.set_rules(election_method="average")
    assert "sièges identiques" in prepare(*offices)
    assert prepare(first, second) == ""


def test_changing_the_seats_withdraws_only_the_candidates_for_a_post_that_goes(meeting, members):
    def change(*seats):
        resolutions.change_election(resolution=election, seats=seats)
        assert set(election.seats.all()) == set(seats)
        return list(election.candidates.values_list("withdrawn", "seat", "post_name"))

    secretariat, treasury = create_offices("secretary", "treasurer")
    election = create_election(meeting, [secretariat])
    stand(election, members[0])
    stand(election, members[1], withdrawn=True)
    former = (True, None, "")
    with record_effects() as effects:
        assert change(secretariat, treasury) == [(False, secretariat.pk, "Secrétariat"), former]
    assert (effects.actions, effects.emails) == (twice("prepare_election"), [])
    stand(election, members[2], treasury)
    assert change(treasury) == [(True, secretariat.pk, "Secrétariat"), former, (False, None, "")]
    assert get_text(election) == "Élection : trésorerie (Bureau)"


def test_changing_who_votes_keeps_the_text_of_the_election(meeting, members):
    seats = create_seats(1, get_college())
    election = create_election(meeting, seats)
    resolutions.change_election(resolution=election, seats=seats)
    assert reload(election).college is None
    resolutions.change_election(resolution=election, seats=seats, voters="college")
    assert (reload(election).college, reload(election).text) == (get_college(), "Élection")


def test_candidate_stands_under_the_names_of_the_day_for_the_member_they_represent(meeting, members):
    adam, blanc, *_ = members
    election = create_election(meeting, create_seats(2, get_college()))
    with record_effects() as effects:
        row = resolutions.add_candidate(
            resolution=election, person=adam.person, deputy=blanc.person, list_name=" A "
        )
    row = reload(row)
    assert (row.organisation, row.deputy, row.list_name, row.seat) == (
        adam.organisation,
        blanc.person,
        "A",
        None,
    )
    assert (row.entered_name, row.entered_organisation) == ("Alix Adam", "Clinique Adam")
    assert (effects.actions, effects.emails) == (twice("stand"), [])
    assert effects.entries[0].data["person"] == adam.person_id
    assert effects.entries[0].values == {"candidate": [None, "Alix Adam"]}


def test_organisation_is_asked_unless_the_candidate_acts_for_one_member_of_the_college(meeting, members):
    adam, blanc, castan, _, even, _ = members
    election = create_election(meeting, create_seats(1, get_college()))
    scenes.hold(create_seat("Ancien"), adam.person, organisation=blanc.organisation)
    for member in (adam, even):
        refusal = read_refusal(resolutions.add_candidate, resolution=election, person=member.person)
        assert "indiquez l’organisation" in refusal
    row = resolutions.add_candidate(resolution=election, person=adam.person, organisation=blanc.organisation)
    assert row.organisation == blanc.organisation
    open_to_all = create_election(meeting, create_seats(1))
    row = resolutions.add_candidate(resolution=open_to_all, person=castan.person)
    assert (row.organisation, row.entered_organisation) == (None, "")


def test_person_stands_for_one_office_of_a_ballot_at_a_time(meeting, members):
    def add(**options):
        return read_refusal(resolutions.add_candidate, resolution=election, person=person, **options)

    person = members[0].person
    secretariat, treasury = create_offices("secretary", "treasurer")
    election = create_election(meeting, [secretariat, treasury])
    assert "à quel poste" in add()
    assert "une autre personne" in add(seat=treasury, deputy=person)
    assert "a été effacée" in add(seat=treasury, deputy=update(members[1].person, source=person.ERASED))
    assert add(seat=treasury) == ""
    assert "déjà enregistrée" in add(seat=treasury)
    assert "se présente déjà pour « Trésorerie »" in add(seat=secretariat)
    election.candidates.update(withdrawn=True)
    other = stand(election, members[2], secretariat)
    assert add(seat=secretariat) == ""
    assert [(row.person, row.seat) for row in election.candidates.all()] == [
        (other.person, secretariat),
        (person, secretariat),
    ]


def test_candidacy_that_was_voted_on_comes_back_only_as_it_was(meeting, members):
    def add(member, **options):
        return read_refusal(resolutions.add_candidate, resolution=election, person=member.person, **options)

    adam, blanc, castan, dumas, *_ = members
    election = create_election(meeting, create_seats(1, get_college()))
    former = stand(election, adam, withdrawn=True)
    update(adam.person, last_name="Rivale")
    add_past_ballot(election)
    assert "le même suppléant" in add(adam, deputy=blanc.person)
    assert add(adam) == ""
    assert (reload(former).withdrawn, reload(former).entered_name) == (False, "Alix Adam")
    assert "déjà enregistrée" in add(adam)
    assert add(castan) == ""
    assert election.candidates.get(person=castan.person).entered_name == "Alix Castan"


def test_list_is_not_completed_after_a_round_unless_it_was_cancelled(meeting, members):
    def add(member, list_name):
        return read_refusal(
            resolutions.add_candidate, resolution=election, person=member.person, list_name=list_name
        )

    adam, blanc, castan, dumas, *_ = members
    election = create_election(meeting, create_seats(2, get_college()))
    stand(election, adam, list_name="A")
    returning = stand(election, blanc, withdrawn=True)
    add_past_ballot(election, "void")
    update(blanc.person, last_name="Blanche")
    assert add(blanc, "A") == ""
    assert reload(returning).entered_name == "Alix Blanche"
    update(returning, withdrawn=True)
    add_past_ballot(election)
    assert "plus être complétée" in add(castan, "A")
    assert "plus être complétée" in add(blanc, "A")
    assert add(castan, "B") == ""
    stand(election, dumas, list_name="C", withdrawn=True)
    assert add(dumas, "C") == ""


def test_candidacies_change_only_in_an_election_between_its_rounds(meeting, members):
    def decline(resolution):
        return read_refusal(resolutions.decline_candidacy, resolution=resolution, person=members[0].person)

    assert "est terminée" in decline(create_text(meeting))
    assert "est terminée" in decline(create_election(meeting, [], state="proclaimed"))
    election = create_election(meeting, create_seats(1))
    add_past_ballot(election, "void")
    running = add_past_ballot(election, "open")
    assert "en cours" in decline(election)
    running.delete()
    with record_effects() as effects:
        assert decline(election) == ""
    assert list(election.candidates.values_list("entered_name", "withdrawn")) == [("Alix Adam", True)]
    assert (effects.actions, effects.emails) == (twice("stand_down"), [])
    assert "Personne n’est candidat" in read_refusal(resolutions.check_has_candidates, election)


def test_withdrawn_candidate_loses_their_seat_and_is_told_once_the_meeting_is_convened(meeting, members):
    def withdraw(candidate, **options):
        with record_effects() as effects:
            resolutions.withdraw_candidate(candidate=candidate, **options)
        assert (reload(candidate).withdrawn, reload(candidate).elected) == (True, False)
        assert effects.actions == twice("stand_down")
        return effects.emails

    election = create_election(meeting, create_seats(4))
    adam, blanc, castan, dumas = (stand(election, member, elected=True) for member in members[:4])
    assert withdraw(adam) == [("governance.candidate_withdrawn", "adam@membres.invalid")]
    assert withdraw(blanc, notify=False) == []
    castan.person.emails.all().delete()
    assert withdraw(castan) == []
    meeting.participants.update(invited_at=None)
    assert withdraw(dumas) == []


def test_adopted_decision_gets_an_owner_and_a_date_until_it_is_carried_out(meeting, members):
    decision = create_text(meeting, state="adopted")
    follow_up = {"owner": members[1].person, "due_on": today() + timedelta(days=30)}
    rejected = create_text(meeting, state="rejected")
    assert "Seule une décision adoptée" in read_refusal(
        resolutions.assign_follow_up, resolution=rejected, **follow_up
    )
    assert "pas marquée" in read_refusal(resolutions.mark_implemented, resolution=decision, done=False)
    with record_effects() as effects:
        resolutions.assign_follow_up(resolution=decision, **follow_up)
        resolutions.mark_implemented(resolution=decision)
    assert Resolution.objects.get(**follow_up, done_on=today()) == decision
    assert (effects.actions, effects.emails) == (twice("follow_decision") + twice("carry_out"), [])
    assert effects.entries[0].values["owner"] == ["", "Alix Blanc"]
    assert "déjà exécutée" in read_refusal(resolutions.assign_follow_up, resolution=decision, **follow_up)
    assert resolutions.mark_implemented(resolution=decision, done=False).done_on is None
    with record_effects() as effects:
        resolutions.assign_follow_up(resolution=decision, owner=None, due_on=None)
    assert effects.entries[0].values["owner"] == ["Alix Blanc", ""]


def test_second_call_takes_over_what_was_not_voted_with_those_who_still_stand(meeting, members):
    seats = create_seats(2, get_college())
    election = create_election(meeting, seats, college=get_college())
    stand(election, members[0], deputy=members[1].person, list_name="A")
    stand(election, members[2], withdrawn=True)
    add_past_ballot(create_text(meeting, "Annulé"), "void")
    add_past_ballot(create_text(meeting, "À égalité"), closed_at=timezone.now())
    create_text(meeting, "Retiré", state="withdrawn")
    target = scenes.create_meeting(meeting.body, "draft").current_item
    resolutions.copy_unvoted_resolutions(meeting.current_item, target)
    copy, text = target.resolutions.all()
    assert (copy.kind, copy.college, list(copy.seats.all()), text.text) == (
        "election",
        get_college(),
        seats,
        "Annulé",
    )
    rows = copy.candidates.values_list("entered_name", "deputy", "list_name")
    assert list(rows) == [("Alix Adam", members[1].person_id, "A")]
