"""The actions that convene, remind or reschedule. Each page lists the recipients before sending anything."""

from collections.abc import Iterable
from datetime import timedelta

from django.forms import BooleanField
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.html import conditional_escape
from django.utils.text import capfirst
from wagtail.admin import messages

from association.governance.meetings.backoffice import forms
from association.governance.meetings.backoffice.actions import MeetingActionView, NotifyParticipantsView
from association.governance.meetings.rules.meetings import (
    ConvocationProblem,
    MeetingAction,
    Remedy,
    get_convocation_deadline,
)
from association.governance.meetings.services import convocation, rescheduling, roll_updates
from association.governance.meetings.services.meeting_emails import get_meeting_recipients
from association.governance.meetings.services.participants import get_roll_to_convene
from association.governance.models import Meeting
from association.meetings.backoffice import RecipientListView
from association.meetings.models import BaseMeeting
from association.meetings.schedule import format_long_date, format_meeting_place, format_meeting_time
from association.membership.models import College
from cms.backoffice.mail.local_mailbox import warn_if_emails_not_sent
from cms.backoffice.views.inspection import Notice
from cms.core.errors import get_refusal
from cms.core.french import french_date
from cms.core.primary_keys import parse_pk


def make_problem_notices(meeting: Meeting, problems: Iterable[ConvocationProblem]) -> list[Notice]:
    """Return a notice for each problem of a convocation, with a link to where it is corrected."""
    urls = {
        Remedy.AGENDA: reverse("meeting:ordre-du-jour", args=[meeting.pk]),
        Remedy.ELECTION: reverse("meeting:election", args=[meeting.pk]),
        Remedy.MEETING: reverse("meeting:modifier", args=[meeting.pk]),
        Remedy.RULES: meeting.rule_set.get_backoffice_url(),
        Remedy.MEMBERS: meeting.body.get_backoffice_url(),
    }
    notices = []
    for problem in problems:
        tone = "error" if problem.blocking else "warning"
        notices.append(Notice(problem.text, tone, (problem.remedy.label, urls[problem.remedy])))
    return notices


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
    def notices(self) -> list[Notice]:
        return make_problem_notices(self.object, self.remarks)

    @property
    def can_send(self) -> bool:
        return not self.is_blocked

    def get_context_data(self, **kwargs):
        participants = [recipient.participant for recipient in self.recipients]
        without_vote = [member for member in participants if not (member.is_guest or member.has_vote)]
        return super().get_context_data(**kwargs) | {"without_vote": without_vote}


class ConveneMeetingView(ParticipantListView):
    slug = "convoquer"
    label = "Convoquer"
    email_opening = "body_convocation_opening"
    icon = "mail"
    meeting_action = MeetingAction.CONVENE
    service = staticmethod(convocation.convene)
    success_message = "la séance est convoquée."
    form_class = forms.ConvocationForm
    copies = True

    @classmethod
    def is_next_step(cls, record):
        return record.starts_at > timezone.now()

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
        return get_roll_to_convene(self.object)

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
            "Cette liste de membres et les règles de l’instance sont fixées pour la séance. L’ordre du jour "
            "ne sera plus modifiable.",
            f"La date limite de convocation {is_or_was} le {format_long_date(last)}.",
        ]


class OutsideConvocationView(MeetingActionView):
    slug = "deja-convoquee"
    label = "Tenir sans envoyer de convocation"
    icon = "clipboard-list"
    button_label = "Continuer"
    meeting_action = MeetingAction.CONVENE
    form_class = forms.OutsideConvocationForm
    success_message = "la séance peut être tenue."
    consequences = [
        "Pour une séance convoquée hors du site, même si elle a déjà commencé. Aucun e-mail n’est envoyé.",
        "La liste des membres et les règles sont fixées. L’ordre du jour ne sera plus modifiable.",
        "Le procès-verbal indiquera la date et le moyen de la convocation. Conservez-en la preuve.",
    ]

    @classmethod
    def is_next_step(cls, record):
        return record.starts_at <= timezone.now()

    def perform(self, data):
        return convocation.record_outside_convocation(meeting=self.object, user=self.request.user, **data)

    def get_detail_url(self, record):
        is_due = record.convened_at and record.check_in_opens_at <= timezone.now()
        if is_due and self.user_has_permission("run"):
            return record.get_run_url()
        return record.get_backoffice_url()


