"""The actions that convene, remind or reschedule. Each page lists the recipients before sending anything."""

from datetime import timedelta

from django.utils import timezone
from django.utils.functional import cached_property
from wagtail.admin import messages

from association.governance.meetings.backoffice import forms
from association.governance.meetings.backoffice.actions import NotifyParticipantsView
from association.governance.meetings.rules.meetings import MeetingAction, get_convocation_deadline
from association.governance.meetings.services import convocation, rescheduling
from association.governance.meetings.services.meeting_emails import get_meeting_recipients
from association.governance.meetings.services.participants import build_participants, get_roll_differences
from association.meetings.backoffice import BaseRemindView, RecipientListView
from association.meetings.schedule import format_long_date, format_meeting_place, format_meeting_time
from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent


class ParticipantListView(RecipientListView, NotifyParticipantsView):
    """The list of recipients by college, with the members who cannot vote."""

    template_name = "association/governance/meetings/backoffice/convene.html"
    #: Whether the user can first send a test copy to their own address.
    copies = False
    #: What the convocation lacks, as a list of Remark.
    remarks = ()

    @property
    def is_blocked(self) -> bool:
        return any(remark.blocking for remark in self.remarks)

    @property
    def can_send(self) -> bool:
        return not self.is_blocked

    def get_context_data(self, **kwargs):
        participants = [recipient.participant for recipient in self.recipients]
        without_vote = [member for member in participants if not (member.is_guest or member.has_vote)]
        return super().get_context_data(**kwargs) | {"without_vote": without_vote}


class ConveneMeetingView(ParticipantListView):
    slug, label, icon = "convoquer", "Convoquer", "mail"
    meeting_action = MeetingAction.CONVENE
    service = staticmethod(convocation.convene)
    is_primary = True
    success_message = "la séance est convoquée."
    form_class = forms.ConvocationForm
    copies = True

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object}

    def form_valid(self, form):
        """Convene, or for « M’envoyer d’abord un exemplaire » send a test copy and show the form again."""
        if "copy" not in self.request.POST:
            return super().form_valid(form)
        started_at = timezone.now()
        email = convocation.send_convocation_preview(
            meeting=self.object, user=self.request.user, **form.cleaned_data
        )
        messages.success(self.request, f"Un e-mail de test est adressé à {email} uniquement.")
        warn_if_emails_not_sent(self.request, since=started_at)
        return self.render_to_response(self.get_context_data(form=form))

    @cached_property
    def roll(self):
        return build_participants(self.object)

    @cached_property
    def remarks(self):
        return convocation.get_convocation_problems(self.object, self.roll)

    @cached_property
    def recipients(self):
        return convocation.get_convocation_recipients(self.object, self.roll)

    def get_consequences(self):
        meeting = self.object
        last = get_convocation_deadline(meeting.day, meeting.rule_set.notice_days)
        is_or_was = "était" if last < timezone.localdate() else "est"
        return [
            f"{meeting.body} : {format_meeting_time(meeting)}, {format_meeting_place(meeting)}.",
            f"{self.email_count_display}, chacun avec la convocation en PDF, l’ordre du jour, l’invitation "
            "pour l’agenda et un lien personnel pour répondre sans compte.",
            "Les destinataires sont les membres de l’instance à la date de la séance. L’ordre du jour ne "
            "sera plus modifiable.",
            f"La date limite de convocation {is_or_was} le {format_long_date(last)}.",
        ]


class UpdateParticipantsView(ParticipantListView):
    slug, label, icon = "nouveaux", "Mettre la liste à jour", "user"
    meeting_action = MeetingAction.ANSWER
    service = staticmethod(convocation.convene_newcomers)
    success_message = "la liste des convoqués est à jour."

    @cached_property
    def differences(self):
        return get_roll_differences(self.object)

    @property
    def can_send(self):
        return bool(self.differences)

    @cached_property
    def recipients(self):
        return get_meeting_recipients(self.object, self.differences.to_convene)

    def get_consequences(self):
        if not self.differences:
            return ["La liste des convoqués est déjà à jour."]
        sentences = (
            [f"{self.email_count_display}, aux nouveaux membres uniquement."]
            if self.differences.to_convene
            else []
        )
        if departed := self.differences.no_longer_entitled:
            names = ", ".join(str(participant) for participant in departed)
            sentences.append(f"Ne siègent plus le jour de la séance, et ne voteront pas : {names}.")
        if vote_changed := self.differences.vote_changed:
            names = ", ".join(str(participant) for participant in vote_changed)
            sentences.append(f"Droit de vote mis à jour : {names}.")
        return sentences


class RemindParticipantsView(BaseRemindView, ParticipantListView):
    meeting_action = MeetingAction.REMIND
    service = staticmethod(convocation.send_meeting_reminders)

    @cached_property
    def recipients(self):
        return get_meeting_recipients(self.object, convocation.get_participants_without_answer(self.object))


class RescheduleMeetingView(NotifyParticipantsView):
    slug, label, icon = "deplacer", "Changer la date ou le lieu", "date"
    meeting_action = MeetingAction.MOVE
    service = staticmethod(rescheduling.move_meeting)
    form_class = forms.RescheduleForm
    success_message = "la séance est modifiée."

    def get_initial(self):
        return self.form_class.get_initial_for(self.object)

    def get_consequences(self):
        earliest = timezone.localdate() + timedelta(days=self.object.rule_set.notice_days)
        return [
            f"{self.email_count_display} pour annoncer le changement ; l’invitation jointe remplace la "
            "précédente.",
            "Si le jour change, le délai de convocation court de nouveau (motif à indiquer avant le "
            f"{earliest:%d/%m/%Y}), et les réponses et les pouvoirs sont redemandés. L’émargement et les "
            "codes de vote sont alors à refaire. Il en va de même si la séance passe entièrement sur place "
            "ou à distance.",
        ]
