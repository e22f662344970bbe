"""Filters for the back-office list of people."""

import django_filters
from django import forms
from django.db.models import Exists, OuterRef

from association.custom_fields.lists import CustomFiltersMixin
from association.organisations.models import Organisation
from association.people.experts import get_expert_profiles
from association.people.models import (
    Affiliation,
    Person,
    PersonEmail,
    Profession,
    Specialty,
)
from cms.backoffice.filters import AsOfDateFilterSet, RelatedRecordsFilter, checkbox_filter
from cms.core.dated import active_on_q

CHECKBOXES_WIDGET = forms.CheckboxSelectMultiple
PERSON_PROFESSIONS = Person.professions.through.objects.all()


def get_department_choices() -> list[tuple[str, str]]:
    """Return the departments with any affiliation, even an ended one, since the list can show a past date."""
    # Query the organisations (hundreds of rows) rather than the affiliations (tens of thousands).
    has_affiliation = Exists(Affiliation.objects.filter(organisation=OuterRef("pk")))
    codes = (
        Organisation.objects.filter(has_affiliation, department__isnull=False)
        .order_by("department")
        .values_list("department", flat=True)
        .distinct()
    )
    return [(code, code) for code in codes]


class PersonFilterSet(CustomFiltersMixin, AsOfDateFilterSet):
    professions = RelatedRecordsFilter(
        label="Profession",
        queryset=lambda request: Profession.objects.filter(
            Exists(PERSON_PROFESSIONS.filter(profession=OuterRef("pk")))
        ),
        method="filter_professions",
    )
    family = django_filters.ChoiceFilter(
        label="Famille de spécialités", choices=Specialty.Family, method="filter_family", empty_label="Toutes"
    )
    expert = checkbox_filter("Compétences publiées sur le site", "filter_expert")
    department = django_filters.MultipleChoiceFilter(
        label="Département",
        choices=get_department_choices,
        method="filter_department",
        widget=CHECKBOXES_WIDGET,
    )
    account = django_filters.ChoiceFilter(
        label="Compte",
        method="filter_account",
        empty_label="Avec ou sans",
        choices=[("yes", "Avec un compte"), ("no", "Sans compte")],
    )
    lacking = django_filters.ChoiceFilter(
        label="Éléments manquants",
        method="filter_lacking",
        empty_label="Sans objet",
        choices=[
            ("email", "Une adresse e-mail"),
            ("affiliation", "Un poste en cours"),
            ("recognition", "La confirmation de son identité"),
        ],
    )
    organisation = django_filters.ModelChoiceFilter(
        label="Organisation",
        queryset=Organisation.objects.all(),
        method="filter_organisation",
        widget=forms.HiddenInput,
    )

    class Meta:
        model = Person
        fields: list[str] = []

    # The filters use EXISTS because joins would produce duplicate rows and require DISTINCT.

    def filter_professions(self, queryset, name, value):
        if not value:
            return queryset
        return queryset.filter(Exists(PERSON_PROFESSIONS.filter(profession__in=value, person=OuterRef("pk"))))

    def filter_family(self, queryset, name, value):
        person_specialties = Person.specialties.through.objects.filter(specialty__family=value)
        return queryset.filter(Exists(person_specialties.filter(person=OuterRef("pk"))))

    def filter_expert(self, queryset, name, value):
        return queryset.filter(pk__in=get_expert_profiles().values("person")) if value else queryset

    def filter_department(self, queryset, name, value):
        if not value:
            return queryset
        affiliations = Affiliation.objects.filter(active_on_q(self.day), organisation__department__in=value)
        return queryset.filter(Exists(affiliations.filter(person=OuterRef("pk"))))

    def filter_organisation(self, queryset, name, value):
        return queryset.working_at(value, self.day)

    def filter_account(self, queryset, name, value):
        is_without_account = value == "no"
        return queryset.filter(user__isnull=is_without_account)

    def filter_lacking(self, queryset, name, value):
        if value == "recognition":
            return queryset.exclude(to_confirm="")
        rows = {
            "email": PersonEmail.objects.all(),
            "affiliation": Affiliation.objects.filter(active_on_q(self.day)),
        }
        return queryset.filter(~Exists(rows[value].filter(person=OuterRef("pk"))))
