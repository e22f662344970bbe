"""Written consultations in the back office: start one, follow it, enter a vote received by post, close it."""

from __future__ import annotations

from datetime import timedelta
from typing import TYPE_CHECKING

from django import forms
from django.db.models import Model
from django.urls import reverse
from wagtail.admin.widgets.button import Button, HeaderButton

from association.governance.meetings.backoffice.actions import MeetingActionView, NotifyParticipantsView
from association.governance.meetings.backoffice.agenda import MultipleFileField
from association.governance.meetings.backoffice.detail import MeetingInspectView
from association.governance.meetings.convocation_document import format_participant
from association.governance.meetings.services.convocation import get_participants_without_answer
from association.governance.meetings.services.quorum import get_current_quorums
from association.governance.meetings.services.roll_updates import describe_pending_changes
from association.governance.models import Answer, Body, DecisionRule, Meeting, WrittenVote
from association.governance.votes.services import consultations, written_votes
from association.governance.votes.written_vote_form import WrittenVoteForm
from association.meetings.backoffice import EmailReportMixin
from association.meetings.schedule import format_meeting_time
from cms.backoffice import detail_buttons
from cms.backoffice.fields import DatePickerField
from cms.backoffice.mail.undelivered import add_undelivered_tag
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.inspection import SUMMARY_TAB, Notice, TableSection
from cms.backoffice.views.listing import RecordIndexView
from cms.core.dated import today

if TYPE_CHECKING:
    from association.people.models import User

MAX_TEXTS = 10
#: The usual notice of a board, so that the proposed last day needs no reason for urgency.
DEFAULT_DURATION = timedelta(days=8)
START_LABEL = "Consulter par écrit"


class ConsultationForm(forms.Form):
    body = forms.ModelChoiceField(label="Instance", queryset=None, empty_label="Choisir une instance")
    title = forms.CharField(label="Objet", max_length=150)
    last_day = DatePickerField("Dernier jour pour voter", initial=lambda: today() + DEFAULT_DURATION)
    short_notice_reason = forms.CharField(
        label="Motif de l’urgence",
        max_length=300,
        required=False,
        help_text="Seulement si le dernier jour ne respecte pas le délai de convocation de l’instance.",
    )
    note = forms.CharField(
        label="Message d’accompagnement",
        max_length=1000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 2}),
    )
    documents = MultipleFileField(label="Documents", required=False)
    regime = forms.ChoiceField(
        label="Type de décision", choices=DecisionRule.Regime, help_text="Détermine le quorum et la majorité."
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["body"].queryset = Body.objects.in_use()
        for number in range(1, MAX_TEXTS + 1):
            self.fields[f"text_{number}"] = forms.CharField(
                label=f"Résolution n° {number}",
                max_length=4000,
                required=number == 1,
                widget=forms.Textarea(attrs={"rows": 3}),
            )

    @property
    def more_texts(self) -> list[forms.BoundField]:
        return [self[f"text_{number}"] for number in range(2, MAX_TEXTS + 1)]

    def clean(self):
        data = super().clean()
        texts = [data.pop(f"text_{number}", "") for number in range(1, MAX_TEXTS + 1)]
        documents = list(filter(None, data.get("documents", [])))
        return data | {"texts": list(filter(None, texts)), "documents": documents}


class StartConsultationView(EmailReportMixin, ActionView):
    model = Meeting
    label = START_LABEL
    button_label = "Envoyer la consultation"
    permission_required = "add"
    form_class = ConsultationForm
    template_name = "association/governance/votes/backoffice/consultation.html"
    success_message = "la consultation est ouverte."
    consequences = [
        "Chaque membre reçoit aussitôt les textes et un lien pour voter, sans compte. Les textes ne seront "
        "plus modifiables. La liste des membres et les règles sont celles d’aujourd’hui.",
        "La relance, le décompte et le procès-verbal sont automatiques, selon les règles de l’instance.",
        "Vérifiez que vos statuts permettent à cette instance de décider par écrit.",
    ]

    def get_initial(self):
        return {"body": self.request.GET.get("body")}

    def perform(self, data):
        result = consultations.start_consultation(user=self.request.user, **data)
        self.report_emails(result)
        return result.meeting


@detail_buttons.register
def get_consultation_buttons(record: Model, user: User) -> list[Button]:
    """Return the button that starts a consultation, for the detail page of a body."""
    if not (isinstance(record, Body) and user.has_perm("governance.add_meeting")):
        return []
    url = reverse("meeting:consult", query={"body": record.pk})
    return [Button(START_LABEL, url=url, icon_name="mail", priority=16)]


class MeetingIndexView(RecordIndexView):
    @property
    def header_buttons(self):
        buttons = list(super().header_buttons)
        if self.user_has_permission("add"):
            buttons.append(HeaderButton(START_LABEL, url=reverse("meeting:consult"), icon_name="mail"))
        return buttons


class ReceivedVoteForm(WrittenVoteForm):
    participant = forms.ModelChoiceField(label="Membre", queryset=None, empty_label="Choisir")

    def __init__(self, *args, meeting, **kwargs):
        super().__init__(*args, meeting=meeting, **kwargs)
        self.fields["participant"].queryset = meeting.participants.voting().with_names()
        self.fields["participant"].label_from_instance = format_participant


class RecordWrittenVoteView(MeetingActionView):
    slug = "vote-recu"
    label = "Saisir un vote reçu"
    icon = "edit"
    guard = staticmethod(written_votes.check_written_voting_open)
    form_class = ReceivedVoteForm
    success_message = "le vote est enregistré."
    consequences = [
        "Le membre reçoit un accusé de réception par e-mail. Conservez son courrier ou son message."
    ]

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"meeting": self.object}

    def perform(self, data):
        written_votes.cast_written_votes(
            participant=data["participant"],
            choices=self.form.get_choices(),
            via=Answer.Via.STAFF,
            user=self.request.user,
        )
        return self.object


