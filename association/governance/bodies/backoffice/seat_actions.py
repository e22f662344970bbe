"""The forms for seats and mandates, and the back-office action that closes a seat."""

from __future__ import annotations

from collections import Counter
from typing import Any

from django import forms
from django.db.models import F
from django.urls import reverse

from association.governance.bodies.backoffice.rule_forms import make_remote_field
from association.governance.bodies.services.mandates import describe_office_ends, mandates
from association.governance.bodies.services.seat_notifications import notify_on_mandate_change
from association.governance.bodies.signatories import SIGNING_BODY_KINDS
from association.governance.models import Body, Mandate, Seat
from association.membership.models import College
from association.membership.representatives.models import Representative
from association.organisations.backoffice.organisations import organisation_chooser
from association.organisations.models import Organisation
from association.people.backoffice.fields import PersonField
from cms.backoffice.fields import DatePickerField, LastDayField
from cms.backoffice.transitions import TransitionView
from cms.core.dated import has_ended, today
from cms.core.french import format_count

# Forms of the actions on seats.

DECISION_HELP = "Instance, date et numéro (« AG du 12 mars 2026, n° 4 »), ou référence du courrier."
LAST_DAY_HELP = "Dernier jour du mandat, inclus."
Origin = Mandate.Origin
EndReason = Mandate.EndReason


class CreateSeatsForm(forms.Form):
    """The form that asks how many seats to create for each college."""

    start_on = DatePickerField(
        "À partir du", help_text="Elle sera avancée si vous saisissez des mandats plus anciens."
    )
    without_college = forms.IntegerField(
        label="Sans collège",
        min_value=0,
        max_value=200,
        required=False,
        help_text="Sièges de droit, ou ouverts à tous.",
    )

    def __init__(self, *args, colleges, **kwargs):
        """Add one field per college. `colleges` maps each to (existing seats, suggested number to add)."""
        super().__init__(*args, **kwargs)
        self.colleges = colleges
        for college, (existing, proposed) in colleges.items():
            self.fields[f"college_{college.pk}"] = forms.IntegerField(
                label=college.name,
                min_value=0,
                max_value=200,
                required=False,
                initial=proposed or None,
                help_text=f"Sièges existants : {existing}." if existing else "",
            )
        self.order_fields([name for name in self.fields if name.startswith("college_")] + ["without_college"])

    def numbers(self) -> dict[College | None, int]:
        """Return the number of seats to add for each college, and for none."""
        data = self.cleaned_data
        return {college: data[f"college_{college.pk}"] or 0 for college in self.colleges} | {
            None: data["without_college"] or 0
        }


class DefaultBodiesForm(CreateSeatsForm):
    """The few questions from which the usual bodies are created, with their seats."""

    start_on = DatePickerField(
        "Date de vos statuts",
        help_text="Ou, pour pouvoir saisir des séances plus anciennes, celle de la création du réseau.",
    )
    term_years = forms.IntegerField(
        label="Durée d’un mandat, en années", min_value=1, max_value=20, initial=3
    )
    remote = make_remote_field()

    @property
    def general_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in ("start_on", "term_years", "remote")]

    @property
    def seat_fields(self) -> list[forms.BoundField]:
        return [field for field in self if field not in self.general_fields]


class SeatHolderForm(forms.Form):
    """One line of AppointmentForm. The person is by default today's representative of the organisation.

    On the executive board, a member of the board is chosen in place of the organisation.
    """

    director = forms.TypedChoiceField(label="Membre du conseil", coerce=int, required=False)
    organisation = forms.ModelChoiceField(label="Organisation", queryset=Organisation.objects.all())
    person = PersonField(required=False)
    office = forms.ChoiceField(
        label="Fonction", choices=[("", "Aucune"), *Seat.Office.choices], required=False
    )

    def __init__(self, *args, seat, kind, members, directors, asks_office, **kwargs):
        super().__init__(*args, prefix=str(seat.pk), initial={"office": seat.office}, **kwargs)
        self.kind = kind
        configure_organisation_field(self.fields["organisation"], seat)
        if seat.college_id:
            choices = [(member.pk, str(member)) for member in members if member.college_id == seat.college_id]
            self.fields["organisation"].choices = [("", "Choisir…"), *choices]
        self.directors = {mandate.pk: mandate for mandate in directors}
        if directors and not seat.college_id:
            choices = [(mandate.pk, str(mandate.person)) for mandate in directors]
            self.fields["director"].choices = [("", "Choisir…"), *choices]
            self.fields["person"].label = "Ou une autre personne"
            del self.fields["organisation"]
        else:
            del self.fields["director"]
        # The office of somebody who is still sitting is changed on the seat, which notifies them.
        is_held = any(row.kind == kind and row.is_active() for row in seat.history)
        if kind == Mandate.Kind.DEPUTY or is_held or not asks_office:
            del self.fields["office"]

    def clean(self):
        data = super().clean()
        director = self.directors.get(data.pop("director", None))
        if data.get("person"):
            return data
        if director:
            return data | {"person": director.person}
        rows = Representative.objects.active().filter(organisation=data.get("organisation"), kind=self.kind)
        if len(rows) == 1:
            return data | {"person": rows[0].person}
        label = Mandate.Kind(self.kind).label.lower()
        raise forms.ValidationError(
            {"person": f"Choisissez la personne, faute d’un seul représentant {label} de l’organisation."}
        )


