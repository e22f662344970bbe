"""Services that ask for the approval of an agenda or the signatures of the minutes, and record them."""

from __future__ import annotations

import json
from datetime import date, timedelta
from typing import cast

from django.conf import settings
from django.db import transaction
from django.db.models import Exists, Q, QuerySet

from association.governance.bodies.signatories import (
    NETWORK_BODY_KINDS,
    SIGNING_BODY_KINDS,
    get_officer_mandates,
    get_president,
)
from association.governance.meetings.minutes_document import render_minutes_pdf
from association.governance.meetings.rules.meetings import MeetingAction, get_convocation_deadline
from association.governance.meetings.services import minutes
from association.governance.meetings.services.meeting_emails import get_meeting_email_context
from association.governance.meetings.services.meeting_state import (
    check_action_allowed,
    lock_meeting,
    log_meeting_action,
)
from association.governance.meetings.services.minutes_approval import (
    register_if_complete,
    replace_minutes_file,
)
from association.governance.meetings.services.minutes_distribution import (
    attach_to_next_meeting,
    describe_missing_signatures,
    send_minutes,
)
from association.governance.meetings.services.officers import get_possible_chairs
from association.governance.models import Approval, Meeting, Officer, Resolution, Seat
from association.meetings.schedule import choose_deadline
from association.people.models import Person, User
from cms.core.dated import today
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import elide
from cms.mail.services import queue_email
from cms.requests import services as requests
from cms.requests.kinds import RequestLink, get_kind

Subject = Approval.Subject
#: Each subject can be approved in the states that allow this action.
SUBJECT_ACTIONS: dict[str, MeetingAction] = {
    Subject.AGENDA: MeetingAction.PREPARE,
    Subject.MINUTES: MeetingAction.APPROVE_MINUTES,
    Subject.SECRETARY: MeetingAction.APPROVE_MINUTES,
}


class ApprovalLink(RequestLink[Approval]):
    """The link with which the president approves an agenda, or the chair or secretary signs the minutes."""

    model = Approval
    purpose = "governance.approval"
    url_name = "governance_approval"
    max_age = timedelta(days=90)

    def get_recipient(self) -> Person:
        return cast(Person, self.target.person)


def get_approver(meeting: Meeting, subject: str) -> Person | None:
    """Return the president for an agenda. For the minutes, return the chair or the secretary that they name.

    A secretary who is not on the roll is an employee, for whom this returns None.
    """
    signers = meeting.get_signers()
    chair = signers.chair
    if subject == Subject.SECRETARY:
        attendees = Person.objects.filter(meeting_presences__participant__meeting=meeting).distinct()
        namesakes = [person for person in attendees if signers.secretary in (person.formal_name, str(person))]
        return namesakes[0] if len(namesakes) == 1 else None
    if subject == Subject.AGENDA or not chair:
        return get_president(meeting.body)
    presences = get_possible_chairs(meeting)
    if chaired := presences.filter(roles__role=Officer.Role.CHAIR, roles__name=chair).last():
        return chaired.person
    president = meeting.president or get_president(meeting.body, meeting.day)
    people = [*(presence.person for presence in presences), president]
    return next((person for person in people if person and person.formal_name == chair), None)


def is_for_approver(approval: Approval) -> bool:
    return approval.person == get_approver(approval.meeting, approval.subject)


def can_be_approved(approval: Approval) -> bool:
    """Return whether the person of an unanswered request can still approve through its link."""
    if approval.person is None or approval.person.has_died or not is_for_approver(approval):
        return False
    return not (approval.is_signature and get_signature_refusal(approval.meeting))


def get_decisions_to_carry_out(person: Person) -> QuerySet[Resolution]:
    """Return the pending decisions of the bodies that a person presides over, most urgent first.

    The president of the network also follows the assembly, the board and the executive board. Confidential
    decisions are left out, because they are read only in meetings.
    """
    presidencies = get_officer_mandates().filter(person=person, seat__office=Seat.Office.PRESIDENT)
    presided = Q(item__meeting__body__in=presidencies.values("seat__body"))
    presided |= Q(
        Exists(presidencies.filter(seat__body__kind__in=SIGNING_BODY_KINDS)),
        item__meeting__body__kind__in=NETWORK_BODY_KINDS,
    )
    decisions = Resolution.objects.to_carry_out().filter(presided).exclude(item__audience="confidential")
    return decisions.select_related("owner", "item__meeting__body").order_by("due_on", "pk")


def get_content_hash(meeting: Meeting, subject: str) -> str:
    """Return a hash of the minutes, or of the date, place, items and resolutions of the agenda."""
    if subject != Subject.AGENDA:
        return minutes.get_minutes_hash(meeting)
    resolutions = Resolution.objects.filter(item__meeting=meeting).exclude(state=Resolution.State.WITHDRAWN)
    content = [
        meeting.starts_at.timestamp(),
        meeting.place,
        list(meeting.items.values_list("title", "kind", "regime")),
        list(resolutions.order_by("pk").values_list("text")),
    ]
    return minutes.hash_notes(json.dumps(content))


