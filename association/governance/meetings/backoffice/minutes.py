"""The actions after a meeting: write notes, generate and approve the minutes, or call a second meeting."""

from dataclasses import asdict
from datetime import date

from django import forms
from django.db import transaction
from django.utils import timezone
from django.utils.functional import cached_property

from association.governance.meetings.backoffice.actions import MeetingActionView, State
from association.governance.meetings.backoffice.forms import ApproveMinutesForm, SecondCallForm
from association.governance.meetings.convocation_document import get_agenda_parts
from association.governance.meetings.rules.meetings import MeetingAction
from association.governance.meetings.services import minutes, second_call
from association.governance.meetings.services.officers import get_chair_names
from association.governance.models import AgendaItem, ItemKind
from association.governance.register import services
from association.meetings.schedule import format_long_date, make_datetime_range
from cms.core.errors import get_refusal
from cms.core.french import format_list

PATIENT_SLOT_HELP_TEXT = "Indiquez qui a pris la parole, ou que personne ne l’a demandée."
DRAFT_VISIBLE_WARNING = (
    "Il est aussitôt visible par les membres dans Mon espace, avec la mention « projet » jusqu’à sa "
    "signature."
)
CORRECTION_WARNING = (
    "Une modification crée une nouvelle version, à faire signer. La version signée est conservée, et les "
    "membres qui l’ont reçue sont prévenus par e-mail."
)
OUTDATED_SIGNATURE_WARNING = (
    "Le nouveau texte différerait de celui qui est signé, par exemple si un membre a changé de nom. "
    f"{CORRECTION_WARNING} Vous pouvez aussi laisser le procès-verbal signé tel qu’il est."
)
VOTED_WARNING = "Un vote l’a approuvé : si son texte change, cette approbation est retirée."
CONFIDENTIAL_HELP_TEXT = (
    "Point confidentiel : ce résumé ne figure pas dans le procès-verbal, contrairement aux résolutions."
)