class TermEndForm(forms.Form):
    """The base of the forms that ask when a term ends: at the election of some year, or on a fixed date."""

    renewal_year = forms.IntegerField(
        label="Jusqu’à l’assemblée générale de", min_value=1901, max_value=2200, required=False
    )
    end_on = LastDayField("Ou jusqu’à une date fixe", required=False, help_text=LAST_DAY_HELP)

    def __init__(self, *args, body, **kwargs):
        super().__init__(*args, **kwargs)
        self.body = body
        if body.is_executive:
            self.fields["renewal_year"].label = "Jusqu’à l’élection du bureau, prévue en"


class AppointmentForm(TermEndForm):
    """The form that appoints people for one period, with a line for each seat, loaded with its history."""

    start_on = DatePickerField("À partir du", help_text="Le jour de l’élection ou de la nomination.")
    no_term = forms.BooleanField(label="Sans limite de durée", required=False)
    origin = forms.ChoiceField(label="Origine", choices=Origin)
    decision = forms.CharField(label="Décision", max_length=200, required=False, help_text=DECISION_HELP)

    field_order = ["start_on"]

    def __init__(self, *args, seats, kind, **kwargs):
        super().__init__(*args, **kwargs)
        if years := self.body.term_years:
            self.fields[
                "renewal_year"
            ].help_text = f"Une année. Par défaut, {format_count(years, 'an')} après le début."
        # The members are read once, whatever the number of seats and colleges.
        members = Organisation.objects.annotate(college_id=F("memberships__college_periods__college"))
        options = {
            "kind": kind,
            "members": members.filter(college_id__isnull=False).distinct().order_by("search_text"),
            "directors": self._get_directors(),
            "asks_office": self._has_offices_to_give(),
            "empty_permitted": True,
            "use_required_attribute": False,
        }
        self.lines = {seat: SeatHolderForm(kwargs.get("data"), seat=seat, **options) for seat in seats}

    def _get_directors(self) -> list[Mandate]:
        """Return the mandates on the board, from which the members of the executive board are chosen."""
        if not self.body.is_executive:
            return []
        rows = Mandate.objects.active().filter(kind=Mandate.Kind.HOLDER, seat__body__kind=Body.Kind.BOARD)
        return list(rows.select_related("person").order_by("person__search_text"))

    def _has_offices_to_give(self) -> bool:
        """Return False if every office of the network already has its seat."""
        if self.body.kind not in SIGNING_BODY_KINDS:
            return True
        seats = Seat.objects.open().filter(body__kind__in=SIGNING_BODY_KINDS, body__in_use=True)
        return not set(Seat.Office.values) <= set(seats.values_list("office", flat=True))

    @property
    def media(self):
        return sum((line.media for line in self.lines.values()), super().media)

    def clean(self):
        data = super().clean()
        if any(line.errors for line in self.lines.values()):
            raise forms.ValidationError("Rien n’a été enregistré : corrigez les sièges signalés ci-dessous.")
        if data.pop("no_term") or data.get("end_on"):
            data["renewal_year"] = None
        elif data.get("start_on") and not data.get("renewal_year"):
            data["renewal_year"] = self.body.get_renewal_year(data["start_on"])
        return data | {
            "people": {seat: line.cleaned_data for seat, line in self.lines.items() if line.has_changed()}
        }


class EndMandateForm(forms.Form):
    on = LastDayField(
        "Jusqu’au",
        initial=today,
        help_text=f"{LAST_DAY_HELP} Pour un effet immédiat, indiquez la date d’hier.",
    )
    reason = forms.ChoiceField(
        label="Motif",
        choices=[
            (reason.value, reason.label)
            for reason in EndReason
            if reason not in (EndReason.SEAT, EndReason.ELECTION, EndReason.MOVED, EndReason.BOARD)
        ],
        initial=EndReason.RESIGNATION,
    )


