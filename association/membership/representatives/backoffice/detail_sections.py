"""The sections about representatives on the detail pages of organisations and people."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.urls import reverse

from association.membership.representatives.models import Representative
from association.people.backoffice import sections
from cms.backoffice.display import link_to_record, mailto
from cms.backoffice.views.inspection import TableSection
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


VIEW_PERMISSION = "membership.view_representative"
PEOPLE_TAB = "Personnes"


def get_sorted_representatives(organisation: Organisation) -> list[Representative]:
    """Return the terms of an organisation's representatives: current ones first, then holders first."""
    return sorted(
        organisation.representatives.select_related("person").prefetch_related("person__emails"),
        key=lambda row: (not row.is_active(), row.kind != Representative.Kind.HOLDER, row.start_on),
    )


def build_representatives_section(rows: Iterable[Representative], user: User) -> TableSection:
    """Build the section of an organisation's representatives, with how to reach the current ones."""
    can_view_people = user.has_perm("people.view_person")
    cells = [
        [
            link_to_record(row.person),
            link_to_record(row, row.get_kind_display()),
            mailto(row.person.preferred_email) if row.is_active() else "",
            row.person.phone if row.is_active() and can_view_people else "",
            *_format_dates(row),
            row.decision,
        ]
        for row in rows
    ]
    headings = [
        "Personne",
        "Qualité",
        "Adresse e-mail",
        "Téléphone",
        "À partir du",
        "Jusqu’au",
        "Désigné par",
    ]
    empty = "Cette organisation n’a aucun représentant."
    return TableSection("Représentants", headings, cells, empty, tab=PEOPLE_TAB)


@sections.register_section
def build_representations_section(person: Person, user: User) -> TableSection | None:
    """Build the section of a person's detail page that lists the organisations they represent."""
    if not user.has_perm(VIEW_PERMISSION):
        return None
    rows = sorted(
        person.representations.select_related("organisation"),
        key=lambda row: (not row.is_active(), row.organisation.search_text),
    )
    cells = [
        [
            link_to_record(row, str(row.organisation)),
            row.get_kind_display(),
            *_format_dates(row),
            row.decision,
        ]
        for row in rows
    ]
    headings = ["Organisation", "Qualité", "À partir du", "Jusqu’au", "Désigné par"]
    return TableSection(
        "Organisations représentées", headings, cells, "Aucune organisation.", tab="Instances et groupes"
    )


def _format_dates(row: Representative) -> list[str]:
    return [french_date(row.start_on), french_date(row.last_day) if row.end_on else ""]


def get_representative_buttons(
    organisation: Organisation, rows: Iterable[Representative], user: User
) -> list[dict[str, str | bool]]:
    """Return the buttons of an organisation's detail page that add a representative or replace the holder."""
    buttons = []
    if user.has_perm("membership.add_representative"):
        url = reverse("representative:add", query={"organisation": organisation.pk})
        buttons.append({"url": url, "label": "Désigner un représentant", "icon": "user"})
    holder = next((row for row in rows if row.kind == Representative.Kind.HOLDER and row.is_active()), None)
    if holder and user.has_perm("membership.change_representative"):
        url = reverse("representative:remplacer", args=[holder.pk])
        buttons.append({"url": url, "label": "Remplacer le titulaire", "icon": "resubmit"})
    return [button | {"is_destructive": False, "is_primary": False} for button in buttons]