class AgendaNotesForm(forms.Form):
    """The notes of each agenda item, and the names of the signers."""

    chair = forms.ChoiceField(
        label="Présidence de séance", required=False, help_text="Parmi les personnes présentes."
    )
    secretary = forms.CharField(label="Secrétariat de séance", max_length=150, required=False)

    def __init__(self, *args, items, chairs, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["chair"].choices = [("", "Choisir…"), *((name, name) for name in chairs)]
        self.items = items
        for item in items:
            self.fields[f"said_{item.pk}"] = forms.CharField(
                label=item.title,
                initial=item.notes,
                required=False,
                widget=forms.Textarea(attrs={"rows": 4}),
                help_text=self.get_item_help_text(item),
            )

    @staticmethod
    def get_item_help_text(item: AgendaItem) -> str:
        if item.is_confidential:
            return CONFIDENTIAL_HELP_TEXT
        return PATIENT_SLOT_HELP_TEXT if item.kind == ItemKind.PATIENTS else ""

    def clean(self):
        """Keep the current value of a field that was not submitted, rather than erase it."""
        for field in self:
            if field.html_name not in self.data:
                self.cleaned_data[field.name] = field.initial

    def notes(self) -> dict[int, str]:
        """Return the text of each item, by its ID."""
        return {item.pk: self.cleaned_data[f"said_{item.pk}"].replace("\r\n", "\n") for item in self.items}


class GenerateMinutesView(MeetingActionView):
    """The page on which the notes and the signers are completed, and the minutes generated from them."""

    slug = "proces-verbal"
    label = "Établir le procès-verbal"
    icon = "doc-full"
    meeting_action = MeetingAction.DRAFT_MINUTES
    template_name = "association/governance/meetings/backoffice/minutes.html"
    success_message = "le procès-verbal est établi. Vous pouvez le faire signer."
    edits_record = True

    @classmethod
    def is_next_step(cls, meeting):
        return meeting.state == State.CLOSED

    @property
    def takes_notes(self) -> bool:
        """Whether there were debates, unlike in a consultation or a meeting without a quorum."""
        return not get_refusal(minutes.check_takes_notes, self.object)

    @property
    def can_save_for_later(self) -> bool:
        return self.takes_notes and self.object.state == State.CLOSED

    def get_form_class(self):
        return AgendaNotesForm if self.takes_notes else forms.Form

    def get_form_kwargs(self):
        kwargs = super().get_form_kwargs()
        if not self.takes_notes:
            return kwargs
        return kwargs | {"items": list(self.object.items.all()), "chairs": get_chair_names(self.object)}

    def get_initial(self):
        return asdict(self.object.get_signers())

    def get_consequences(self):
        meeting = self.object
        sentences = [
            "Le procès-verbal reprend les présents et les pouvoirs, le quorum, les résumés et les votes (ou "
            "le constat de carence). Vous pouvez le corriger ici tant qu’il n’est pas au registre."
        ]
        if meeting.state == State.CLOSED:
            sentences.append(DRAFT_VISIBLE_WARNING)
        if minutes.has_outdated_signature(meeting):
            sentences.append(OUTDATED_SIGNATURE_WARNING)
        elif meeting.signed_hash:
            sentences.append(f"Il est signé. {CORRECTION_WARNING}")
        if meeting.minutes_approved_on:
            sentences.append(VOTED_WARNING)
        return sentences

    def get_context_data(self, **kwargs):
        context = super().get_context_data(**kwargs)
        if not self.takes_notes:
            return context
        form = context["form"]
        parts = []
        for heading, items in get_agenda_parts(self.object):
            fields = [form[f"said_{item.pk}"] for item in items]
            parts.append((heading, fields))
        return context | {"parts": parts}

    @transaction.atomic
    def perform(self, data):
        meeting = self.object
        user = self.request.user
        if self.takes_notes:
            meeting = minutes.save_minutes_notes(
                meeting=meeting,
                notes=self.form.notes(),
                chair=data["chair"],
                secretary=data["secretary"],
                user=user,
            )
        if "later" in self.request.POST:
            self.success_message = "les notes sont enregistrées."
            return meeting
        if meeting.minutes_hash != self.object.minutes_hash:  # Saving the notes has generated it again.
            return meeting
        return minutes.draft_minutes(meeting=meeting, user=user)


class ApproveMinutesView(MeetingActionView):
    slug = "approuver"
    label = "Approuver le procès-verbal"
    icon = "check"
    meeting_action = MeetingAction.APPROVE_MINUTES
    is_primary = True
    form_class = ApproveMinutesForm
    service = staticmethod(minutes.approve_minutes)
    success_message = "le procès-verbal est approuvé."
    consequences = [
        "Cette étape est inutile s’il est signé et qu’une séance tenue sur ce site adopte la phrase proposée "
        "pour l’approuver.",
        "Il ne pourra plus être signé. S’il l’est sur papier, joignez d’abord l’exemplaire signé.",
        "Il entre au registre. Les notes, les présences et le procès-verbal de la séance ne seront plus "
        "modifiables.",
    ]

    def get_initial(self):
        return super().get_initial() | {
            "on": self.object.minutes_approved_on or timezone.localdate(),
            "content_hash": minutes.get_minutes_hash(self.object),
        }

    def get_consequences(self):
        meeting = self.object
        sentences = list(self.consequences)
        if meeting.day == timezone.localdate():
            sentences.append(
                "La séance s’est tenue aujourd’hui. Un procès-verbal est généralement approuvé à la séance "
                "suivante, après relecture par les participants."
            )
        number = services.get_minutes_number(meeting)
        name = f"{meeting.body.short_name} {meeting.day.year}-{number}"
        sentences.append(
            f"Le procès-verbal sera le {name} du registre. La numérotation suit la date des séances."
        )
        if waiting := services.get_earlier_unapproved_meetings(meeting):
            days = format_list([format_long_date(earlier_meeting.starts_at) for earlier_meeting in waiting])
            sentences.append(f"Un numéro inférieur est réservé aux séances antérieures : {days}.")
        return sentences


class SecondCallView(MeetingActionView):
    slug = "seconde"
    label = "Convoquer une seconde fois"
    icon = "redirect"
    guard = staticmethod(second_call.check_can_call_again)
    is_primary = True
    form_class = SecondCallForm
    success_message = "la seconde séance est préparée. Vérifiez-la, puis convoquez."

    @cached_property
    def earliest(self) -> date:
        return second_call.get_earliest_day_for_items(
            self.object, second_call.get_second_call_items(self.object)
        )

    def get_initial(self):
        return {"on": self.earliest, "begins": timezone.localtime(self.object.starts_at).time()}

    def get_consequences(self):
        if self.object.without_quorum:
            scope = (
                "Elle reprend l’ordre du jour, les documents et le lieu de la première, avec le quorum d’une "
                "seconde convocation."
            )
        else:
            scope = (
                "Elle reprend les points qui n’avaient pas le quorum, avec leurs documents et le temps de "
                "parole des associations de patients."
            )
        return [
            f"Elle peut se tenir au plus tôt le {format_long_date(self.earliest)}, selon les statuts.",
            scope,
            "Aucun e-mail n’est envoyé à cette étape : vous enverrez la convocation ensuite.",
        ]

    def perform(self, data):
        starts_at = make_datetime_range(data["on"], data["begins"], data["begins"]).starts_at
        return second_call.plan_second_call(meeting=self.object, starts_at=starts_at, user=self.request.user)
