"""The yearly report (bilan pédagogique et financier), and the form to set missing trainee categories."""

from __future__ import annotations

from collections import Counter
from collections.abc import Mapping
from decimal import Decimal
from typing import TYPE_CHECKING

from django import forms
from django.urls import path, reverse
from django.utils import timezone
from django.utils.functional import cached_property
from wagtail import hooks
from wagtail.permission_policies import ModelPermissionPolicy

from association.organisations.models import Organisation
from cms.backoffice import reports
from cms.backoffice.display import display_value, link_to_record
from cms.backoffice.transitions import ActionView
from cms.core.french import format_count
from training.quality.rules import (
    RevenueSource,
    TraineeCategory,
    YearlyTotal,
    get_totals_by,
    round_to_integer,
)
from training.quality.services import set_statuses
from training.quality.yearly_figures import (
    TraineeRow,
    TrainerRow,
    get_employers_of_unknown_sector,
    get_funder_revenue,
    get_incomplete_sessions,
    get_invoiced_fees,
    get_trainee_rows,
    get_trainer_rows,
)
from training.registration.models import Registration

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession


TRAINING_OBJECTIVE_LABEL = "d. Autres formations professionnelles"
TRAINING_SPECIALITY_LABEL = "331. Santé"
INTERNAL = "Personnes de votre organisme"
EXTERNAL = "Personnes extérieures, en sous-traitance"
UNKNOWN_STATUS_LABEL = "Statut à préciser"


def build_form_parts(
    trainees: list[TraineeRow], trainer_rows: list[TrainerRow], revenue: Mapping[RevenueSource, Decimal]
) -> list[tuple[str, list[tuple]]]:
    """Return each part of the official form as (heading, [(label, number, hours, euros)])."""
    by_status = get_totals_by(trainees, lambda row: row.status)
    by_internal = get_totals_by(trainer_rows, lambda item: item.internal)
    remote = get_totals_by((row for row in trainees if row.remote), lambda row: None).get(None)
    statuses = [_line(item.label, by_status.get(item)) for item in TraineeCategory]
    if None in by_status:
        statuses.append(_line(UNKNOWN_STATUS_LABEL, by_status[None]))
    # The form adds up the rounded figures, and requires the same total in parts F-1, F-3 and F-4.
    total_people = sum(people for _, people, _, _ in statuses)
    total_hours = sum(hours for _, _, hours, _ in statuses)
    total = (total_people, total_hours, None)
    sums = [
        (item.label, None, None, round_to_integer(revenue[item]))
        for item in RevenueSource
        if revenue.get(item)
    ]
    if sums:
        total_amount = sum(amount for _, _, _, amount in sums)
        sums.append(("Total", None, None, total_amount))
    return [
        ("C. Origine des produits, hors taxes", sums),
        ("E. Personnes qui ont donné des heures de formation", [
            _line(INTERNAL, by_internal.get(True)), _line(EXTERNAL, by_internal.get(False)),
        ]),
        ("F-1. Type de stagiaires", [
            *statuses, ("Total", *total), _line("Dont en tout ou partie à distance", remote),
        ]),
        ("F-3. Objectif général des prestations", [(TRAINING_OBJECTIVE_LABEL, *total)]),
        ("F-4. Spécialités de formation", [(TRAINING_SPECIALITY_LABEL, *total)]),
    ]  # fmt: skip


def _line(label: str, total: YearlyTotal | None) -> tuple[str, int, int, None]:
    return (label, total.number, round_to_integer(total.hours), None) if total else (label, 0, 0, None)


def describe_uncounted(session: CourseSession) -> str:
    """Describe the participants missing from the figures: « 12 places sans nom, 3 présences à clore »."""
    counts = [
        (session.external_seats_taken, "place", "sans nom"),
        (session.to_close, "présence", "à clôturer"),
    ]
    return ", ".join(f"{format_count(number, noun)} {problem}" for number, noun, problem in counts if number)


#: Last year's report is filed by 31 May, and the screen opens on it until then.
LAST_FILING_MONTH = 5


