"""The back-office screens of the statements: the grid of all members, and the statement of one."""

from __future__ import annotations

from collections.abc import Sequence
from typing import TYPE_CHECKING, Any

from django.core.exceptions import PermissionDenied
from django.db.models import Model
from django.http import HttpRequest, HttpResponseBase
from django.shortcuts import get_object_or_404, redirect
from django.urls import reverse
from django.utils.functional import cached_property
from django.views.generic import TemplateView
from wagtail.admin import messages
from wagtail.admin.widgets.button import Button

from association.membership.document_kinds import YEAR_STATEMENT
from association.membership.models import Membership
from association.membership.year_statement import documents, statements
from association.membership.year_statement.editions import ISSUE_PERMISSION, Edition, get_hidden_codes
from association.membership.year_statement.services import issue_statement
from association.organisations.models import Organisation
from association.records.names import normalize_for_search
from cms.backoffice import detail_buttons
from cms.backoffice.breadcrumbs import TopLevelPageMixin
from cms.backoffice.private_files import generated_file_response
from cms.backoffice.reports import ReportView
from cms.backoffice.uploaded_documents import document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.core.errors import BusinessRuleError
from cms.core.french import format_thousands
from cms.core.primary_keys import parse_pk
from cms.site.pages.layout.pagination import paginate

if TYPE_CHECKING:
    from association.people.models import User

MEMBER_COLUMN = "Adhérent"
ROWS_PER_PAGE = 200
UNKNOWN = "inconnu"


class YearGridReport(ReportView):
    """The figures of every member's statement. A colleague gets the columns of what they may read."""

    model = Membership
    page_title = "L’année des adhérents"
    header_icon = "group"
    url_name = "members_year"
    template_name = "association/membership/year_statement/grid.html"

    @cached_property
    def year(self) -> int:
        return statements.choose_year(self.request.GET.get("annee"), statements.get_offered_years())

    @cached_property
    def figures(self) -> dict[Organisation, dict[str, int | str | None]]:
        members = statements.get_members(self.year).order_by("search_text", "pk")
        rows = statements.get_statements(members, self.year, get_hidden_codes(self.request.user))
        return {row.organisation: row.figures for row in rows}

    @cached_property
    def columns(self) -> list[str]:
        fullest_first = sorted(self.figures.values(), key=len, reverse=True)
        return list(dict.fromkeys(column for figures in fullest_first for column in figures))

    def get_sorted_members(self) -> list[Organisation]:
        """Sort by the column of `?tri=`, downwards after a "-". Members without a figure come last."""
        order = self.request.GET.get("tri", "")
        column = order.removeprefix("-")
        is_descending = order.startswith("-")
        if column not in self.columns:
            return list(reversed(self.figures) if is_descending else self.figures)
        known = [member for member, figures in self.figures.items() if figures.get(column) is not None]
        others = [member for member, figures in self.figures.items() if figures.get(column) is None]
        known.sort(key=lambda member: _get_sort_key(self.figures[member][column]), reverse=is_descending)
        return known + others

    def get_cells(self, member: Organisation) -> list[int | str]:
        """Return a member's row, in which what does not apply to it is empty."""
        figures = (self.figures[member].get(column, "") for column in self.columns)
        return [UNKNOWN if figure is None else figure for figure in figures]

    def get_export_table(self) -> tuple[str, Sequence[str], list[list]]:
        rows = [
            [member.reference, str(member), *self.get_cells(member)] for member in self.get_sorted_members()
        ]
        return f"{self.page_title} {self.year}", ["Référence", MEMBER_COLUMN, *self.columns], rows

    def get_headings(self) -> list[dict[str, object]]:
        order = self.request.GET.get("tri") or MEMBER_COLUMN
        directions = {order: "ascending"} if order[0] != "-" else {order[1:]: "descending"}
        numbers = {
            column
            for figures in self.figures.values()
            for column, figure in figures.items()
            if isinstance(figure, int)
        }
        return [
            {
                "label": column,
                "order": f"-{column}" if order == column else column,
                "direction": directions.get(column, ""),
                "is_number": column in numbers,
            }
            for column in [MEMBER_COLUMN, *self.columns]
        ]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        page = paginate(self.get_sorted_members(), self.request.GET.get("page"), ROWS_PER_PAGE)
        headings = self.get_headings()
        rows = [
            {
                "name": str(member),
                "url": reverse("membership:year", args=[member.pk], query={"annee": self.year}),
                "cells": [
                    (format_thousands(cell) if isinstance(cell, int) else cell, heading["is_number"])
                    for cell, heading in zip(self.get_cells(member), headings[1:], strict=True)
                ],
            }
            for member in page
        ]
        return super().get_context_data(**kwargs) | {
            "year": self.year,
            "years": statements.get_offered_years(),
            "headings": headings,
            "rows": rows,
            "page": page,
        }


def _get_sort_key(figure: int | str | None) -> tuple[int, str]:
    """Sort numbers by value. A text in their column, such as a masked count, comes just after zero."""
    return (figure, "") if isinstance(figure, int) else (0, normalize_for_search(figure or ""))


class YearStatementView(PermissionCheckedMixin, TopLevelPageMixin, TemplateView):
    """The statement of one member. A POST issues its PDF, and `?document=` opens a stored one."""

    model = Membership
    permission_required = "view"
    page_title = documents.TITLE
    header_icon = "doc-full"
    template_name = "association/membership/year_statement/statement.html"

    @cached_property
    def organisation(self) -> Organisation:
        return get_object_or_404(Organisation, pk=self.kwargs["pk"])

    @cached_property
    def years(self) -> list[int]:
        return statements.get_years(self.organisation)

    def get_page_subtitle(self) -> str:
        return str(self.organisation)

    def get_statement(self) -> statements.Statement:
        year = statements.choose_year(
            self.request.GET.get("annee"), self.years or statements.get_offered_years()
        )
        return statements.get_statement(self.organisation, year, get_hidden_codes(self.request.user))

    def get(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponseBase:  # type: ignore[override]
        if "document" not in request.GET:
            return super().get(request, *args, **kwargs)
        stored = self.organisation.issued_documents.filter(kind=YEAR_STATEMENT.code)
        document = get_object_or_404(stored, pk=parse_pk(request.GET["document"]))
        if not Edition.from_key(document.key).is_readable(self.request.user):
            raise PermissionDenied
        return document_response(document.file, str(document))

    def post(self, request: HttpRequest, pk: int) -> HttpResponseBase:
        if not request.user.has_perm(ISSUE_PERMISSION):
            raise PermissionDenied
        statement = self.get_statement()
        try:
            document = issue_statement(statement=statement)
        except BusinessRuleError as error:
            messages.error(request, str(error))
            return redirect("membership:year", pk)
        return generated_file_response(document.read(), documents.get_filename(statement.year.number))

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        return super().get_context_data(**kwargs) | {
            "organisation": self.organisation,
            "years": self.years,
            "statement": self.get_statement() if self.years else None,
            "can_issue": self.request.user.has_perm(ISSUE_PERMISSION),
        }


@detail_buttons.register
def get_statement_buttons(record: Model, user: User) -> list[Button]:
    if not (isinstance(record, Membership) and record.active_from):
        return []
    if not user.has_perm("membership.view_membership"):
        return []
    url = reverse("membership:year", args=[record.organisation_id])
    return [Button(documents.TITLE, url=url, icon_name="doc-full", priority=10)]
