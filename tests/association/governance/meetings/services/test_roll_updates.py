"""The roll and the rules are those of the convocation, until the staff decide to update them."""

from importlib import import_module

import pytest
from django.apps import apps
from django.utils import timezone

from association.governance.meetings.backoffice.next_meetings import get_next_meetings_panel
from association.governance.meetings.services import roll_updates
from association.governance.meetings.services.email_batches import send_convocations
from association.governance.models import Participant, WrittenVote
from association.membership.models import Membership
from cms.mail.models import Message
from tests.association.governance.convocation_helpers import create_account_for
from tests.association.governance.factories import create_college
from tests.association.governance.meetings.scenes import (
    HOUR,
    actions,
    add_answer,
    add_ballot,
    add_deputy,
    add_guest,
    add_past_presence,
    add_proxy,
    add_rules,
    add_text,
    add_voting_code,
    add_written_vote,
    arrive,
    create_meeting,
    create_organisation,
    create_person,
    create_seat,
    emails,
    end_membership,
    flatten,
    get_address,
    get_roles,
    get_times,
    invite,
    read_email,
    refusal,
    reload,
    replace_holder,
    set_open,
    update,
)
from tests.association.row_factories import days_from_today
from tests.calendar_client import CalendarClient
from tests.effects import record_effects


def describe(meeting, rule_set=None):
    return [flatten(change) for change in roll_updates.get_roll_changes(meeting, rule_set)]


def move_to_college(member, college):
    Membership.objects.get(organisation=member.organisation).college_periods.update(college=college)


def test_each_change_among_the_members_is_described_removals_first(assembly, albi, brive, cahors, dax):
    add_guest(assembly)
    assert describe(assembly) == []

    replace_holder(albi)
    move_to_college(brive, dax.college)
    end_membership(cahors)
    create_organisation("Foix", create_college("Partenaires", voting_right="advisory", order=3))

    assert describe(assembly) == [
        "le CH Cahors ne siège plus",
        "le CH Albi change de représentant",
        "le CH Brive siège désormais avec 1 voix (collège « Cliniques »)",
        "le CH Foix siège désormais, sans voix délibérative",
    ]
    assert describe(create_meeting(assembly.body, "draft")) == []


def test_each_change_among_the_seats_is_described(board, petit, roux, vidal):
    update(petit.seat, has_vote=False)
    replace_holder(roux)
    get_roles(vidal).update(seat=create_seat(board.body, office="treasurer"))

    assert describe(board) == [
        "Alix Roux ne siège plus",
        "Alix Petit siège désormais sans voix délibérative",
        "Alix Successeur siège désormais, avec 1 voix",
        f"Alix Vidal change de siège ({board.body}, Trésorerie)",
    ]


def test_a_seat_without_a_holder_is_not_taken_for_another(board, vidal):
    get_roles(vidal).delete()
    update(vidal, person=None)
    create_seat(board.body, create_person("Second"), "deputy")

    assert [change.is_addition for change in roll_updates.get_roll_changes(board)] == [False, True]


def test_an_update_convenes_the_newcomers_releases_who_left_and_is_minuted(assembly, albi, brive, cahors):
    invite(albi)
    add_voting_code(albi)
    add_answer(brive)
    proxy = add_proxy(brive, cahors)
    successor = replace_holder(albi)
    end_membership(brive)
    create_organisation("Foix", albi.college)

    with record_effects() as effects:
        result = roll_updates.update_roll(meeting=assembly)

    voting = assembly.participants.voting().exclude(invited_at=None)
    assert list(map(str, voting)) == ["CH Albi", "CH Cahors", "CH Foix", "CH Dax"]
    assert (reload(albi).person, albi.voting_codes.count()) == (successor, 0)
    assert reload(albi).invited_at > albi.invited_at
    assert (reload(brive).invited_at, brive.answers.count()) == (brive.invited_at, 1)
    assert reload(proxy).ended_at is None
    minuted = "mise à jour : le CH Brive ne siège plus ; le CH Foix siège désormais, avec 1 voix."
    assert flatten(reload(assembly).later_changes).endswith(minuted)
    assert (result.queued_count, reload(assembly).president) == (2, None)
    assert effects.actions == actions("convene_newcomers")
    assert effects.emails == emails(
        convocation="Foix Successeur", invitation_withdrawn="Albi", acted_for_you="Brive"
    )
    with refusal("est à jour"):
        roll_updates.update_roll(meeting=assembly)


