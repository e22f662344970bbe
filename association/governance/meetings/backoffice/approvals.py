"""The actions that submit an agenda or the minutes to the president, and send the minutes to the members."""

from django.utils.functional import cached_property

from association.governance.meetings.backoffice.actions import (
    MeetingActionView,
    NotifyParticipantsView,
    State,
)
from association.governance.meetings.services import approvals, minutes, minutes_distribution
from association.governance.models import Approval, Meeting
from cms.backoffice.views.inspection import Notice
from cms.core.french import elide, french_date

Subject = Approval.Subject
NEXT_STEPS_MESSAGE = (
    "Faites signer le procès-verbal, en ligne ou sur papier. Il entrera au registre une fois approuvé, "
    "généralement à la séance suivante."
)


def get_approval_notices(meeting: Meeting) -> list[Notice]:
    """Return a notice about the president's answer, while the agenda or the minutes can still change."""
    subject = {State.DRAFT: Subject.AGENDA, State.DRAFTED: Subject.MINUTES}.get(meeting.state)
    approval = subject and meeting.approvals.filter(subject=subject).select_related("person").first()
    if not approval:
        return [Notice(NEXT_STEPS_MESSAGE, "info")] if subject == Subject.MINUTES else []
    if approval.comment:
        return [Notice(f"{approval.person} demande une modification : « {approval.comment} »")]
    if approval.approved_at is None:
        since = french_date(approval.requested_at)
        return [Notice(f"{approval} : en attente {elide('de', approval.person)} depuis le {since}.", "info")]
    text = f"{approval.get_subject_display()} {approval.statement[0].lower()}{approval.statement[1:]}"
    if approvals.is_up_to_date(approval):
        return [Notice(f"{text}.", "info")]
    return [Notice(f"{text}, mais modifié depuis.")]


class BaseRequestApprovalView(MeetingActionView):
    icon = "mail"
    subject = ""

    def get_consequences(self):
        person = approvals.get_approver(self.object, self.subject)
        recipient = person.formal_name if person else "La présidence"
        return [f"{recipient} reçoit un lien personnel, utilisable sans compte.", *self.consequences]

    def perform(self, data):
        approvals.request_approval(meeting=self.object, subject=self.subject, user=self.request.user)
        return self.object


class RequestAgendaApprovalView(BaseRequestApprovalView):
    slug, label = "faire-valider", "Faire valider l’ordre du jour"
    subject = Subject.AGENDA
    success_message = "la validation de l’ordre du jour est demandée à la présidence."
    meeting_action = approvals.SUBJECT_ACTIONS[subject]
    consequences = ["Vous recevrez sa réponse par e-mail. Vous pouvez convoquer sans l’attendre."]


class RequestSignatureView(BaseRequestApprovalView):
    slug, label = "faire-signer", "Faire signer le procès-verbal"
    subject = Subject.MINUTES
    is_primary = True
    success_message = "la signature du procès-verbal est demandée à la présidence de séance."
    guard = staticmethod(minutes.check_minutes_unsigned)
    consequences = [
        "Dès la signature, vous recevez un e-mail et le procès-verbal est envoyé aux membres, s’il ne l’a "
        "pas déjà été.",
        "Si vous modifiez ensuite le procès-verbal, il faudra le faire signer de nouveau.",
        "Seule la présidence signe en ligne. Si vos statuts exigent deux signatures, faites plutôt signer le "
        "PDF sur papier, et joignez-le lors de l’approbation.",
    ]


class SendMinutesView(NotifyParticipantsView):
    slug, label, icon = "envoyer", "Envoyer le procès-verbal", "mail"
    service = staticmethod(minutes_distribution.send_minutes)
    guard = staticmethod(minutes_distribution.check_can_send)
    success_message = "l’envoi du procès-verbal est enregistré."

    @cached_property
    def recipients(self):
        return minutes_distribution.get_minutes_recipients(self.object)

    def get_consequences(self):
        return [
            f"{self.email_count_display}, aux membres convoqués, présents ou non. Les invités ne le "
            "reçoivent pas.",
            "Chaque membre reçoit un lien personnel, valable un an, vers la dernière version du "
            "procès-verbal.",
        ]
