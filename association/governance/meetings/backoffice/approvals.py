"""The actions that submit an agenda or the minutes to the president, and send the minutes to the members."""

from django.contrib import messages
from django.shortcuts import redirect
from django.utils.functional import cached_property
from django.utils.text import capfirst

from association.governance.meetings.backoffice.actions import (
    MeetingActionView,
    NotifyParticipantsView,
    State,
)
from association.governance.meetings.backoffice.forms import (
    PastMeetingForm,
    SignedMinutesForm,
    SignMinutesForm,
    UnsignedMinutesForm,
)
from association.governance.meetings.minutes_document import build_minutes
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import approvals, minutes, minutes_distribution, past_meetings
from association.governance.meetings.services.meeting_state import check_action_allowed
from association.governance.meetings.services.minutes_approval import (
    SIGNATURE_SUBJECTS,
    get_minutes_left_by_vote,
)
from association.governance.models import Approval, Meeting
from association.people.models import Person, User
from cms.backoffice.views.inspection import Notice
from cms.core.french import add_article, elide, french_date
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind

Subject = Approval.Subject
VOTED_MESSAGE = (
    "Un vote a approuvé ce procès-verbal : il entrera au registre dès qu’il sera signé. Pour l’y inscrire "
    "sans attendre, cliquez sur « Approuver le procès-verbal »."
)
SENT_WHEN_SIGNED_MESSAGE = (
    "À sa dernière signature, le procès-verbal est envoyé aux membres, s’il ne l’a pas déjà été."
)


def get_approval_notices(meeting: Meeting) -> list[Notice]:
    """Return a notice about each answer that was asked for, while the agenda or the minutes can change."""
    subjects = {State.DRAFT: [Subject.AGENDA], State.DRAFTED: SIGNATURE_SUBJECTS}.get(meeting.state, [])
    rows = meeting.approvals.filter(subject__in=subjects, withdrawn_on=None).select_related("person")
    if refusal := approvals.get_signature_refusal(meeting):
        return [Notice(refusal), *(_make_notice(row) for row in rows if row.answered_at)]
    return list(map(_make_notice, rows))


def build_approval_sections(meeting: Meeting, user: User) -> list[RequestsSection]:
    """Return the follow-up of the requests, while one of them may still be answered."""
    kind = get_kind(Approval)
    if not kind.get_rows(meeting).filter(kind.get_open_filter(), answered_at=None).exists():
        return []
    return [RequestsSection(kind, meeting, user, heading="Validation et signatures")]


def get_vote_notices(meeting: Meeting) -> list[Notice]:
    """Return what is left to do after a vote on the minutes of this meeting or of an earlier one."""
    if meeting.state not in (State.CLOSED, State.DRAFTED):
        return []
    notices = [Notice(VOTED_MESSAGE, "info")] if meeting.minutes_approved_on else []
    return notices + [
        Notice(
            f"Le procès-verbal du {french_date(held.day)} n’est pas enregistré comme approuvé : il a changé "
            "depuis le vote, ou la résolution adoptée n’est pas la phrase proposée. S’il est bien approuvé "
            "tel qu’il est, faites-le signer, puis cliquez sur « Approuver le procès-verbal », sur sa fiche."
        )
        for held in get_minutes_left_by_vote(meeting)
    ]


def _make_notice(approval: Approval) -> Notice:
    if approval.comment:
        return Notice(f"{approval.person} demande une modification : « {approval.comment} »")
    if approval.approved_at is None:
        since = french_date(approval.asked_on)
        return Notice(f"{approval} : en attente {elide('de', approval.person)} depuis le {since}.", "info")
    text = f"{approval.get_subject_display()} {approval.statement[0].lower()}{approval.statement[1:]}"
    if approvals.is_up_to_date(approval):
        return Notice(f"{text}.", "info")
    return Notice(f"{text}, mais modifié depuis.")


def _describe_recipient(person: Person | None) -> str:
    name = capfirst(add_article(person.formal_name)) if person else "La présidence"
    return f"{name} reçoit un lien personnel, utilisable sans compte."


class RequestAgendaApprovalView(MeetingActionView):
    slug = "faire-valider"
    label = "Faire valider l’ordre du jour"
    icon = "mail"
    success_message = "la validation de l’ordre du jour est demandée à la présidence."
    meeting_action = MeetingAction.PREPARE

    def get_consequences(self):
        return [
            _describe_recipient(approvals.get_approver(self.object, Subject.AGENDA)),
            "Vous recevrez sa réponse par e-mail. Vous pouvez convoquer sans l’attendre.",
        ]

    def perform(self, data):
        return approvals.request_approval(
            meeting=self.object, subject=Subject.AGENDA, user=self.request.user
        ).meeting