class ReviewMandateForm(forms.Form):
    """The question put when a person no longer belongs to the organisation that they sit for."""

    KEEP = "keep"
    END = "end"
    REPLACE = "replace"

    answer = forms.ChoiceField(
        label="Que devient son siège ?",
        choices=[
            (KEEP, "La personne le garde, pour une autre organisation"),
            (END, "Elle le quitte"),
            (REPLACE, "Il passe à quelqu’un d’autre"),
        ],
        widget=forms.RadioSelect,
    )
    organisation = forms.ModelChoiceField(label="Nouvelle organisation", queryset=Organisation.objects.all())
    on = DatePickerField("À partir du", initial=today, help_text="Le premier jour de la nouvelle situation.")

    def __init__(self, *args, seat: Seat, can_move: bool, **kwargs) -> None:
        super().__init__(*args, **kwargs)
        answer: Any = self.fields["answer"]
        organisation: Any = self.fields["organisation"]
        configure_organisation_field(organisation, seat)
        organisation.required = False
        organisation.help_text = f"Seulement si la personne garde son siège. {organisation.help_text}".strip()
        if not can_move:
            del self.fields["organisation"]
            answer.choices = answer.choices[1:]


class CorrectMandateForm(TermEndForm):
    kind = forms.ChoiceField(label="Qualité", choices=Mandate.Kind)
    organisation = forms.ModelChoiceField(label="Organisation", queryset=Organisation.objects.all())
    start_on = DatePickerField("À partir du")
    end_reason = forms.ChoiceField(
        label="Motif de fin",
        choices=[("", "Aucun"), *EndReason.choices],
        required=False,
        help_text="Avec le motif « Nouvelle élection », le mandat se poursuit le lendemain de cette date, "
        "jusqu’à la proclamation.",
    )
    origin = forms.ChoiceField(label="Origine", choices=Origin)
    decision = forms.CharField(label="Décision", max_length=200, required=False, help_text=DECISION_HELP)

    field_order = ["kind", "organisation", "start_on"]

    def __init__(self, *args, seat, has_own_organisation, **kwargs):
        super().__init__(*args, body=seat.body, **kwargs)
        self.fields["renewal_year"].help_text = "Une année. Sans année ni date fixe, la durée est illimitée."
        configure_organisation_field(self.fields["organisation"], seat)
        if not has_own_organisation:
            del self.fields["organisation"]

    def clean(self):
        data = super().clean()
        if "end_on" in data and data["end_on"] is None:
            data["end_reason"] = ""
        return data


class CloseSeatForm(forms.Form):
    on = LastDayField(
        "Jusqu’au",
        initial=today,
        help_text=f"{LAST_DAY_HELP} Pour un effet immédiat, indiquez la date d’hier.",
    )


def configure_organisation_field(field: forms.ModelChoiceField, seat: Seat) -> None:
    """Limit the field to the past and present members of the seat's college, or make it optional if none."""
    if seat.college_id:
        members = Organisation.objects.filter(memberships__college_periods__college=seat.college_id)
        field.queryset = members.distinct().order_by("search_text")
        return
    field.widget = organisation_chooser.widget_class()
    field.required = False
    field.help_text = "Laissez vide pour une personnalité qualifiée."


def get_suggested_seat_counts(body: Body) -> dict[College, tuple[int, int]]:
    """Return (existing seats, suggested number to add) for each college in use.

    Seats are only suggested for a board that has none yet, from `College.board_seats`.
    """
    existing = Counter(Seat.objects.active().filter(body=body).values_list("college", flat=True))
    is_empty_board = body.kind == body.Kind.BOARD and not existing
    return {
        college: (existing[college.pk], college.board_seats if is_empty_board else 0)
        for college in College.objects.filter(in_use=True)
    }


HOLDERS_NOTIFIED_NOTE = (
    "Les personnes ayant un mandat en cours ou à venir sur ce siège sont informées par e-mail."
)
NEWCOMER_NOTIFIED_NOTE = (
    "La personne nommée est prévenue, sauf si son mandat a commencé il y a plus d’un mois."
)


def get_appointment_url(seat: Seat, kind: str = Mandate.Kind.HOLDER) -> str:
    """Return the URL of the page that appoints a holder or a deputy to this seat alone."""
    return reverse("body:mandats", args=[seat.body_id], query={"siege": seat.pk, "qualite": kind})


def get_seat_chart_url(seat: Seat) -> str:
    """Return the URL of a seat's tile on the detail page of its body."""
    return f"{reverse('body:inspect', args=[seat.body_id])}#siege-{seat.pk}"


class CloseSeatView(TransitionView):
    slug = "supprimer"
    label = "Supprimer le siège"
    icon = "circle-xmark"
    is_destructive = True
    form_class = CloseSeatForm
    success_message = "le siège est supprimé."
    consequences = [
        "Le siège existe jusqu’au jour choisi inclus. Les mandats en cours prennent fin en même temps.",
        "Son historique est conservé : la composition aux dates passées reste inchangée.",
        HOLDERS_NOTIFIED_NOTE,
    ]

    def get_consequences(self) -> list[str]:
        sitting = self.object.mandates.active()
        return [*self.consequences, *(text for row in sitting for text in describe_office_ends(row, today()))]

    @classmethod
    def is_possible(cls, seat):
        return not has_ended(seat)

    def perform(self, data):
        with notify_on_mandate_change(self.object):
            return mandates.close_seat(seat=self.object, user=self.request.user, **data)
