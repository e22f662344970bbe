"""The composition report, and the URLs of the reports on working groups."""

from __future__ import annotations

from django import forms
from django.db.models import QuerySet
from django.urls import path
from wagtail import hooks

from association.groups.backoffice.participation_report import ParticipationReport
from association.groups.backoffice.report_pages import (
    GroupField,
    GroupReportView,
    ReportFilterForm,
)
from association.groups.figures.composition import get_composition
from association.groups.models import WorkingGroup


class CompositionFilterForm(ReportFilterForm):
    nature = forms.ChoiceField(
        label="Nature", choices=[("", "Toutes"), *WorkingGroup.Kind.choices], required=False
    )
    groupe = GroupField()

    def groups(self) -> QuerySet[WorkingGroup]:
        groups = WorkingGroup.objects.all()
        if kind := self.cleaned_data["nature"]:
            groups = groups.filter(kind=kind)
        if group := self.cleaned_data["groupe"]:
            groups = groups.filter(pk=group.pk)
        return groups

    def scope(self) -> str:
        """Return a French label for the groups that the report covers."""
        if group := self.cleaned_data["groupe"]:
            return str(group)
        if kind := self.cleaned_data["nature"]:
            return f"Nature : {WorkingGroup.Kind(kind).label.lower()}"
        return "Tous les groupes"


class CompositionReport(GroupReportView):
    form_class = CompositionFilterForm
    page_title = "Composition des groupes"
    header_icon = "group"
    template_name = "association/groups/backoffice/composition.html"

    def composition(self):
        return get_composition(self.form.groups(), self.form.on)

    def table(self):
        result = self.composition()
        scope = self.form.scope()
        rows = [[result.on, scope, "Personnes distinctes", "Total", result.total, 100 if result.total else 0]]
        rows += [
            [result.on, scope, breakdown.title, part.label, part.count, part.percent]
            for breakdown in result.breakdowns
            for part in breakdown.parts
        ]
        return ["À la date du", "Groupes", "Répartition", "Catégorie", "Personnes", "Part (%)"], rows

    def figures(self):
        return {"scope": self.form.scope(), "composition": self.composition()}


@hooks.register("register_admin_urls")
def register_report_urls():
    return [
        path("groupes/composition/", CompositionReport.as_view(), name="groups_composition"),
        path("groupes/participation/", ParticipationReport.as_view(), name="groups_participation"),
    ]