class YearlyReport(reports.ReportView):
    """The report for the year in `?annee=`. `?export=csv|xlsx` exports its lines as one table."""

    model = Registration
    permission_policy = ModelPermissionPolicy(Registration)  # Managing events is not enough.
    page_title = "Bilan pédagogique et financier"
    header_icon = "calendar-alt"
    url_name = "training_yearly"
    template_name = "training/quality/backoffice/yearly.html"

    @property
    def year(self) -> int:
        requested = self.request.GET.get("annee", "")
        current = timezone.localdate().year
        if requested.isdecimal() and len(requested) == 4 and current - 10 <= int(requested) <= current:
            return int(requested)
        is_filing_period = timezone.localdate().month <= LAST_FILING_MONTH
        return current - 1 if is_filing_period else current

    @cached_property
    def rows(self):
        return get_trainee_rows(self.year)

    @cached_property
    def funder_revenue(self):
        return get_funder_revenue(self.year)

    @cached_property
    def parts(self):
        products = Counter(get_invoiced_fees(self.year))
        products.update(self.funder_revenue.received)  # Adding two counters would drop the negative lines.
        return build_form_parts(self.rows, get_trainer_rows(self.year), products)

    def get_export_table(self):
        rows = [(part, *line) for part, part_lines in self.parts for line in part_lines]
        rows += [
            ("Bilan incomplet", f"{session} : {describe_uncounted(session)}", None, None, None)
            for session in get_incomplete_sessions(self.year)
        ]
        rows += [
            ("Secteur à préciser", str(employer), None, None, None)
            for employer in get_employers_of_unknown_sector(self.year)
        ]
        headings = ["Cadre du formulaire", "Ligne", "Nombre", "Heures", "Euros"]
        return f"Bilan pédagogique {self.year}", headings, rows

    def get_context_data(self, **kwargs):
        current_year = timezone.localdate().year
        people = {row.person or f"erased {row.registration}" for row in self.rows}
        without_status = [row for row in self.rows if row.status is None]
        uncounted = [(session, describe_uncounted(session)) for session in get_incomplete_sessions(self.year)]
        return super().get_context_data(**kwargs) | {
            "year": self.year,
            "years": range(current_year, current_year - 5, -1),
            "people": len(people),
            "unknown": len(without_status),
            "unknown_employers": [link_to_record(row) for row in get_employers_of_unknown_sector(self.year)],
            "promised": self.funder_revenue.promised,
            "uncounted": uncounted,
            "parts": self.parts,
        }


def get_employer_link(row: TraineeRow) -> str:
    """Return a link to the trainee's employer, whose sector determines the category of all its staff."""
    if row.employer is None:
        return "employeur inconnu"
    return link_to_record(Organisation(pk=row.employer), row.employer_name)


class TraineeStatusForm(forms.Form):
    """A form with one category field per trainee."""

    def __init__(self, *args, rows, **kwargs):
        super().__init__(*args, **kwargs)
        for row in rows:
            self.fields[f"status_{row.registration}"] = forms.ChoiceField(
                label=f"{row.name}, {row.course}",
                choices=[("", UNKNOWN_STATUS_LABEL), *TraineeCategory.choices],
                initial=row.status or "",
                help_text=display_value([f"Profession : {row.profession}", get_employer_link(row)]),
                required=False,
            )


class TraineeStatusesView(ActionView):
    """The form for a year's trainees whose category is unknown. `?tous=1` includes all trainees."""

    model = Registration
    permission_policy = ModelPermissionPolicy(Registration)  # Managing events is not enough.
    permission_required = "change"
    label = "Préciser les statuts"
    form_class = TraineeStatusForm
    index_url_name = "training_yearly"
    success_message = "les statuts sont enregistrés."
    consequences = [
        "Le bilan sera recalculé immédiatement.",
        "Le secteur d’un employeur se renseigne sur sa fiche et s’applique à tous ses salariés.",
    ]
    edits_record = True

    @cached_property
    def rows(self):
        trainees = get_trainee_rows(self.kwargs["year"])
        return trainees if self.request.GET.get("tous") else [row for row in trainees if row.status is None]

    def get_page_subtitle(self):
        return f"Bilan {self.kwargs['year']}"

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"rows": self.rows}

    def get_back_url(self):
        return reverse("training_yearly", query={"annee": self.kwargs["year"]})

    def perform(self, data):
        submitted = {row.registration: data[f"status_{row.registration}"] for row in self.rows}
        current = {row.registration: row.status for row in self.rows}
        changed = {
            registration_id: status
            for registration_id, status in submitted.items()
            if status and status != current[registration_id]
        }
        registrations = Registration.objects.in_bulk(changed)
        set_statuses(
            statuses={registrations[registration_id]: status for registration_id, status in changed.items()},
            user=self.request.user,
        )


reports.register(YearlyReport, "bilan-pedagogique")


@hooks.register("register_admin_urls")
def register_status_urls():
    return [
        path("bilan-pedagogique/<int:year>/statuts/", TraineeStatusesView.as_view(), name="training_statuses")
    ]
