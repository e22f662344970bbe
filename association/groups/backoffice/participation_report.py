"""The participation report: attendance at meetings by person, organisation, group and year."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from django import forms
from django.core.paginator import Paginator
from django.db.models import Exists, OuterRef, QuerySet

from association.groups.backoffice.report_pages import GroupField, GroupReportView, ReportFilterForm
from association.groups.figures.participation import (
    COLUMNS_BY_DETAIL_LEVEL,
    NAME_COLUMNS,
    get_meeting_years,
    get_participation_rows,
    get_past_invitees,
)
from association.groups.models import Invitee
from association.organisations.models import Organisation

PER_PAGE = 50
COLUMN_HEADINGS = {"person": "Personne", "organisation": "Organisation", "group": "Groupe", "year": "Année"}
GROUPING_LABELS = {"detail": "Personne, organisation, groupe et année", **COLUMN_HEADINGS}
#: Only the organisation can be missing from a row, because a person may attend on behalf of none.
NO_ORGANISATION_LABEL = "Sans organisation"
COUNT_LABELS = {
    "invited": "Invitations",
    "answered": "Réponses",
    "on_site": "Sur place",
    "remote": "À distance",
    "excused": "Excusé",
    "absent": "Absent",
}


class ParticipationFilterForm(ReportFilterForm):
    par = forms.ChoiceField(label="Une ligne par", choices=list(GROUPING_LABELS.items()), required=False)
    annee = forms.TypedChoiceField(label="Année", coerce=int, empty_value=None, required=False)
    groupe = GroupField()
    organisation = forms.ModelChoiceField(
        Organisation.objects.filter(Exists(Invitee.objects.filter(organisation=OuterRef("pk")))),
        label="Organisation",
        required=False,
        empty_label="Toutes",
    )

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["annee"].choices = [("", "Toutes"), *((year, str(year)) for year in get_meeting_years())]

    @property
    def level(self) -> str:
        return self.cleaned_data["par"] or "detail"

    def rows(self) -> QuerySet:
        data = self.cleaned_data
        invitees = get_past_invitees(
            on=self.on, year=data["annee"], group=data["groupe"], organisation=data["organisation"]
        )
        return get_participation_rows(invitees, self.level)


class ParticipationReport(GroupReportView):
    form_class = ParticipationFilterForm
    permission_required = "report"  # The report names people.
    page_title = "Participation aux réunions"
    header_icon = "calendar-check"
    template_name = "association/groups/backoffice/participation.html"

    def table(self):
        headings = [COLUMN_HEADINGS[column] for column in COLUMNS_BY_DETAIL_LEVEL[self.form.level]]
        return [*headings, *COUNT_LABELS.values(), "Taux de présence (%)"], self._cells()

    def _cells(self) -> Iterator[list[str | int | None]]:
        for row in self.form.rows().iterator(chunk_size=2000):
            yield [*self._names(row), *(row[count] for count in COUNT_LABELS), to_percent(row["rate"])]

    def _names(self, row: dict[str, Any]) -> list[str | int]:
        return [
            row[NAME_COLUMNS[column]] or NO_ORGANISATION_LABEL
            for column in COLUMNS_BY_DETAIL_LEVEL[self.form.level]
        ]

    def get_row_context(self, row):
        return {
            "names": [str(name) for name in self._names(row)],
            "person": row.get("person_pk"),
            "counts": [row[count] for count in COUNT_LABELS],
            "rate": to_percent(row["rate"]),
        }

    def figures(self):
        page = Paginator(self.form.rows(), PER_PAGE).get_page(self.request.GET.get("p"))
        query = self.request.GET.copy()
        for name in ("p", "export"):
            query.pop(name, None)
        return {
            "page": page,
            "rows": [self.get_row_context(row) for row in page],
            "headings": [COLUMN_HEADINGS[column] for column in COLUMNS_BY_DETAIL_LEVEL[self.form.level]],
            "counts": list(COUNT_LABELS.values()),
            "query_string": query.urlencode(),
            "may_open_people": self.request.user.has_perm("people.view_person"),
        }


def to_percent(rate: float | None) -> int | None:
    """Convert a rate to a whole percentage. None, which means that no attendance was recorded, is kept."""
    return None if rate is None else round(rate * 100)
