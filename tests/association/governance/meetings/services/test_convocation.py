"""Convening a meeting, inviting a guest, reminding and cancelling."""

from datetime import timedelta

import pytest
from django.utils import timezone

from association.governance.meetings.services import convocation
from cms.core.dated import today
from tests.association.governance.meetings.scenes import (
    VIDEO_LINK,
    actions,
    add_answer,
    add_delegate,
    add_deputy,
    add_guest,
    add_item,
    add_proxy,
    add_text,
    add_written_vote,
    assert_untouched,
    create_body,
    create_meeting,
    create_person,
    create_seat,
    create_staff,
    emails,
    flatten,
    get_times,
    invite,
    read_email,
    refusal,
    reload,
    replace_holder,
    update,
)
from tests.association.row_factories import days_from_today
from tests.effects import record_effects


@pytest.fixture
def draft(board):
    """A meeting of the board in thirty days, whose convocation has no problem."""
    meeting = create_meeting(board.body, "draft", in_days=30)
    add_item(meeting, "Actualité", "information")
    return meeting


def assert_problems(meeting, *expected):
    """Assert the problems in order, each as (a few of its words, whether it blocks, its remedy)."""
    problems = convocation.get_convocation_problems(meeting)
    assert [(row.blocking, row.remedy) for row in problems] == [row[1:] for row in expected]
    for problem, (words, *_) in zip(problems, expected, strict=True):
        assert words in flatten(problem.text)


def test_convening_fixes_the_roll_and_writes_once_to_each_member_and_guest(draft, vidal):
    vidal.person.emails.all().delete()
    add_guest(draft)
    assert_problems(draft)

    with record_effects() as effects:
        result = convocation.convene(meeting=draft, note=" Un buffet suit. ", short_notice_reason="Inutile")

    meeting = reload(draft)
    assert (meeting.state, meeting.signer_name, meeting.short_notice_reason) == ("convened", "Alix Petit", "")
    assert meeting.participants.exclude(invited_at=None).count() == 4
    assert result.without_email == [vidal.person]
    assert effects.actions == actions("convene")
    assert effects.emails == emails(convocation="Invite Petit Roux")
    assert "Un buffet suit." in read_email(effects, "Roux")
    with refusal("est convoquée"):
        convocation.convene(meeting=draft)


def test_a_short_notice_needs_a_reason_which_the_convocation_gives(draft):
    update(draft, **get_times(14))
    with refusal("motif de l’urgence"):
        convocation.convene(meeting=draft, short_notice_reason=" ")

    with record_effects() as effects:
        convocation.convene(meeting=draft, short_notice_reason=" Audit ", signer_name="Dr Léa Blanc")

    assert (reload(draft).short_notice_reason, reload(draft).signer_name) == ("Audit", "Dr Léa Blanc")
    assert "Audit" in read_email(effects, "Roux")


def test_a_blocking_problem_prevents_the_convocation_and_is_listed_first(draft):
    add_item(draft, "Bail")
    update(draft.rule_set, notice_days=0)
    update(draft, place="", starts_at=timezone.now() - timedelta(seconds=1))

    problems = convocation.get_convocation_problems(draft)

    assert [problem.blocking for problem in problems] == [True, True, False]
    with refusal("lieu de la séance.*est passée"):
        convocation.convene(meeting=draft)


def test_attending_remotely_needs_statutes_that_allow_it_and_warns_if_they_allow_no_vote(draft):
    update(draft, mode="mixed", link=VIDEO_LINK)
    assert_problems(draft, ("n’autorisent pas", True, "rules"))

    update(draft.rule_set, remote_attendance=True)
    assert_problems(draft, ("voter en ligne", False, "agenda"))
    assert_problems(update(draft, mode="on_site"))

    update(draft.rule_set, remote_voting=True)
    assert_problems(update(draft, mode="mixed"))


def test_a_part_of_the_agenda_without_rules_or_a_convener_without_right_blocks(draft):
    add_item(draft, kind="information", regime="extraordinary")
    update(draft, called_by="members", requester_count=0)

    assert_problems(draft, ("1 sur 3.", True, "meeting"), ("Décisions extraordinaires", True, "agenda"))