def test_a_member_who_returns_gets_its_entry_and_its_vote_back(board, vidal):
    update(vidal, removed_at=timezone.now(), no_vote_reason=Participant.REMOVED)
    assert describe(board) == ["Alix Vidal siège désormais, avec 1 voix"]

    with record_effects() as effects:
        roll_updates.update_roll(meeting=board)

    assert (reload(vidal).has_vote, reload(vidal).removed_at) == (True, None)
    assert effects.emails == emails(convocation="Vidal", acted_for_you="Vidal")


def test_a_member_who_had_no_vote_keeps_the_reason_when_taken_off_the_roll(assembly, albi):
    end_membership(update(albi, no_vote_reason="Cotisation impayée"))

    roll_updates.update_roll(meeting=assembly)

    assert reload(albi).no_vote_reason == "Cotisation impayée"


@pytest.mark.parametrize(
    ("change", "warned"),
    [("leaves", "Albi Brive"), ("changes college", "Albi Brive"), ("gains votes", "Albi")],
)
def test_a_giver_is_warned_when_the_proxy_may_no_longer_count(
    assembly, albi, brive, cahors, dax, change, warned
):
    add_proxy(brive, albi)
    add_proxy(cahors, albi, end_reason="revoked")
    if change == "leaves":
        end_membership(albi)
    elif change == "changes college":
        move_to_college(albi, dax.college)
    else:
        update(albi, vote_weight=2)

    with record_effects() as effects:
        roll_updates.update_roll(meeting=assembly)

    assert effects.emails == emails(acted_for_you=warned)


def test_in_session_who_no_longer_sits_is_checked_out_and_loses_the_proxy_given(board, petit, roux, vidal):
    set_open(board)
    presence = arrive(roux)
    add_proxy(vidal, roux, end_reason="replaced")
    add_proxy(vidal, petit)
    for member in (roux, vidal):
        get_roles(member).delete()

    roll_updates.update_roll(meeting=board)

    assert reload(presence).left_at
    assert list(vidal.given_proxies.values_list("end_reason", flat=True)) == ["replaced", "revoked"]
    assert "pour la suite de la séance" in reload(board).later_changes


def test_in_session_who_only_loses_the_vote_stays_and_keeps_the_proxy_given(board, petit, roux, vidal):
    set_open(board)
    presence = arrive(roux)
    proxy = add_proxy(vidal, petit)
    for member in (roux, vidal):
        update(member.seat, has_vote=False)

    roll_updates.update_roll(meeting=board)

    assert (reload(presence).left_at, reload(proxy).end_reason) == (None, "")


def test_members_who_swap_seats_keep_their_entries_and_hear_nothing(board, roux, vidal):
    replace_holder(roux, vidal.person)
    replace_holder(vidal, roux.person)
    add_voting_code(roux)

    with record_effects() as effects:
        roll_updates.update_roll(meeting=board)

    entries = board.participants.on_roll().filter(pk__in=[roux.pk, vidal.pk])
    assert dict(entries.values_list("pk", "seat")) == {roux.pk: vidal.seat_id, vidal.pk: roux.seat_id}
    assert roux.voting_codes.exists()
    assert (reload(board).later_changes, effects.emails) == ("", [])


def test_only_the_written_votes_still_to_be_counted_are_said_to_be_set_aside(
    assembly, albi, brive, cahors, dax
):
    def describe_votes():
        return flatten(
            roll_updates.describe_votes_set_aside(assembly, roll_updates.get_roll_changes(assembly))
        )

    item = assembly.items.get()
    counted, waiting = add_text(item), add_text(item)
    add_ballot(counted)
    add_written_vote(brive, counted)
    for member in (albi, cahors, dax):
        add_written_vote(member, waiting)
    end_membership(brive)
    replace_holder(cahors)
    assert describe_votes() == ""

    end_membership(albi)
    assert describe_votes() == "Votes par écrit écartés (1) : CH Albi."

    set_open(assembly)
    assert "pour les textes restant à voter (1)" in describe_votes()


