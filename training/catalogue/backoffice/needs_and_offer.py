"""The report that compares needs with the offer, by department and profession (« Besoins et offre »)."""

from django import forms
from django.utils import timezone

from association.organisations.models import Department
from association.people.models import Profession
from association.questions.lists import build_list_url
from cms.backoffice import reports
from cms.core.query_filters import UnknownChoiceError, format_unknown_choice
from training.catalogue.models import TrainingNeed
from training.catalogue.needs_and_offer import get_session_departments, get_theme_balances
from training.registration.criteria import UNTRAINED_MEMBERS

COLUMN_HEADINGS = ["Thème", "Besoins", "Personnes", "Formations en ligne", "Sessions à venir"]


class NeedsAndOfferFilterForm(forms.Form):
    departement = forms.ModelChoiceField(
        label="Département", queryset=Department.objects.none(), required=False, empty_label="Tous"
    )
    profession = forms.ModelChoiceField(
        label="Profession",
        queryset=Profession.objects.filter(in_use=True),
        required=False,
        empty_label="Toutes",
        to_field_name="code",
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        with_needs = TrainingNeed.objects.exclude(department=None).values("department")
        departments = Department.objects.filter(pk__in=with_needs) | get_session_departments()
        self.fields["departement"].queryset = departments


class NeedsAndOfferReport(reports.ReportView):
    model = TrainingNeed
    page_title = "Besoins et offre de formation"
    header_icon = "comment"
    url_name = "training_adequacy"
    template_name = "training/catalogue/backoffice/adequacy.html"

    def dispatch(self, request, *args, **kwargs):
        self.form = NeedsAndOfferFilterForm(request.GET)
        return super().dispatch(request, *args, **kwargs)

    @property
    def untrained_members_url(self) -> str:
        return build_list_url("organisation", *UNTRAINED_MEMBERS, columns=["town", "derniere-formation"])

    @property
    def rows(self):
        if not self.form.is_valid():
            raise UnknownChoiceError(format_unknown_choice(self.form[next(iter(self.form.errors))].label))
        filters = self.form.cleaned_data
        department = filters.get("departement")
        profession = filters.get("profession")
        return get_theme_balances(
            timezone.now(),
            department=department.pk if department else None,
            profession=profession.code if profession else None,
        )

    def get_export_table(self):
        rows = [
            [balance.theme, balance.needs, balance.people, balance.courses, balance.sessions]
            for balance in self.rows
        ]
        name = f"Besoins et offre de formation {timezone.localdate():%Y-%m-%d}"
        return name, COLUMN_HEADINGS, rows

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "form": self.form,
            "rows": self.rows,
            "headings": COLUMN_HEADINGS,
        }


reports.register(NeedsAndOfferReport, "besoins-formation")
