"""The president's approval of an agenda, and the two signatures of the minutes."""

import re

import pytest
from django.utils import timezone

from association.governance.meetings.backoffice.approvals import get_approval_notices
from association.governance.meetings.services import approvals, minutes
from association.governance.meetings.services.approvals import ApprovalLink
from association.governance.models import Approval
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.requests import services as requests
from cms.requests.kinds import get_kind
from cms.requests.sending import send_due_emails
from tests import factories
from tests.association.governance.meetings.scenes import (
    actions,
    add_guest,
    add_item,
    add_signatures,
    add_text,
    arrive,
    create_meeting,
    create_person,
    create_seat,
    create_staff,
    emails,
    get_member,
    get_roles,
    read_document,
    read_email,
    refusal,
    reload,
    replace_holder,
    update,
)
from tests.association.row_factories import days_from_today, noon_in_days
from tests.effects import record_effects


@pytest.fixture
def draft(board):
    return update(board, state="draft")


def add_request(meeting, subject, **fields):
    person = get_member(meeting, "Roux" if subject == "secretary" else "Petit").person
    answered_at = timezone.now() if {"comment", "approved_at"} & set(fields) else None
    return meeting.approvals.create(
        subject=subject, person=person, sent_at=timezone.now(), answered_at=answered_at, **fields
    )


def approve(approval):
    content_hash = approvals.get_content_hash(reload(approval.meeting), approval.subject)
    with record_effects() as effects:
        approvals.approve(approval=approval, content_hash=content_hash)
    return effects


def ask_president(meeting, **options):
    with record_effects() as effects:
        approvals.request_approval(meeting=meeting, subject="agenda", **options)
    return effects


@pytest.mark.parametrize(("days_to_convene", "due_in"), [(30, 7), (5, 4)])
def test_agenda_is_due_in_a_week_or_before_the_last_day_to_convene(draft, days_to_convene, due_in):
    days = draft.rule_set.notice_days + days_to_convene
    update(draft, starts_at=noon_in_days(days), ends_at=noon_in_days(days + 1))
    ask_president(draft)
    approval = draft.approvals.get()
    assert approval.due_on == days_from_today(due_in)
    assert approval.next_email_on == days_from_today(due_in - 1)


def make_staff_secretary(meeting):
    update(meeting, secretary="Odile Marty")
    update(meeting, minutes_hash=minutes.get_minutes_hash(reload(meeting)))
    return create_staff()


def test_the_president_is_asked_once_a_day_unless_the_agenda_changes(draft, petit):
    add_request(draft, "minutes", comment="Un autre sujet.")

    first = ask_president(draft)
    repeated = ask_president(draft)
    add_item(draft, "Bail")
    changed = ask_president(draft)

    assert draft.approvals.get(subject="agenda").person == petit.person
    assert (first.actions, first.emails) == (
        ["requests.ask", *actions("request_agenda_approval")],
        emails(approval_request="Petit"),
    )
    assert (repeated.emails, changed.emails) == ([], emails(approval_request="Petit"))


@pytest.mark.parametrize("answer", [{"comment": "Ajoutez le bail."}, {"approved_at": noon_in_days(-1)}])
def test_a_request_that_was_answered_starts_afresh(draft, answer):
    add_request(draft, "agenda", asked_on=days_from_today(-3), **answer)

    ask_president(draft)

    request = draft.approvals.get()
    assert (request.comment, request.approved_at) == ("", None)
    assert (request.asked_on, request.answered_at) == (today(), None)


def test_a_request_needs_a_president_who_has_an_address(draft, petit):
    petit.person.emails.all().delete()
    with refusal("pas d’adresse"):
        ask_president(draft)

    get_roles(petit).delete()
    with refusal("Personne n’assure"):
        ask_president(draft)