def test_a_consultation_passes_to_the_new_president(board, petit, vidal):
    add_text(update(board, is_consultation=True, president=petit.person).items.get())
    get_roles(vidal).delete()
    roll_updates.update_roll(meeting=board)
    assert "présidence" not in reload(board).later_changes
    successor = replace_holder(petit)

    with record_effects() as effects:
        roll_updates.update_roll(meeting=board)

    assert reload(board).president == successor
    assert "désormais assurée par Alix Successeur" in flatten(reload(board).later_changes)
    assert effects.emails == emails(consultation="Successeur", acted_for_you="Petit")


@pytest.mark.parametrize(
    ("fields", "is_invited"),
    [
        ({"outside_convocation": "par courrier"}, True),
        ({"state": "open"} | get_times(-1), True),
        ({"state": "draft", "convened_at": None}, False),
    ],
)
def test_an_update_sends_no_convocation_where_the_site_sent_none_or_too_late(
    board, vidal, fields, is_invited
):
    update(board, **fields)
    board.participants.update(invited_at=None)
    successor = replace_holder(vidal)

    with record_effects() as effects:
        assert not roll_updates.update_roll(meeting=board)

    assert bool(board.participants.get(person=successor).invited_at) is is_invited
    assert effects.emails == []


def test_new_rules_and_their_weights_apply_only_on_request(assembly, neighbour, dax):
    add_rules(neighbour.body, in_days=0)
    assert roll_updates.get_new_rule_set(assembly) is None
    rules = add_rules(assembly.body)
    rules.college_weights.create(college=dax.college, vote_weight=3)
    assert len(describe(assembly, rules)) == 1
    with refusal("est à jour"):
        roll_updates.update_roll(meeting=assembly)

    roll_updates.update_roll(meeting=assembly, with_rules=True)

    assert (reload(assembly).rule_set, reload(dax).vote_weight) == (rules, 3)
    assert "d’appliquer les règles" in reload(assembly).later_changes


def test_the_rules_of_an_open_meeting_no_longer_change(board):
    add_rules(board.body)

    assert roll_updates.get_new_rule_set(set_open(board)) is None


def test_new_rules_must_allow_the_agenda_the_mode_and_the_votes_already_cast(board, petit):
    rules = add_rules(board.body)
    item = update(board.items.get(), regime="extraordinary")
    update(board, mode="mixed")
    add_written_vote(petit, add_text(item))

    with refusal("toutes les parties"):
        roll_updates.update_roll(meeting=board, with_rules=True)
    rules.decision_rules.create(regime="extraordinary")
    with refusal("à distance"):
        roll_updates.update_roll(meeting=board, with_rules=True)
    update(rules, remote_attendance=True)
    with refusal("par correspondance"):
        roll_updates.update_roll(meeting=board, with_rules=True)
    update(rules, advance_voting=True)

    assert roll_updates.update_roll(meeting=board, with_rules=True).meeting.rule_set == rules


def test_a_consultation_takes_new_rules_whatever_they_say_of_attending_remotely(board, petit):
    rules = add_rules(board.body)
    update(board, is_consultation=True, mode="remote", president=petit.person)

    assert roll_updates.update_roll(meeting=board, with_rules=True).meeting.rule_set == rules


def test_the_invitation_follows_the_representative_there_and_back(assembly, albi, brive, cahors):
    invite(albi)
    invite(brive)
    replace_holder(cahors, create_person("Muet", has_email=False))
    update(brive, vote_weight=2)
    former = albi.person

    for person, leaver in [(create_person("Successeur"), "Albi"), (former, "Successeur")]:
        replace_holder(albi, person)
        with record_effects() as effects:
            for _ in range(2):
                roll_updates.update_invitations(meeting=assembly)

        assert (reload(albi).person, reload(albi).invited_at) == (person, albi.invited_at)
        assert effects.actions == actions("convene_representatives")
        assert effects.emails == emails(convocation=person.last_name, invitation_withdrawn=leaver)
    assert reload(cahors).person == cahors.person