def test_a_missing_text_a_missing_candidate_and_a_blank_are_warnings(draft, petit):
    decision = add_item(draft, "Bail")
    add_text(decision, state="withdrawn")
    add_item(draft, "Approbation du procès-verbal")
    election = add_text(add_item(draft, "Bureau", "election"), kind="election")
    candidate = election.candidates.create(person=petit.person, withdrawn=True)
    assert_problems(
        draft, ("rédigé : « Bail ».", False, "agenda"), ("candidat : « Bureau ».", False, "election")
    )

    update(candidate, withdrawn=False)
    text = add_text(decision, "Le bail est signé.")
    assert_problems(draft)

    update(text, text="Le loyer est de [montant].")
    assert_problems(draft, ("À compléter", False, "agenda"))


def test_an_assembly_must_write_even_the_text_that_approves_its_minutes(assembly):
    update(assembly.items.get(), title="Approbation du procès-verbal")

    assert_problems(update(assembly, **get_times(30)), ("non rédigé", False, "agenda"))


def test_an_empty_roll_says_what_to_do(db):
    def explain(body):
        meeting = create_meeting(body, "draft", in_days=30)
        add_item(meeting, kind="information")
        (problem,) = convocation.get_convocation_problems(meeting)
        assert (problem.blocking, problem.remedy) == (True, "members")
        return flatten(problem.text)

    lapsed = create_body("board")
    create_seat(lapsed, create_person("Petit")).mandates.update(end_on=today())

    assert explain(create_body("assembly")).endswith("ce jour-là.")
    assert "Prolonger" in explain(lapsed)
    assert "Saisir les mandats" in explain(create_body())


def test_a_second_call_cannot_be_held_before_the_delay_of_the_statutes(draft):
    add_text(add_item(draft))
    first = create_meeting(draft.body, "closed", in_days=15)
    assert_problems(update(draft, first_call=first))

    update(first, **get_times(16))
    assert_problems(draft, ("au plus tôt", True, "meeting"))


def test_the_recipients_of_a_draft_are_its_roll_and_its_guests(board, petit):
    guest = add_guest(board)

    recipients = convocation.get_convocation_recipients(board, [petit])

    assert [recipient.person for recipient in recipients] == [petit.person, guest.person]


def test_a_meeting_convened_outside_gets_its_roll_and_its_true_date_without_any_email(draft):
    update(draft, place="", **get_times(-2))
    sent_on = days_from_today(-17)

    with record_effects() as effects:
        convocation.record_outside_convocation(meeting=draft, sent_on=sent_on, means="par courrier")

    meeting = reload(draft)
    assert (meeting.state, meeting.outside_convocation) == ("convened", "par courrier")
    assert (timezone.localdate(meeting.convened_at), meeting.participants.count()) == (sent_on, 3)
    assert (effects.actions, effects.emails) == (actions("convene"), [])


def test_a_convocation_sent_outside_today_is_not_dated_later_than_now(draft):
    meeting = convocation.record_outside_convocation(meeting=draft, sent_on=today(), means="par e-mail")

    assert meeting.convened_at <= timezone.now()


@pytest.mark.parametrize(
    ("in_days", "sent_in_days", "called_by", "words"),
    [
        (30, 1, "president", "dans le futur"),
        (-2, -1, "president", "postérieure"),
        (-2, -16, "president", "motif de l’urgence"),
        (30, 0, "members", "pour convoquer"),
    ],
)
def test_an_outside_convocation_must_have_been_regular(draft, in_days, sent_in_days, called_by, words):
    update(draft, called_by=called_by, **get_times(in_days))

    with refusal(words):
        convocation.record_outside_convocation(
            meeting=draft, sent_on=days_from_today(sent_in_days), means="x"
        )


def test_a_preview_goes_only_to_the_user_and_changes_nothing(draft):
    staff = create_staff()

    with record_effects() as effects:
        convocation.send_convocation_preview(meeting=draft, user=staff, note="Un buffet suit.")

    assert (reload(draft).state, reload(draft).convocation_note) == ("draft", "")
    assert (effects.actions, effects.emails) == ([], emails(convocation_copy="Marty"))
    assert "Un buffet suit." in read_email(effects, "Marty")