def test_an_agenda_is_approved_once_and_who_asked_is_told(draft):
    request = add_request(draft, "agenda", requested_by=create_staff(), comment="Ajoutez le bail.")

    effects = approve(request)

    approval = reload(request)
    assert (approval.name, approval.comment, approvals.is_up_to_date(approval)) == ("Alix Petit", "", True)
    assert (effects.actions, effects.emails) == (actions("approve_agenda"), emails(approval_answer="Marty"))
    assert approval.meeting.get_backoffice_url() in read_email(effects, "Marty")
    assert approve(request).actions == []
    with refusal("pas changé depuis"):
        ask_president(draft)
    with refusal("déjà enregistré"):
        approvals.request_changes(approval=request, comment="Trop tard.")


def test_the_approval_of_an_agenda_covers_its_own_texts_that_are_not_withdrawn(draft, neighbour):
    request = add_request(draft, "agenda")
    approve(request)
    add_text(neighbour.items.get())
    text = add_text(draft.items.get(), state="withdrawn")
    assert approvals.is_up_to_date(reload(request))

    update(text, state="prepared")

    assert not approvals.is_up_to_date(reload(request))


def test_an_answer_is_refused_for_another_text_or_from_a_former_president(draft, petit):
    request = add_request(draft, "agenda")
    token = ApprovalLink(request).token
    assert ApprovalLink.load(token).target == request
    with refusal("vient d’être modifié"):
        approvals.approve(approval=request, content_hash="an earlier agenda")

    replace_holder(petit)

    assert ApprovalLink.load(token) is None
    with refusal("Une autre personne"):
        approve(request)


@pytest.mark.parametrize(("is_active", "told"), [(True, "Marty"), (False, "")])
def test_requested_changes_are_sent_once_to_who_asked_if_still_on_the_staff(draft, is_active, told):
    request = add_request(draft, "agenda", requested_by=update(create_staff(), is_active=is_active))
    with refusal("ce qu’il faut modifier"):
        approvals.request_changes(approval=request, comment="")

    with record_effects() as effects:
        for _ in range(2):
            approvals.request_changes(approval=request, comment="Ajoutez le bail.")

    assert reload(request).comment == "Ajoutez le bail."
    assert (effects.actions, effects.emails) == (actions("request_changes"), emails(approval_answer=told))


def test_pending_requests_are_the_unanswered_ones_that_suit_the_state_of_their_meeting(board, petit):
    def add(state, subject, **fields):
        meeting = create_meeting(board.body, state)
        return meeting.approvals.create(subject=subject, sent_at=timezone.now(), **fields)

    pending = {add("draft", "agenda"), add("drafted", "secretary")}
    add("draft", "agenda", answered_at=timezone.now())
    add("draft", "minutes")
    add("drafted", "agenda")
    add("approved", "minutes")

    assert set(get_kind(Approval).get_awaited()) == pending


@pytest.mark.parametrize("event", ["nothing", "changes", "replacement"])
def test_only_a_president_who_owes_an_answer_is_reminded_and_of_no_content(draft, petit, event):
    add_item(draft, "Licenciement", audience="confidential")
    request = add_request(draft, "agenda", next_email_on=today())
    if event == "changes":
        approvals.request_changes(approval=request, comment="Ajoutez le bail.")
    elif event == "replacement":
        replace_holder(petit)

    with record_effects() as effects:
        send_due_emails()

    assert len(effects.emails) == (1 if event == "nothing" else 0)
    assert not any("Licenciement" in message.text for message in effects.messages)


def test_staff_neither_note_an_approval_nor_send_it_elsewhere(draft):
    request = add_request(draft, "agenda")

    with refusal("n’existe pas"):
        requests.record_answer(request=request, values={}, noted_by=create_staff())
    with refusal("n’existe pas"):
        requests.change_recipient(request=request, address="assistante@chu.invalid")