def test_a_successor_in_a_seat_waits_for_the_update_and_a_restored_holder_is_convened_again(board, vidal):
    invite(vidal)
    replace_holder(vidal)
    with record_effects() as replaced:
        roll_updates.update_all_invitations()
    replace_holder(vidal, vidal.person)
    with record_effects() as restored:
        roll_updates.update_all_invitations()

    assert replaced.emails == emails(invitation_withdrawn="Vidal")
    assert restored.emails == emails(convocation="Vidal")


@pytest.mark.parametrize("fields", [{"state": "open"}, {"outside_convocation": "par courrier"}])
def test_a_new_representative_is_not_convened_in_session_or_outside_the_site(assembly, albi, fields):
    replace_holder(albi)

    with record_effects() as effects:
        roll_updates.update_invitations(meeting=update(assembly, **fields))

    assert (effects.actions, effects.emails) == ([], [])


@pytest.mark.parametrize("is_consultation", [True, False])
def test_invitations_are_followed_by_themselves_only_for_meetings_still_to_come(
    assembly, albi, is_consultation
):
    start = timezone.now() + (HOUR if is_consultation else -HOUR)
    update(assembly, is_consultation=is_consultation, starts_at=start)
    replace_holder(albi)

    with record_effects() as effects:
        roll_updates.update_all_invitations()

    assert effects.emails == []


def test_a_voting_code_survives_a_new_representative_only_while_somebody_else_sits(
    assembly, albi, brive, cahors, dax
):
    for member in (albi, brive, cahors, dax):
        add_voting_code(member)
    replace_holder(albi, create_person("Un"))
    arrive(albi)
    arrive(brive, person=replace_holder(brive, create_person("Deux")))
    replace_holder(cahors, create_person("Trois"))
    add_past_presence(cahors)
    update(dax, vote_weight=2)
    create_organisation("Foix", albi.college)

    roll_updates.update_representatives(assembly)

    assert list(assembly.participants.exclude(voting_codes=None)) == [albi, dax]
    assert [row.person.last_name for row in assembly.participants.all()] == ["Un", "Deux", "Trois", "Dax"]


def test_each_change_that_a_count_ignores_is_minuted_once(assembly, albi, brive, cahors):
    replace_holder(cahors)
    roll_updates.note_unapplied_changes(assembly)
    assert reload(assembly).later_changes == ""

    item = update(
        assembly, current_item=assembly.items.get(), later_changes="le CH Albi ne siège plus"
    ).items.get()
    end_membership(albi)
    roll_updates.note_unapplied_changes(assembly)
    add_ballot(add_text(item))
    end_membership(brive)
    for _ in range(2):
        roll_updates.note_unapplied_changes(assembly)

    _, first, second = map(flatten, reload(assembly).later_changes.splitlines())
    assert first.startswith("Le quorum") and first.endswith(": le CH Albi ne siège plus.")
    assert second.startswith("À partir du point « Budget »") and second.endswith(
        ": le CH Brive ne siège plus."
    )


def test_changes_that_come_from_an_election_of_the_meeting_are_not_minuted_as_ignored(
    board, neighbour, petit, roux, vidal
):
    def add_winner(item, person, state="proclaimed", elected=True):
        election = add_text(item, kind="election", state=state)
        election.candidates.create(person=person, elected=elected)
        return election

    item = board.items.get()
    add_winner(item, replace_holder(petit)).seats.add(petit.seat)
    add_winner(item, roux.person)
    add_winner(item, vidal.person, elected=False)
    add_winner(item, vidal.person, state="prepared")
    add_winner(neighbour.items.get(), vidal.person)
    add_ballot(add_text(item))
    for member in (roux, vidal):
        get_roles(member).delete()

    roll_updates.note_unapplied_changes(board)

    note = flatten(reload(board).later_changes)
    assert note.startswith("Le quorum") and note.endswith("convocation : Alix Vidal ne siège plus.")