class UpdateParticipantsView(ParticipantListView):
    """The decision to apply to a meeting what has changed in its body since the convocation."""

    slug = "nouveaux"
    label = "Mettre la liste à jour"
    icon = "user"
    meeting_action = MeetingAction.UPDATE_ROLL
    service = staticmethod(roll_updates.update_roll)
    success_message = "la liste des convoqués est à jour."
    reject_stale_preview = True

    @classmethod
    def is_next_step(cls, record):
        return record.is_consultation

    @cached_property
    def changes(self):
        return roll_updates.get_roll_changes(self.object)

    @cached_property
    def new_rule_set(self):
        return roll_updates.get_new_rule_set(self.object)

    @property
    def can_send(self):
        return bool(self.changes or self.new_rule_set)

    @cached_property
    def recipients(self):
        newcomers = [change.new for change in self.changes if change.is_newcomer]
        return get_meeting_recipients(
            self.object, newcomers if roll_updates.writes_to_newcomers(self.object) else []
        )

    def get_form(self, form_class=None):
        """Offer the new rules, if there are any, with what they would change to the roll."""
        form = super().get_form(form_class)
        if rule_set := self.new_rule_set:
            help_text = "Elles fixeront le quorum, les majorités, les pouvoirs et les voix."
            known = set(map(str, self.changes))
            changes = roll_updates.get_roll_changes(self.object, rule_set)
            if others := [change for change in changes if str(change) not in known]:
                set_aside = roll_updates.describe_votes_set_aside(self.object, others)
                help_text += f" Avec elles, {' ; '.join(map(str, others))}. {set_aside}"
            form.fields["with_rules"] = BooleanField(
                label=f"Appliquer les règles en vigueur depuis le {french_date(rule_set.effective_on)}",
                required=False,
                help_text=conditional_escape(help_text),
            )
        return form

    def get_consequences(self):
        if not self.changes:
            return ["La liste des convoqués est déjà à jour."]
        sentences = [f"{capfirst(str(change))}." for change in self.changes]
        sentences.append(roll_updates.describe_votes_set_aside(self.object, self.changes))
        if self.recipients:
            sentences.append(f"{self.email_count_display} pour convoquer les nouveaux membres.")
        if self.object.state == self.object.State.CONVENED and not self.object.is_consultation:
            sentences.append("Un e-mail retire la séance de l’agenda des personnes qui ne siègent plus.")
        if self.object.opened_at:
            sentences.append(
                "Les votes déjà ouverts ne changent pas. Qui ne siège plus cesse d’être compté parmi les "
                "présents, et de présider."
            )
        sentences.append(
            "Le procès-verbal mentionnera ces changements. Les membres dont le droit de vote change sont "
            "prévenus."
        )
        return list(filter(None, sentences))

    def get_detail_url(self, record):
        if record.opened_at and self.user_has_permission("run"):
            return record.get_run_url()
        return record.get_backoffice_url()


class RemindParticipantsView(ParticipantListView):
    """The reminder to those who have not answered. `?college=` limits it to one college."""

    slug = "relancer"
    label = "Relancer"
    icon = "mail"
    meeting_action = MeetingAction.REMIND
    service = staticmethod(convocation.send_meeting_reminders)
    success_message = "la relance est enregistrée."

    @cached_property
    def college(self) -> College | None:
        if "college" not in self.request.GET:
            return None
        return get_object_or_404(College, pk=parse_pk(self.request.GET["college"]))

    @cached_property
    def error(self) -> str:
        return get_refusal(convocation.get_participants_to_remind, self.object, self.college)

    @cached_property
    def recipients(self):
        participants = [] if self.error else convocation.get_participants_to_remind(self.object, self.college)
        return get_meeting_recipients(self.object, participants)

    @property
    def can_send(self) -> bool:
        return not self.error

    def get_consequences(self) -> list[str]:
        return [self.error or f"{self.email_count_display}, uniquement aux personnes qui n’ont pas répondu."]

    def get_page_subtitle(self) -> str:
        return f"{self.object} · {self.college}" if self.college else str(self.object)

    def perform(self, data: dict) -> BaseMeeting:
        return super().perform(data | {"college": self.college})


class RescheduleMeetingView(NotifyParticipantsView):
    slug = "deplacer"
    label = "Changer la date ou le lieu"
    icon = "date"
    meeting_action = MeetingAction.MOVE
    service = staticmethod(rescheduling.move_meeting)
    form_class = forms.RescheduleForm
    success_message = "la séance est modifiée."
    edits_record = True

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