def is_up_to_date(approval: Approval) -> bool:
    """Return whether an approval was given, and the content has not changed since.

    A signature covers the stored PDF, and is withdrawn when a different one is generated.
    """
    return bool(approval.approved_at) and (
        approval.is_signature or approval.content_hash == get_content_hash(approval.meeting, approval.subject)
    )


def get_awaited_signers(meeting: Meeting) -> dict[str, Person | None]:
    """Return who is to sign by a link, by subject: the chair, and a secretary who can be e-mailed."""
    return {
        subject: person
        for subject in meeting.get_unsigned_subjects()
        for person in [get_approver(meeting, subject)]
        if subject == Subject.MINUTES or (person and person.preferred_email)
    }


def get_signature_refusal(meeting: Meeting) -> str:
    """Return why the signatures that the minutes lack cannot be given online, or "".

    This may build the minutes. Lists call the guards of the actions for each row, so those leave it out.
    """
    if meeting.state != Meeting.State.DRAFTED or not (meeting.signed_hash or meeting.minutes_approved_on):
        return ""
    if not meeting.get_unsigned_subjects():
        return ""
    return get_refusal(_check_same_text, meeting)


def check_awaits_signers(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless somebody can still be asked to sign the minutes."""
    check_action_allowed(meeting, MeetingAction.APPROVE_MINUTES)
    if meeting.signed_hash and not get_awaited_signers(meeting):
        raise BusinessRuleError("Le procès-verbal est déjà signé.")


def check_staff_can_sign(meeting: Meeting) -> None:
    """Raise BusinessRuleError unless the minutes lack the signature of a secretary who is an employee."""
    check_action_allowed(meeting, MeetingAction.APPROVE_MINUTES)
    if Subject.SECRETARY not in meeting.get_unsigned_subjects() or get_approver(meeting, Subject.SECRETARY):
        raise BusinessRuleError("Ce procès-verbal n’attend pas la signature d’un membre de l’équipe.")


@transaction.atomic
def request_signatures(*, meeting: Meeting, user: User | None = None) -> Meeting:
    """Ask each of `get_awaited_signers()` to sign the minutes, as `request_approval()` does."""
    meeting = lock_meeting(meeting)
    check_awaits_signers(meeting)
    for subject in get_awaited_signers(meeting):
        request_approval(meeting=meeting, subject=subject, user=user)
    return meeting


@transaction.atomic
def sign_as_secretary(*, meeting: Meeting, content_hash: str, user: User) -> Meeting:
    """Sign the minutes as the employee whom they name as secretary.

    Staff choose their own account name, so the signature says that it is a staff member's.

    Raises:
        BusinessRuleError: They name somebody else, or have changed since `content_hash`.
    """
    meeting = lock_meeting(meeting)
    check_staff_can_sign(meeting)
    if str(user) != meeting.secretary:
        raise BusinessRuleError(
            f"C’est {elide('à', meeting.secretary)} de signer, depuis son compte. Si vous avez assuré le "
            "secrétariat de séance, corrigez ce nom dans « Établir le procès-verbal ». Sinon, vous pouvez "
            "joindre l’exemplaire signé sur papier."
        )
    meeting.approvals.filter(subject=Subject.SECRETARY).delete()
    approval = Approval(meeting=meeting, subject=Subject.SECRETARY)
    _record_approval(approval, f"{meeting.secretary[:130]} (équipe du réseau)", content_hash, user)
    return meeting


@transaction.atomic
def request_approval(*, meeting: Meeting, subject: str, user: User | None = None) -> Approval:
    """E-mail the president a link to approve the agenda, or a signer a link to sign the minutes.

    Asking again the same day sends nothing more, unless the content has changed or the person has answered.

    Raises:
        BusinessRuleError: Nobody can be e-mailed, the content is already approved, or the state of the
            meeting does not allow it.
    """
    meeting = lock_meeting(meeting, SUBJECT_ACTIONS[subject])
    if subject != Subject.AGENDA:
        _check_same_text(meeting)
    person = get_approver(meeting, subject)
    if person is None:
        raise BusinessRuleError(
            "Personne n’assure la présidence : attribuez ce siège, ou indiquez qui a présidé la séance."
        )
    if not person.preferred_email:
        raise BusinessRuleError(f"{person} n’a pas d’adresse e-mail : complétez sa fiche.")
    former = meeting.approvals.filter(subject=subject).first()
    if former and is_up_to_date(former):
        raise BusinessRuleError(f"{former.statement} : il n’a pas changé depuis.")
    kind = get_kind(Approval)
    content_hash = get_content_hash(meeting, subject)
    values: dict = {"person": person, "requested_by": user, "content_hash": content_hash}
    due_on = _choose_deadline(meeting, subject)
    if former is None:
        approval = Approval(meeting=meeting, subject=subject, due_on=due_on, **values)
        requests.ask(kind=kind, campaign=meeting, requests=[approval], user=user)
    else:
        is_repeated = former.person == person and not (former.answered_at or former.withdrawn_on)
        if is_repeated and former.sent_on == today() and former.content_hash == content_hash:
            return former
        if not is_repeated:
            values |= {"asked_on": today(), "approved_at": None, "comment": "", "name": ""}
        elif former.due_on and former.due_on > today():
            due_on = former.due_on
        meeting.approvals.filter(pk=former.pk).update(**values)
        requests.ask_again(kind=kind, campaign=meeting, requests=[former], due_on=due_on, user=user)
    log_meeting_action(meeting, f"governance.request_{subject}_approval", user)
    return meeting.approvals.get(subject=subject)


def _choose_deadline(meeting: Meeting, subject: str) -> date:
    """An agenda is needed by the last day to convene or, once that has come, by the day of the meeting."""
    if subject != Subject.AGENDA:
        return choose_deadline(date.max)
    last_day = get_convocation_deadline(meeting.day, meeting.rule_set.notice_days)
    return choose_deadline(last_day if last_day > today() else meeting.day)


@transaction.atomic
def approve(*, approval: Approval, content_hash: str, user: User | None = None) -> None:
    """Approve the agenda or sign the minutes, and notify whoever asked. A second call does nothing.

    The PDF of the minutes gains the signature. Once every signer has signed, it is sent to the members,
    unless it already was. If a vote approved it, the last signature seals it.

    Args:
        content_hash: The `get_content_hash()` of what the person read.

    Raises:
        BusinessRuleError: The content has changed since `content_hash`, or the person no longer presides.
    """
    approval = _lock_approval(approval)
    if not approval.approved_at:
        _record_approval(approval, cast(Person, approval.person).formal_name[:150], content_hash, user)
        _notify_requester(approval)


def _record_approval(approval: Approval, name: str, content_hash: str, user: User | None) -> None:
    meeting = approval.meeting
    if content_hash != get_content_hash(meeting, approval.subject):
        raise BusinessRuleError("Ce texte vient d’être modifié. Relisez-le avant de confirmer.")
    requests.set_answered(approval)
    approval.approved_at = approval.answered_at
    approval.name = name
    approval.content_hash = content_hash
    approval.comment = ""
    approval.save()
    log_meeting_action(
        meeting, "governance.sign_minutes" if approval.is_signature else "governance.approve_agenda", user
    )
    if approval.is_signature:
        _check_same_text(meeting)
        replace_minutes_file(meeting, render_minutes_pdf(meeting), content_hash, content_hash, user=user)
        attach_to_next_meeting(meeting)
        if meeting.has_all_signatures and not meeting.minutes_sent_at:
            send_minutes(meeting=meeting, user=user)
        register_if_complete(meeting, user)


def _check_same_text(meeting: Meeting) -> None:
    """Refuse to sign another text than the one approved or first signed, as after a member was renamed."""
    if (
        meeting.signed_hash or meeting.minutes_approved_on
    ) and meeting.minutes_hash != minutes.get_minutes_hash(meeting):
        raise BusinessRuleError(
            "Le texte n’est plus celui qui a été approuvé ou signé : le secrétariat doit le faire signer sur "
            "papier et joindre l’exemplaire signé, ou établir une nouvelle version du procès-verbal."
        )


@transaction.atomic
def request_changes(*, approval: Approval, comment: str, user: User | None = None) -> None:
    """Record the changes that the person asks for, and e-mail them to whoever asked for the approval.

    Raises:
        BusinessRuleError: The comment is empty, the content is approved, or the person no longer presides.
    """
    approval = _lock_approval(approval)
    if approval.approved_at:
        raise BusinessRuleError("Votre accord est déjà enregistré : écrivez au secrétariat.")
    if not comment:
        raise BusinessRuleError("Indiquez ce qu’il faut modifier.")
    if comment != approval.comment:
        approval.comment = comment
        requests.set_answered(approval)
        approval.save()
        log_meeting_action(approval.meeting, "governance.request_changes", user)
        _notify_requester(approval)


def _lock_approval(approval: Approval) -> Approval:
    """Lock the meeting and reload the request, which must still be addressed to the person who presides."""
    current = requests.lock_request(approval)
    if current.withdrawn_on or not current.request_is_open:
        raise BusinessRuleError(requests.WITHDRAWN_MESSAGE)
    check_action_allowed(current.meeting, SUBJECT_ACTIONS[current.subject])
    if approval.person != current.person or not is_for_approver(current):
        raise BusinessRuleError(
            "Une autre personne assure désormais la présidence ou le secrétariat : c’est à elle de répondre."
        )
    return current


def _notify_requester(approval: Approval) -> None:
    requester = cast(User | None, approval.requested_by)
    if requester and requester.is_active:
        queue_email(
            kind="governance.approval_answer",
            to=requester.email,
            template="association/governance/meetings/emails/approval_answer.html",
            context=get_meeting_email_context(approval.meeting)
            | {
                "approval": approval,
                "missing_signatures": describe_missing_signatures(approval.meeting),
                "page": settings.SITE_URL + approval.meeting.get_backoffice_url(),
            },
        )