def test_the_warning_lists_up_to_four_changes_and_the_new_rules(board, petit, roux, vidal):
    assert roll_updates.describe_pending_changes(board) == ""

    replace_holder(petit, create_person("Un"))
    replace_holder(roux, create_person("Deux"))
    assert "Alix Petit ne siège plus" in flatten(roll_updates.describe_pending_changes(board))

    get_roles(vidal).delete()
    add_rules(board.body)
    assert "5 changements parmi les membres ; d’autres règles" in flatten(
        roll_updates.describe_pending_changes(board)
    )


def test_only_a_meeting_whose_roll_is_fixed_and_can_change_has_the_warning(board, neighbour):
    def has_warning(**fields):
        return bool(roll_updates.describe_pending_changes(update(board, **fields)))

    add_rules(board.body)

    assert not has_warning(state="closed")
    assert not has_warning(state="draft", convened_at=None)
    assert has_warning(first_call=neighbour)


def test_a_proxy_ends_in_session_only_for_who_leaves_the_roll_and_an_earlier_departure_stays(
    board, petit, roux
):
    set_open(board)
    proxy = add_proxy(update(roux, vote_weight=2), petit)
    add_voting_code(roux)
    add_past_presence(petit)
    get_roles(petit).delete()

    with record_effects() as effects:
        roll_updates.update_roll(meeting=board)

    assert (reload(proxy).end_reason, roux.voting_codes.count(), reload(board).president) == ("", 1, None)
    assert effects.actions == actions("convene_newcomers")


def test_a_meeting_whose_body_has_no_rules_left_in_force_keeps_its_own(board):
    update(board.rule_set, effective_on=days_from_today(30))

    assert roll_updates.get_new_rule_set(board) is None


def test_a_successor_is_to_be_added_to_the_roll_then_acts_in_their_own_name(board, vidal):
    add_written_vote(vidal, add_text(update(board, is_consultation=True).items.get()))
    successor = replace_holder(vidal)
    visible = Participant.objects.visible_to(create_account_for(successor))
    assert not visible.exists()

    with record_effects() as effects:
        roll_updates.update_roll(meeting=board)

    assert visible.get().person == successor
    assert "est écarté" in read_email(effects, "Vidal")
    assert not WrittenVote.objects.counted_in(board).exists()

    replace_holder(vidal, vidal.person)
    roll_updates.update_roll(meeting=board)

    assert WrittenVote.objects.counted_in(board).get().participant == vidal


def test_the_dashboard_asks_to_add_a_successor_to_the_roll(board, vidal):
    replace_holder(vidal)
    update(board, **get_times(10))

    assert "à ajouter aux convoqués" in str(get_next_meetings_panel(None).entries)


@pytest.mark.parametrize(("is_convened", "sent"), [(True, {}), (False, {"convocation": "Successeur"})])
def test_after_the_upgrade_from_plain_convocations_only_what_is_missing_is_sent(
    assembly, albi, is_convened, sent
):
    send_convocations(assembly, [albi])
    replace_holder(albi)
    if is_convened:
        send_convocations(assembly, [albi])
    Message.objects.update(invitation_key="", invitation={})
    migration = import_module("association.governance.migrations.0026_complete_convocations_and_ballots")
    migration.record_invitations(apps, None)

    with record_effects() as effects:
        for _ in range(2):
            roll_updates.update_all_invitations()

    assert effects.emails == emails(invitation_withdrawn="Albi", **sent)
    assert not CalendarClient.from_outbox(get_address("Albi")).events


def test_the_deputy_is_convened_once_the_holder_has_left(assembly, albi):
    add_deputy(albi)
    get_roles(albi).filter(kind="holder").delete()

    with record_effects() as effects:
        roll_updates.update_roll(meeting=assembly)

    assert effects.emails == emails(convocation="Second")
    assert describe(assembly) == []
