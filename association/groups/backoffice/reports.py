"""Reports on working groups."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.db.models import QuerySet
from django.urls import path, reverse
from wagtail import hooks

from association.groups.backoffice.participation_report import ParticipationReport
from association.groups.backoffice.report_pages import (
    GroupField,
    GroupReportView,
    KindField,
    ReportFilterForm,
)
from association.groups.figures.composition import get_composition
from association.groups.figures.health import get_group_health
from association.groups.figures.missing_disciplines import get_missing_disciplines
from association.groups.models import StatusPeriod, WorkingGroup
from association.groups.rules.health import WARNING_LABELS
from cms.backoffice import dashboard

if TYPE_CHECKING:
    from association.people.models import User


# The composition report: the specialties, facilities and departments of group members on a date.


class CompositionFilterForm(ReportFilterForm):
    nature = KindField()
    groupe = GroupField()

    field_order = ["le", "nature", "groupe"]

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
    template_name = "backoffice/groups/composition.html"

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
        on = self.form.on
        groups = list(self.form.groups().running(on).with_status(on).with_member_count(on))
        missing_by_group = get_missing_disciplines(groups, on)
        return {
            "scope": self.form.scope(),
            "composition": self.composition(),
            "groups": [(group, missing_by_group.get(group.pk, ())) for group in groups],
        }


# The health report and its dashboard panel: the groups that need attention, and why.

# The panel lists only the first few groups, and links to the full report.
MAX_PANEL_ITEMS = 5


class GroupHealthFilterForm(ReportFilterForm):
    nature = KindField()
    motif = forms.ChoiceField(
        label="Points d’attention",
        choices=[("", "Tous les groupes"), ("any", "Groupes à surveiller"), *WARNING_LABELS.items()],
        required=False,
    )

    def rows(self):
        groups = WorkingGroup.objects.all()
        if kind := self.cleaned_data["nature"]:
            groups = groups.filter(kind=kind)
        reason = self.cleaned_data["motif"]
        return [
            row
            for row in get_group_health(groups, self.on)
            if not reason or reason in row.kinds or (reason == "any" and row.reasons)
        ]


class HealthReport(GroupReportView):
    form_class = GroupHealthFilterForm
    permission_required = "report"  # The report names people.
    page_title = "Suivi des groupes"
    header_icon = "warning"
    template_name = "backoffice/groups/health.html"

    def table(self):
        headings = [
            "À la date du",
            "Groupe",
            "Nature",
            "Statut",
            "Personnes",
            "Dernière réunion",
            "Points d’attention",
        ]
        rows = [
            [
                self.form.on,
                row.group.name,
                row.group.get_kind_display(),
                StatusPeriod.Status(row.group.status).label,
                row.group.member_count,
                row.last_meeting_at,
                " ; ".join(map(str, row.reasons)),
            ]
            for row in self.form.rows()
        ]
        return headings, rows

    def figures(self):
        return {"rows": self.form.rows()}


@dashboard.register(permission="groups.report_workinggroup", priority=dashboard.Priority.LOW)
def get_group_health_panel(user: User) -> dashboard.DashboardPanel:
    flagged = [row for row in get_group_health() if row.reasons]
    url = reverse("groups_health")
    return dashboard.DashboardPanel(
        "Groupes de travail à surveiller",
        len(flagged),
        f"{url}?motif=any",
        [
            (f"{row.group} : {row.reasons[0].sentence}", row.group.get_backoffice_url())
            for row in flagged[:MAX_PANEL_ITEMS]
        ],
    )


# URLs and menu entries of the reports.

#: (view, URL segment, URL name, menu order) for each report.
REPORTS = (
    (CompositionReport, "composition", "groups_composition"),
    (ParticipationReport, "participation", "groups_participation"),
    (HealthReport, "sante", "groups_health"),
)


@hooks.register("register_admin_urls")
def register_report_urls():
    return [path(f"groupes/{segment}/", view.as_view(), name=name) for view, segment, name in REPORTS]
