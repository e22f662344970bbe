"""Back-office views of exclusion procedures: the summons, the hearing and the decision."""

from functools import partial

import django_filters
from django import forms
from django.utils import timezone
from wagtail.admin.filters import WagtailFilterSet
from wagtail.admin.ui.tables import Column, StatusTagColumn
from wagtail.admin.widgets import AdminDateTimeInput

from association.membership.leaving import services
from association.membership.leaving.models import ExclusionProcedure
from association.membership.leaving.rules import SOURCE_STATES, ProcedureState, get_earliest_hearing_date
from association.membership.models import MembershipRules
from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.fields import DatePickerField, DateTimeField, LastDayField
from cms.backoffice.filters import CHECKBOXES
from cms.backoffice.transitions import TransitionView
from cms.backoffice.views.inspection import Notice, RecordInspectView
from cms.backoffice.viewsets import RecordViewSet
from cms.core.french import format_list, french_date


class SummonToHearingForm(forms.Form):
    hearing_at = DateTimeField(label="Audition le", widget=AdminDateTimeInput)
    place = forms.CharField(
        label="Lieu", max_length=200, help_text="L’adresse et la salle, ou le lien de la visioconférence."
    )


class HearingForm(forms.Form):
    hearing_report = forms.CharField(
        label="Compte rendu",
        widget=forms.Textarea(attrs={"rows": 5}),
        help_text="Personnes présentes et explications de l’adhérent. N’indiquez aucune donnée de santé.",
    )


class HearingAbsenceForm(HearingForm):
    hearing_report = forms.CharField(
        label="Circonstances", required=False, widget=forms.Textarea(attrs={"rows": 3})
    )


class ExcludeMemberForm(forms.Form):
    decided_on = DatePickerField("Décidée le", initial=timezone.localdate)
    decision = forms.CharField(label="Décision", max_length=200, help_text="Instance, date et numéro.")
    on = LastDayField(
        "Membre jusqu’au",
        initial=timezone.localdate,
        help_text="Dernier jour inclus. Pour un effet immédiat, indiquez la date d’hier.",
    )


class DropProcedureForm(forms.Form):
    reason = forms.CharField(label="Motif", widget=forms.Textarea(attrs={"rows": 3}))


class ProcedureTransitionView(TransitionView):
    """Base view for a step of an exclusion procedure. Subclasses set `target_state`."""

    permission_required = "decide"
    service_argument = "procedure"
    target_state = None

    @classmethod
    def is_possible(cls, procedure: ExclusionProcedure) -> bool:
        return procedure.state in SOURCE_STATES[cls.target_state]

    def get_unavailable_message(self) -> str:
        return f"La procédure est maintenant « {self.object.get_state_display().lower()} »."


class SummonToHearingView(ProcedureTransitionView):
    slug, label, icon = "convoquer", "Convoquer à l’audition", "mail"
    service = staticmethod(services.summon)
    target_state = ProcedureState.SUMMONED
    is_primary = True
    form_class = SummonToHearingForm
    success_message = "la convocation est enregistrée."

    def get_initial(self):
        return super().get_initial() | {
            "hearing_at": self.object.hearing_at,
            "place": self.object.hearing_place,
        }

    def get_consequences(self):
        notice = MembershipRules.current().hearing_notice_days
        earliest_date = get_earliest_hearing_date(timezone.localdate(), notice)
        people = [
            f"{recipient.name} ({recipient.address})"
            for recipient in services.get_hearing_recipients(self.object.membership)
        ]
        sentences = [
            f"La convocation sera envoyée à {format_list(people)}, avec le motif et une invitation d’agenda."
            if people
            else "Aucune adresse e-mail n’est connue : envoyez la convocation par courrier.",
            f"Le préavis est de {notice} jours : pas d’audition avant le {french_date(earliest_date)}.",
        ]
        if self.object.state == ProcedureState.SUMMONED:
            sentences.append("Le rendez-vous précédent est remplacé dans les agendas.")
        return sentences


class RecordHearingView(ProcedureTransitionView):
    slug, label, icon = "entendue", "Enregistrer l’audition", "comment"
    service = staticmethod(partial(services.record_hearing, attended=True))
    target_state = ProcedureState.HEARD
    is_primary = True
    form_class = HearingForm
    success_message = "l’audition est enregistrée."

    def get_consequences(self):
        return ["Le compte rendu est ajouté au dossier. La décision peut ensuite être enregistrée."]