class ExtensionForm(forms.Form):
    last_day = DatePickerField("Nouveau dernier jour pour voter")
    reason = forms.CharField(
        label="Motif", max_length=300, help_text="Il figure dans l’e-mail et au procès-verbal."
    )


class ExtendConsultationView(NotifyParticipantsView):
    slug = "prolonger"
    label = "Prolonger"
    icon = "date"
    guard = staticmethod(consultations.check_is_in_progress)
    service = staticmethod(consultations.extend_consultation)
    form_class = ExtensionForm
    success_message = "la consultation est prolongée."

    def get_consequences(self):
        return [
            f"Le vote est actuellement ouvert {format_meeting_time(self.object)}.",
            f"{self.email_count_display} pour annoncer la nouvelle date. Les votes déjà exprimés et les "
            "liens restent valables.",
            *filter(None, [describe_pending_changes(self.object)]),
        ]


class CloseConsultationView(NotifyParticipantsView):
    slug = "clore"
    label = "Clore la consultation"
    icon = "check"
    guard = staticmethod(consultations.check_is_in_progress)
    service = staticmethod(consultations.close_consultation)
    is_primary = True
    success_message = "la consultation est close et son procès-verbal est établi."
    consequences = [
        "La consultation peut être close avant sa date limite si tous les membres ont voté.",
        "Les votes sont comptés, le résultat est envoyé aux membres et le procès-verbal est établi.",
    ]


class MeetingOrConsultationView(MeetingInspectView):
    """The detail page of a meeting, adapted to written votes. It shows who voted, never how."""

    @property
    def is_consulting(self) -> bool:
        return self.object.is_consultation and self.object.state == Meeting.State.CONVENED

    def get_summary(self):
        meeting = self.object
        if not meeting.is_consultation:
            return super().get_summary()
        return f"Consultation écrite · {meeting.body} · {format_meeting_time(meeting)}"

    @property
    def header_buttons(self):
        return [] if self.is_consulting else super().header_buttons

    def get_action_buttons(self):
        buttons = super().get_action_buttons()
        if (
            self.is_consulting
            and not self.object.is_past_end_time
            and get_participants_without_answer(self.object)
        ):
            return [button for button in buttons if button["label"] != CloseConsultationView.label]
        return buttons

    def get_state_notices(self):
        if self.is_consulting:
            (status,) = get_current_quorums(self.object)
            verdict = "est atteint" if status.reached else "n’est pas encore atteint"
            return [Notice(f"Le quorum {verdict} : {status.explanation}.", "info")]
        if self.object.is_consultation and self.object.without_quorum:
            return [Notice("Le quorum n’était pas atteint : aucune décision n’est prise.")]
        return super().get_state_notices()

    def get_sections(self):
        meeting = self.object
        if not meeting.is_consultation:
            sections = super().get_sections()
            if meeting.convened_at and meeting.takes_written_votes:
                return [*sections, self.get_voters_section()]
            return sections
        fields = ["body", ("Envoyée le", "convened_at"), "reminded_on", ("Close le", "closed_at")]
        return [
            self.build_fields_section(
                "Consultation",
                [*fields, "convocation_note", "short_notice_reason", "later_changes", "minutes_approved_on"],
            ),
            *self.decisions(),
            self.get_voters_section(),
            self.agenda(),
            *self.roll.evidence(),
        ]

    def get_voters_section(self) -> TableSection:
        """List every voting member of a consultation, or those who voted ahead of a meeting."""
        votes = WrittenVote.objects.valid().filter(participant__meeting=self.object)
        labels = {
            participant_id: "Saisi par le secrétariat" if by_staff else "A voté"
            for participant_id, by_staff in votes.values_list("participant", "by_staff")
        }
        rows = [
            [
                add_undelivered_tag(format_participant(participant), participant),
                labels.get(participant.pk, "N’a pas voté") if participant.has_vote else "Vote écarté",
            ]
            for participant in self.roll.lines
            if participant.pk in labels or (self.object.is_consultation and participant.has_vote)
        ]
        tab = SUMMARY_TAB if self.object.is_consultation else "Participants"
        return TableSection("Votes par écrit", ["Membre", "Vote"], rows, "Aucun vote reçu.", tab=tab)