def test_the_minutes_are_signed_by_who_chaired_or_else_by_the_person_whom_they_name(
    drafted, petit, roux, vidal
):
    def get_signer(chair):
        return approvals.get_approver(update(drafted, chair=chair), "minutes")

    drafted.officers.filter(role="chair").update(name="Alix Ancien")
    assert get_signer("Alix Ancien") == petit.person
    assert get_signer("Alix Roux") == roux.person
    assert approvals.get_approver(drafted, "agenda") == petit.person
    assert get_signer("Alix Vidal") is None

    drafted.officers.filter(role="secretary").update(name="Alix Vidal")
    assert get_signer("Alix Vidal") is None

    drafted.officers.all().delete()
    petit.presences.all().delete()
    assert get_signer("") == get_signer("Alix Petit") == petit.person

    update(drafted, president=vidal.person)
    assert get_signer("Alix Vidal") == vidal.person


def test_without_a_president_nobody_signs_for_an_absent_chair(drafted, petit):
    get_roles(petit).delete()

    assert approvals.get_approver(update(drafted, chair="Alix Vidal"), "minutes") is None


def test_the_secretary_is_the_only_attendee_of_that_name(drafted, roux):
    namesake = add_guest(drafted, "Roux")
    assert approvals.get_approver(drafted, "secretary") == roux.person

    arrive(namesake)
    assert approvals.get_approver(drafted, "secretary") is None


def test_the_chair_is_always_awaited_and_the_secretary_only_with_an_address(drafted, petit, roux):
    assert approvals.get_awaited_signers(drafted) == {"minutes": petit.person, "secretary": roux.person}

    for member in (petit, roux):
        member.person.emails.all().delete()
    assert approvals.get_awaited_signers(drafted) == {"minutes": petit.person}


@pytest.mark.parametrize("order", [("minutes", "secretary"), ("secretary", "minutes")])
def test_the_minutes_bear_both_signatures_and_are_sent_after_the_last(drafted, order):
    with record_effects() as asked:
        approvals.request_signatures(meeting=drafted)

    first, last = (approve(drafted.approvals.get(subject=subject)) for subject in order)

    assert asked.emails == emails(approval_request="Petit Roux")
    assert (first.actions, first.emails) == (actions("sign_minutes"), [])
    assert last.actions == actions("sign_minutes", "send_minutes")
    assert last.emails == emails(minutes="Petit Roux Vidal")
    signers = re.findall(r"électroniquement par Alix (\w+)", read_document(reload(drafted).minutes))
    assert signers == ["Petit", "Roux"]
    with refusal("déjà signé"):
        approvals.request_signatures(meeting=drafted)


def test_minutes_that_were_sent_and_approved_enter_the_register_with_their_last_signature(drafted):
    add_signatures(drafted, "minutes")
    update(drafted, minutes_sent_at=timezone.now(), minutes_approved_on=today())

    effects = approve(add_request(drafted, "secretary"))

    assert len(reload(drafted).register_entry.record["signatures"]) == 2
    assert (effects.actions, effects.emails) == (
        actions("sign_minutes", "approve_minutes", "enter_register"),
        [],
    )


@pytest.mark.parametrize("is_signed", [True, False])
def test_nobody_signs_another_text_than_the_one_that_was_approved_or_first_signed(drafted, is_signed):
    if is_signed:
        add_signatures(drafted, "minutes")
    else:
        update(drafted, minutes_approved_on=today())
    request = add_request(drafted, "secretary")
    assert approvals.get_signature_refusal(drafted) == ""

    update(drafted, place="Ailleurs")

    assert "nouvelle version" in approvals.get_signature_refusal(drafted)
    with refusal("nouvelle version"):
        approve(request)
    with refusal("nouvelle version"):
        approvals.request_approval(meeting=drafted, subject="secretary")
    assert approvals.get_signature_refusal(update(drafted, state="approved")) == ""


def test_a_signature_stays_valid_whatever_changes_and_complete_minutes_refuse_nothing(drafted):
    update(add_signatures(drafted), place="Ailleurs")

    assert approvals.is_up_to_date(drafted.approvals.first())
    assert approvals.get_signature_refusal(drafted) == ""


