"""The sections about representatives on the detail pages of organisations and people."""

from __future__ import annotations

from collections.abc import Iterable
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.html import format_html_join

from association.membership.representatives.backoffice.representative_actions import (
    REPRESENTATIVE_ACTION_VIEWS,
    DesignateRepresentativeView,
)
from association.membership.representatives.models import Representative
from association.membership.representatives.querysets import CONTACT_PROBLEMS
from association.people.backoffice import sections
from cms.backoffice.display import Tone, link_to_record, mailto, status_tag
from cms.backoffice.views.inspection import TableSection
from cms.core.dated import has_ended
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.organisations.models import Organisation
    from association.people.models import Person, User


VIEW_PERMISSION = "membership.view_representative"
REPRESENTATIVES_TAB = "Représentants"


def get_sorted_representatives(organisation: Organisation) -> list[Representative]:
    """Return the terms of an organisation's representatives: current ones first, then holders first."""
    return sorted(
        organisation.representatives.with_contact()
        .select_related("person")
        .prefetch_related("person__emails"),
        key=lambda row: (not row.is_active(), row.kind != Representative.Kind.HOLDER, row.start_on),
    )


def build_representatives_section(
    organisation: Organisation, rows: Iterable[Representative], user: User
) -> TableSection:
    """Build the section of an organisation's representatives, with how to reach them and their actions."""
    can_view_people = user.has_perm("people.view_person")
    cells = [
        [
            link_to_record(row.person),
            _format_status(row),
            _format_contact(row, shows_phone=can_view_people),
            _join_lines(_format_period(row), row.decision),
            _link_to_actions(row, user),
        ]
        for row in rows
    ]
    headings = ["Personne", "Qualité", "Coordonnées", "Mandat", "Actions"]
    add_url = reverse("representative:add", query={"organisation": organisation.pk})
    can_add = user.has_perm("membership.add_representative")
    return TableSection(
        "Représentants",
        headings,
        cells,
        "Cette organisation n’a aucun représentant.",
        tab=REPRESENTATIVES_TAB,
        add_link=(DesignateRepresentativeView.label, add_url) if can_add else None,
    )


def _join_lines(*lines: object) -> str:
    return format_html_join("", "<div>{}</div>", ((line,) for line in lines if line))


def _format_contact(row: Representative, shows_phone: bool) -> str:
    if not row.is_active():
        return ""
    phone = row.person.phone if shows_phone else ""
    return _join_lines(mailto(row.person.preferred_email), phone)


def _format_period(row: Representative) -> str:
    start, end = _format_dates(row)
    return f"Du {start} au {end}" if end else f"À partir du {start}"


def _format_status(row: Representative) -> str:
    """Return the capacity of a term loaded by `with_contact()`, and what staff should check about it."""
    if not row.is_active():
        if has_ended(row):
            return status_tag(f"{row.get_kind_display()} · terminé", Tone.NEUTRAL)
        return status_tag(f"{row.get_kind_display()} · à venir", Tone.INFO)
    problems = [label for name, label in CONTACT_PROBLEMS.items() if not getattr(row, name)]
    tags = [status_tag(row.get_kind_display(), Tone.SUCCESS)]
    tags += [status_tag(label, Tone.WARNING) for label in problems]
    return format_html_join(" ", "{}", ((tag,) for tag in tags))


def _link_to_actions(row: Representative, user: User) -> str:
    links = (
        (reverse(f"representative:{view.slug}", args=[row.pk]), view.label, row.person, view.label.split()[0])
        for view in REPRESENTATIVE_ACTION_VIEWS
        if view.is_available(user, row)
    )
    return format_html_join(" · ", '<a href="{}" aria-label="{} : {}">{}</a>', links)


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
            link_to_record(row.organisation),
            row.get_kind_display(),
            *_format_dates(row),
            row.decision,
        ]
        for row in rows
    ]
    headings = ["Organisation", "Qualité", "À partir du", "Jusqu’au", "Désigné par"]
    return TableSection("Organisations représentées", headings, cells, "Aucune organisation.", tab="Rôles")


def _format_dates(row: Representative) -> list[str]:
    return [french_date(row.start_on), french_date(row.last_day) if row.end_on else ""]