@pytest.mark.parametrize(
    ("fields", "is_invited", "sent"),
    [
        ({}, True, "Invite"),
        ({"state": "draft"}, False, ""),
        ({"outside_convocation": "par e-mail"}, True, ""),
    ],
)
def test_a_guest_has_no_vote_and_is_written_to_once_the_site_has_convened(board, fields, is_invited, sent):
    person = create_person("Invite")

    with record_effects() as effects:
        convocation.invite_guest(meeting=update(board, **fields), person=person)

    guest = board.participants.get(person=person)
    assert (guest.is_guest, guest.has_vote, bool(guest.invited_at)) == (True, False, is_invited)
    assert (effects.actions, effects.emails) == (actions("invite_guest"), emails(convocation=sent))


def test_a_member_is_not_invited_and_nobody_is_after_the_day(board, petit):
    with refusal("déjà sur la liste"):
        convocation.invite_guest(meeting=board, person=petit.person)
    with refusal("est passée"):
        convocation.invite_guest(meeting=update(board, **get_times(-1)), person=create_person("Invite"))


def test_who_has_not_answered_is_reminded_once_a_day_by_college_or_all_together(
    assembly, albi, brive, cahors, dax
):
    add_answer(albi, "absent")
    update(cahors, removed_at=timezone.now())

    with record_effects() as first:
        convocation.send_meeting_reminders(meeting=assembly, college=dax.college)
    with record_effects() as second:
        convocation.send_meeting_reminders(meeting=assembly)

    assert (first.actions, first.emails) == (actions("remind"), emails(reminder="Dax"))
    assert second.emails == emails(reminder="Brive")
    assert reload(assembly).reminded_on == today()
    with refusal("déjà été envoyée"):
        convocation.send_meeting_reminders(meeting=assembly)
    add_answer(dax)
    with refusal("Tout le monde a répondu"):
        convocation.send_meeting_reminders(meeting=assembly, college=dax.college)


def test_a_consultation_reminds_those_who_can_vote_and_have_not(board, petit, roux, vidal):
    add_written_vote(petit, add_text(update(board, is_consultation=True).items.get()))
    update(roux, vote_weight=0)

    with record_effects() as effects:
        convocation.send_meeting_reminders(meeting=board)

    assert effects.emails == emails(consultation="Vidal")


def test_a_cancellation_reaches_all_who_were_expected_and_erases_the_instructions(
    assembly, neighbour, albi, brive, cahors, dax
):
    add_answer(albi, "deputy", deputy=add_deputy(albi))
    add_delegate(brive)
    proxy = add_proxy(cahors, albi, instruction="Contre.")
    invite(dax)
    replace_holder(dax)

    with record_effects() as effects:
        convocation.cancel(meeting=assembly, reason="Grève des trains")

    assert (reload(assembly).state, reload(proxy).instruction) == ("cancelled", "")
    assert effects.actions == actions("cancel_meeting")
    assert effects.emails == emails(
        cancelled="Albi Brive Cahors Second Successeur", delegate="Noyer", invitation_withdrawn="Dax"
    )
    assert "Grève des trains" in read_email(effects, "Albi")
    assert_untouched(neighbour)


def test_a_draft_is_cancelled_without_telling_anybody(draft):
    add_guest(draft)

    with record_effects() as effects:
        convocation.cancel(meeting=draft, reason="Doublon")

    assert (reload(draft).state, effects.emails) == ("cancelled", [])


def test_a_meeting_cannot_be_convened_from_the_moment_it_starts(draft, time_machine):
    time_machine.move_to(timezone.now(), tick=False)
    update(draft.rule_set, notice_days=0)

    assert_problems(update(draft, starts_at=timezone.now()), ("est passée", True, "meeting"))


def test_a_blank_in_the_text_of_another_meeting_is_no_problem(draft, neighbour):
    add_text(neighbour.items.get(), "Le loyer est de [montant].")

    assert_problems(draft)
