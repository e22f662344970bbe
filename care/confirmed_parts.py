"""The tumour boards and care services that a member reviews in its yearly confirmation."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db.models import Q, QuerySet

from association.membership.confirmations.confirmed_parts import register_confirmed_part
from care.boards.details import format_cutoff
from care.care_services.search import get_public_services
from care.entries.services.confirmations import confirm_entries
from care.models import CareService, EntryConfirmation, TumorBoard

if TYPE_CHECKING:
    from association.organisations.models import Organisation


def get_organisation_boards(organisation: Organisation) -> QuerySet[TumorBoard]:
    return (
        TumorBoard.objects.public()
        .outside_yearly_form()
        .held_by([organisation.pk])
        .select_related("organisation")
    )


def confirm_boards(organisation: Organisation) -> None:
    confirm_entries(
        entries=get_organisation_boards(organisation).confirmable(), method=EntryConfirmation.Method.YEARLY
    )


@register_confirmed_part(
    "Ses RCP",
    advice="Pour corriger une RCP, ouvrez « Mes RCP » dans Mon espace ou contactez le réseau.",
    confirmed=confirm_boards,
)
def describe_boards(organisation: Organisation) -> list[str]:
    return [
        " · ".join(
            filter(
                None,
                (
                    str(board),
                    *map(str, board.announced_suspensions),
                    board.get_kind_display(),
                    board.schedule,
                    board.get_modality_display(),
                    board.place,
                    f"inscription : {format_cutoff(board.cutoff_hours).lower()}",
                    board.phone,
                    board.email,
                ),
            )
        )
        for board in get_organisation_boards(organisation)
    ]


def get_organisation_services(organisation: Organisation) -> QuerySet[CareService]:
    return get_public_services().filter(Q(organisation=organisation) | Q(organisation__parent=organisation))


@register_confirmed_part(
    "Ses soins de support et autres offres",
    advice="Pour corriger une offre, cliquez sur « Mettre à jour ma fiche » sur sa page ou contactez le "
    "réseau.",
    confirmed=lambda organisation: confirm_entries(
        entries=get_organisation_services(organisation).confirmable(), method=EntryConfirmation.Method.YEARLY
    ),
)
def describe_services(organisation: Organisation) -> list[str]:
    return [
        " · ".join(
            filter(
                None,
                (
                    str(service),
                    *map(str, service.announced_suspensions),
                    service.get_price_display(),
                    service.hours,
                    service.phone,
                    service.email,
                ),
            )
        )
        for service in get_organisation_services(organisation)
    ]