class RecordHearingAbsenceView(RecordHearingView):
    slug, label, icon = "absente", "Enregistrer l’absence", "no-view"
    service = staticmethod(partial(services.record_hearing, attended=False))
    target_state = ProcedureState.ABSENT
    is_primary = False
    form_class = HearingAbsenceForm
    success_message = "l’absence est enregistrée."

    def get_consequences(self):
        return ["L’adhérent, convoqué, n’est pas venu. La décision peut ensuite être enregistrée."]


class ExcludeMemberView(ProcedureTransitionView):
    slug, label, icon = "radier", "Radier", "circle-xmark"
    service = staticmethod(services.exclude_member)
    target_state = ProcedureState.EXCLUDED
    is_destructive = True
    form_class = ExcludeMemberForm
    success_message = "la radiation est enregistrée."

    def get_consequences(self):
        return [
            "L’organisation reste membre jusqu’au jour choisi inclus.",
            (
                "Le motif, l’audition et la décision restent dans son historique. "
                "Aucun e-mail n’est envoyé : "
                "notifiez la décision par courrier."
            ),
        ]


class DropProcedureView(ProcedureTransitionView):
    slug, label, icon = "abandonner", "Abandonner", "cross"
    service = staticmethod(services.drop_procedure)
    target_state = ProcedureState.DROPPED
    form_class = DropProcedureForm
    success_message = "la procédure est abandonnée."

    def get_consequences(self):
        sentences = [
            "L’organisation reste membre. La procédure reste au dossier, avec le motif de l’abandon."
        ]
        if self.object.state == ProcedureState.SUMMONED:
            sentences.append("Si l’audition n’a pas eu lieu, un e-mail annonce son annulation et le motif.")
        return sentences


class ExclusionInspectView(RecordInspectView):
    def get_summary(self):
        return self.object.get_state_display()

    def get_notices(self):
        procedure = self.object
        if procedure.is_open and procedure.membership.ended_on:
            return [
                Notice(
                    "L’adhésion prend fin pour un autre motif : abandonnez cette procédure, devenue sans "
                    "objet."
                )
            ]
        if procedure.state == ProcedureState.SUMMONED and procedure.hearing_at <= timezone.now():
            return [Notice("L’heure de l’audition est passée : indiquez si l’adhérent a été entendu.")]
        return []

    def get_sections(self):
        return [
            self.build_fields_section(
                "Procédure", [("Adhérent", "membership"), "reason", "opened_on", "opened_by"]
            ),
            self.build_fields_section(
                "Audition", ["summoned_on", "hearing_at", "hearing_place", "hearing_report"]
            ),
            self.build_fields_section("Issue", ["state", "decided_on", "decision", "closing_reason"]),
        ]


class ExclusionFilterSet(WagtailFilterSet):
    state = django_filters.MultipleChoiceFilter(label="Statut", choices=ProcedureState, widget=CHECKBOXES)

    class Meta:
        model = ExclusionProcedure
        fields = []


class ExclusionViewSet(RecordViewSet):
    """The list and steps of exclusion procedures. A procedure is opened from a membership's detail page."""

    model = ExclusionProcedure
    icon = "circle-xmark"
    add_enabled = edit_enabled = False
    inspect_view_class = ExclusionInspectView
    filterset_class = ExclusionFilterSet
    search_fields = ("membership__organisation__search_text",)
    select_related = ("membership__organisation", "opened_by")
    ordering = ("-opened_on", "-pk")
    transitions = (
        SummonToHearingView,
        RecordHearingView,
        RecordHearingAbsenceView,
        ExcludeMemberView,
        DropProcedureView,
    )
    form_fields = []
    list_display = [
        Column("membership", label="Adhérent"),
        AbsoluteDateColumn("opened_on", label="Ouverte le", sort_key="opened_on"),
        AbsoluteDateColumn("hearing_at", label="Audition le", sort_key="hearing_at"),
        StatusTagColumn(
            "get_state_display", label="Statut", sort_key="state", primary=lambda procedure: procedure.is_open
        ),
    ]
    export = [
        ("Organisation", "membership.organisation.display_name"),
        ("Ouverte le", "opened_on"),
        ("Audition le", "hearing_at"),
        ("Statut", "get_state_display"),
        ("Décidée le", "decided_on"),
        ("Décision", "decision"),
    ]


exclusions = ExclusionViewSet()