def test_minutes_of_another_wording_that_a_vote_approved_are_signed_on_paper(drafted):
    update(drafted, minutes_hash="")
    assert not approvals.get_signature_refusal(drafted)

    update(drafted, minutes_approved_on=today())
    assert "sur papier" in approvals.get_signature_refusal(drafted)
    assert ["sur papier" in notice.text for notice in get_approval_notices(drafted)] == [True]


def test_an_employee_signs_as_secretary_from_their_own_account_only(drafted):
    staff = make_staff_secretary(drafted)
    chair_request = add_request(drafted, "minutes")
    add_request(drafted, "secretary")
    signature = {"meeting": drafted, "content_hash": drafted.minutes_hash}
    assert list(approvals.get_awaited_signers(drafted)) == ["minutes"]
    with refusal("Odile Marty de signer"):
        approvals.sign_as_secretary(user=factories.UserFactory(), **signature)

    with record_effects() as effects:
        approvals.sign_as_secretary(user=staff, **signature)

    assert "par Odile Marty (équipe du réseau)" in read_document(reload(drafted).minutes)
    assert drafted.approvals.get(approved_at=None) == chair_request
    assert (effects.actions, effects.emails) == (actions("sign_minutes"), [])
    assert not get_refusal(approvals.check_awaits_signers, reload(drafted))
    with refusal("n’attend pas"):
        approvals.sign_as_secretary(user=staff, **signature)


def test_an_employee_cannot_sign_for_a_member_of_the_same_name(drafted):
    namesake = factories.UserFactory(first_name="Alix", last_name="Roux")

    with refusal("n’attend pas"):
        approvals.sign_as_secretary(meeting=drafted, content_hash=drafted.minutes_hash, user=namesake)


def test_a_president_follows_the_pending_decisions_of_their_bodies_that_are_not_confidential(
    assembly, board, neighbour, petit, roux
):
    def decide(item, in_days=5):
        return add_text(item, state="adopted", due_on=days_from_today(in_days))

    committee_president = create_person("Comite")
    create_seat(neighbour.body, committee_president, office="president")
    of_committee = decide(neighbour.items.get())
    of_board = decide(board.items.get())
    of_assembly = decide(assembly.items.get(), 2)
    decide(add_item(board, audience="confidential"))

    assert list(approvals.get_decisions_to_carry_out(petit.person)) == [of_assembly, of_board]
    assert list(approvals.get_decisions_to_carry_out(committee_president)) == [of_committee]
    assert not approvals.get_decisions_to_carry_out(roux.person)


def test_the_agenda_is_approved_by_the_president_whoever_chaired(drafted, petit):
    assert approvals.get_approver(update(drafted, chair="Alix Roux"), "agenda") == petit.person


def test_unsigned_minutes_can_be_signed_after_their_text_changed(drafted):
    update(drafted, place="Ailleurs")

    assert approvals.get_signature_refusal(drafted) == ""
    assert not approvals.is_up_to_date(approvals.request_approval(meeting=drafted, subject="minutes"))


def test_minutes_wait_for_the_employee_who_signs_last(drafted):
    staff = make_staff_secretary(drafted)

    by_chair = approve(add_request(drafted, "minutes", requested_by=staff))
    assert not reload(drafted).has_released_minutes
    assert "déjà signé" in get_refusal(approvals.check_awaits_signers, reload(drafted))
    with record_effects() as by_employee:
        approvals.sign_as_secretary(meeting=drafted, content_hash=drafted.minutes_hash, user=staff)

    assert by_chair.emails == emails(approval_answer="Marty")
    assert "signature du secrétariat" in read_email(by_chair, "Marty")
    assert by_employee.emails == emails(minutes="Petit Roux Vidal")
    assert reload(drafted).has_released_minutes
