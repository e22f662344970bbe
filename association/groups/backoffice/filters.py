"""Filter sets for the lists of groups and of roles. Both lists can be shown as of a past date."""

from __future__ import annotations

import django_filters
from django.db.models import Exists, OuterRef
from wagtail.admin.widgets import AdminDateInput

from association.groups.models import GroupRole, StatusPeriod, WorkingGroup
from association.records.terms import TermFilterSet
from cms.backoffice.filters import CHECKBOXES, AsOfDateFilterSet, DateFilter, RelatedRecordsFilter


class GroupFilterSet(AsOfDateFilterSet):
    kind = django_filters.MultipleChoiceFilter(label="Nature", choices=WorkingGroup.Kind, widget=CHECKBOXES)
    status = django_filters.ChoiceFilter(
        label="Statut",
        method="filter_status",
        empty_label="Tous",
        choices=[*StatusPeriod.Status.choices, ("closed", "Clos")],
    )
    lead = django_filters.ChoiceFilter(
        label="Animation",
        method="filter_lead",
        empty_label="Tous",
        choices=[("none", "Sans animateur")],
    )
    on = DateFilter(label="À la date du", method="filter_on", widget=AdminDateInput)

    class Meta:
        model = WorkingGroup
        fields: list[str] = []

    def filter_status(self, queryset, name, value):
        return queryset.filter(status=None if value == "closed" else value)

    def filter_lead(self, queryset, name, value):
        leading = GroupRole.objects.active(self.day).filter(role=GroupRole.Role.LEAD, group=OuterRef("pk"))
        return queryset.exclude(Exists(leading))

    def filter_on(self, queryset, name, value):
        """Exclude the groups that start after the date. The viewset already annotates as of that date."""
        return queryset.started(value)


class RoleFilterSet(TermFilterSet):
    when = django_filters.ChoiceFilter(
        label="Période",
        method="filter_when",
        empty_label="Toutes",
        choices=[("running", "En cours"), ("ahead", "À venir"), ("ended", "Terminés")],
    )
    group = RelatedRecordsFilter(label="Groupe", queryset=lambda request: WorkingGroup.objects.all())
    role = django_filters.MultipleChoiceFilter(label="Rôle", choices=GroupRole.Role, widget=CHECKBOXES)

    class Meta:
        model = GroupRole
        fields = []