class OnlineSignatureView(MeetingActionView):
    """An action that leads to a signature online. Its page opens only if the text can still be signed."""

    def get(self, request, *args, **kwargs):
        if refusal := approvals.get_signature_refusal(self.object):
            messages.warning(request, refusal)
            return redirect(self.get_back_url())
        return super().get(request, *args, **kwargs)


class RequestSignatureView(OnlineSignatureView):
    slug = "faire-signer"
    label = "Faire signer le procès-verbal"
    icon = "mail"
    is_primary = True
    guard = staticmethod(approvals.check_awaits_signers)
    service = staticmethod(approvals.request_signatures)
    success_message = "la signature du procès-verbal est demandée."

    def get_consequences(self):
        return [
            *map(_describe_recipient, approvals.get_awaited_signers(self.object).values()),
            "Vous recevez un e-mail à chaque signature.",
            SENT_WHEN_SIGNED_MESSAGE,
            "Si vous modifiez ensuite le procès-verbal, sa nouvelle version sera à faire signer.",
        ]


class SignAsSecretaryView(OnlineSignatureView):
    slug = "signer"
    label = "Signer comme secrétaire de séance"
    icon = "edit"
    guard = staticmethod(approvals.check_staff_can_sign)
    form_class = SignMinutesForm
    template_name = "association/governance/meetings/backoffice/sign_minutes.html"
    service = staticmethod(approvals.sign_as_secretary)
    success_message = "votre signature est inscrite sur le procès-verbal."
    consequences = [
        "En signant, vous certifiez l’exactitude du texte ci-dessous. Votre nom, la date et l’heure y seront "
        "inscrits.",
        SENT_WHEN_SIGNED_MESSAGE,
    ]

    def get_initial(self):
        return {"content_hash": minutes.get_minutes_hash(self.object)}

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        context["form"].data = context["form"].initial  # After a refusal, the hash follows the text shown.
        return context | {"minutes": build_minutes(self.object)}


class AttachSignedMinutesView(MeetingActionView):
    """The upload of minutes signed on paper. For a meeting that was never opened, it records the meeting."""

    slug = "exemplaire-signe"
    label = "Joindre le procès-verbal signé"
    icon = "upload"
    success_message = "le procès-verbal signé est enregistré."
    consequences = [
        "Ce fichier devient le procès-verbal que lisent les membres. Il ne pourra plus être signé en ligne.",
        "Si un vote a déjà approuvé le procès-verbal, vérifiez que c’est le même texte : le premier "
        "exemplaire signé entre aussitôt au registre, et ne peut plus être remplacé.",
        "Si un autre fichier est déjà signé, il est conservé et celui-ci devient une nouvelle version, à "
        "faire approuver. Les membres qui ont reçu le procès-verbal sont prévenus par e-mail.",
    ]

    @classmethod
    def guard(cls, meeting: Meeting) -> None:
        if meeting.state in (State.DRAFT, State.CONVENED):
            past_meetings.check_can_record(meeting)
        else:
            check_action_allowed(meeting, MeetingAction.APPROVE_MINUTES)

    @property
    def records_meeting(self) -> bool:
        return self.object.state != State.DRAFTED

    def get_form_class(self):
        return PastMeetingForm if self.records_meeting else SignedMinutesForm

    def get_consequences(self):
        if not self.records_meeting:
            return super().get_consequences()
        return [
            "La séance est inscrite au registre avec ce procès-verbal, qui fait foi des présences et des "
            "décisions. Elle ne sera plus modifiable.",
            "Les membres de l’instance pourront le lire dans Mon espace. Aucun e-mail n’est envoyé.",
        ]

    def perform(self, data):
        if not self.records_meeting:
            return minutes.attach_signed_minutes(meeting=self.object, user=self.request.user, **data)
        self.success_message = "la séance est inscrite au registre."
        return past_meetings.record_past_meeting(meeting=self.object, user=self.request.user, **data)


class SendMinutesView(NotifyParticipantsView):
    slug = "envoyer"
    label = "Envoyer le procès-verbal"
    icon = "mail"
    service = staticmethod(minutes_distribution.send_minutes)
    guard = staticmethod(minutes_distribution.check_can_send)
    success_message = "l’envoi du procès-verbal est enregistré."

    @cached_property
    def recipients(self):
        return minutes_distribution.get_minutes_recipients(self.object)

    @cached_property
    def missing_signatures(self) -> str:
        return minutes_distribution.describe_missing_signatures(self.object)

    def get_form_class(self):
        return UnsignedMinutesForm if self.missing_signatures else super().get_form_class()

    def get_consequences(self):
        warnings = []
        if self.missing_signatures:
            warnings.append(f"{self.missing_signatures} L’e-mail le dira aux membres.")
        return [
            *warnings,
            f"{self.email_count_display}, aux membres convoqués, présents ou non. Les invités ne le "
            "reçoivent pas.",
            "Chaque membre reçoit un lien personnel, valable un an, vers la dernière version du "
            "procès-verbal.",
        ]
