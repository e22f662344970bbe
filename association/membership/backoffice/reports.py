"""Membership reports for a given date. Each page and its spreadsheet export use the same figures."""

from __future__ import annotations

from datetime import date

from dateutil.relativedelta import relativedelta
from django import forms
from django.urls import reverse
from django.utils.functional import cached_property

from association.membership.models import College, Membership
from association.membership.rules.member_counts import MemberComparison, MemberSnapshot
from association.organisations.models import Department
from association.organisations.territory import department_codes
from cms.backoffice.fields import DateField
from cms.backoffice.reports import ReportView
from cms.core.dated import today


class ReportDateForm(forms.Form):
    le = DateField(
        label="À la date du",
        required=False,
        widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d"),
        error_messages={"invalid": "Indiquez un jour du calendrier."},
    )

    def day(self) -> date:
        """Return the requested date, or today if it is missing or invalid."""
        chosen = self.cleaned_data.get("le") if self.is_valid() else None
        return chosen or today()


class DatedReportView(ReportView):
    """The base of the reports for a date (?le=2025-06-30), today by default.

    With ?export=csv or ?export=xlsx, it returns the table named by ?table= as a spreadsheet.
    """

    model = Membership
    header_icon = "group"
    #: {table key: (file name, name of the method that returns its headings and rows)}
    tables = {}

    def dispatch(self, request, *args, **kwargs):
        self.form = ReportDateForm({"le": request.GET.get("le") or today().isoformat()})
        self.day = self.form.day()
        return super().dispatch(request, *args, **kwargs)

    def get_export_table(self):
        name, method = self.tables.get(self.request.GET.get("table")) or next(iter(self.tables.values()))
        return f"{name} au {self.day:%Y-%m-%d}", *getattr(self, method)()

    def get_context_data(self, **kwargs):
        downloads = [
            {
                "name": name,
                "csv": self._get_export_url(table, "csv"),
                "xlsx": self._get_export_url(table, "xlsx"),
            }
            for table, (name, _) in self.tables.items()
        ]
        return super().get_context_data(**kwargs) | {
            "day_form": self.form,
            "day": self.day,
            "downloads": downloads,
        }

    def _get_export_url(self, table: str, kind: str) -> str:
        return reverse(self.url_name, query={"le": self.day.isoformat(), "table": table, "export": kind})


NO_COLLEGE = "Sans collège"
NO_DEPARTMENT = "Sans département"


def get_member_snapshots(on: date) -> list[MemberSnapshot]:
    """Return the college and department of each active member on a date."""
    members = Membership.objects.active(on).with_college(on).order_by("organisation__search_text", "pk")
    return [
        MemberSnapshot(*row)
        for row in members.values_list(
            "organisation", "organisation__display_name", "college_name", "organisation__department"
        )
    ]


class TerritoryReport(DatedReportView):
    """The number of members by college and department, compared with the same date a year earlier."""

    page_title = "Adhérents par collège et par territoire"
    template_name = "association/membership/backoffice/territory_report.html"
    url_name = "members_by_territory"
    tables = {
        "effectifs": ("Adhérents par collège et département", "counts"),
        "mouvements": ("Entrées et départs", "movements"),
    }

    @property
    def before(self):
        return self.day - relativedelta(years=1)

    @cached_property
    def comparison(self):
        return MemberComparison(get_member_snapshots(self.day), get_member_snapshots(self.before))

    def colleges(self) -> list[str | None]:
        """Return the colleges in use or with a member on either date, then None if a member has none."""
        with_members = {college for college, _ in self.comparison.places}
        rows = College.objects.values_list("name", "in_use")
        names: list[str | None] = [name for name, in_use in rows if in_use or name in with_members]
        if None in with_members:
            names.append(None)
        return names

    def departments(self) -> list[tuple[str | None, str]]:
        """Return (code, name) for the territory's departments, then for any others that have a member.

        A last entry with the code None is added if a member has no department.
        """
        with_members = {department for _, department in self.comparison.places}
        territory_codes = department_codes()
        departments = Department.objects.filter(pk__in=territory_codes | (with_members - {None}))
        names = dict(departments.values_list("code", "name"))
        codes = sorted(names, key=lambda code: (code not in territory_codes, code))
        rows: list[tuple[str | None, str]] = [(code, names[code]) for code in codes]
        if None in with_members:
            rows.append((None, NO_DEPARTMENT))
        return rows

    def counts(self):
        headings = ["Collège", "Département", "Nom du département", f"Au {self.day:%d/%m/%Y}"]
        headings += [f"Au {self.before:%d/%m/%Y}", "Différence"]
        rows = []
        for college in self.colleges():
            for code, name in self.departments():
                figure = self.comparison.count(college, code)
                rows.append([college or NO_COLLEGE, code, name, figure.now, figure.before, figure.difference])
        return headings, rows

    def movements(self):
        headings = ["Mouvement", "Référence", "Organisation", "Collège", "Département"]
        rows = [
            [label, f"O{row.organisation:05d}", row.name, row.college or NO_COLLEGE, row.department]
            for label, members in (
                ("Entrée", self.comparison.get_arrivals()),
                ("Départ", self.comparison.get_departures()),
            )
            for row in members
        ]
        return headings, rows

    def get_context_data(self, **kwargs):
        colleges = self.colleges()
        departments = self.departments()
        figure = self.comparison.count
        lines = [
            {
                "name": name,
                "code": code,
                "figures": [figure(college, code) for college in colleges],
                "total": figure(department=code),
            }
            for code, name in departments
        ]
        return super().get_context_data(**kwargs) | {
            "before": self.before,
            "colleges": [college or NO_COLLEGE for college in colleges],
            "lines": lines,
            "totals": [figure(college) for college in colleges],
            "total": figure(),
            "came": [_describe_member(member) for member in self.comparison.get_arrivals()],
            "left": [_describe_member(member) for member in self.comparison.get_departures()],
        }


def _describe_member(member: MemberSnapshot) -> dict[str, str]:
    return {
        "name": member.name,
        "url": reverse("organisation:inspect", args=[member.organisation]),
        "where": ", ".join(part for part in (member.college, member.department) if part),
    }
