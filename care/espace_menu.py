"""The menu entries and dashboard panels of the directories in the member area (Mon espace)."""

from django.db.models import Exists, OuterRef, Q
from django.http import HttpRequest
from django.urls import reverse

from association.membership.espace_menu import get_represented_ids, is_representative
from association.organisations.models import Organisation
from association.people.espace.registry import (
    EspacePanel,
    Section,
    cached_per_request,
    register_entry,
    register_espace_panel,
)
from association.people.models import Person
from care.entries import rules
from care.entries.models.contacts import CENTRE_TYPE_CODE
from care.entries.services.confirmations import get_unconfirmed_entries
from care.models import DirectoryContact, TumorBoard


@cached_per_request
def can_manage_boards(request: HttpRequest) -> bool:
    """Return whether the user manages tumour boards, or may add some as a contact or a 3C representative."""
    # This does not nest TumorBoard.objects.visible_to(), which is slow to build, in a query of every page.
    organisation_ids = get_represented_ids(request)
    is_manager = (
        Exists(DirectoryContact.objects.active().filter(person=OuterRef("pk")))
        | Exists(Organisation.objects.filter(pk__in=organisation_ids, type__code=CENTRE_TYPE_CODE))
        | Exists(TumorBoard.objects.held_by(organisation_ids))
        | Exists(TumorBoard.objects.filter(coordinator=OuterRef("pk"))) & Q(departed_on=None)
    )
    return Person.objects.filter(is_manager, user=request.user).exists()


@register_espace_panel(order=36)
def boards_to_confirm(request: HttpRequest) -> EspacePanel | None:
    if not can_manage_boards(request):
        return None
    boards = TumorBoard.objects.visible_to(request.user).outside_yearly_form()
    if count := len(get_unconfirmed_entries(boards, rules.REMIND_AFTER_MONTHS)):
        text = "Si les informations sont exactes, confirmez-les en un clic."
        return EspacePanel(f"{count} RCP à confirmer", text, reverse("espace_boards"), "Voir et confirmer")
    return None


register_entry("Demandes au réseau", "espace_need", Section.ORGANISATION, order=45, shown=is_representative)
register_entry("Mes RCP", "espace_boards", Section.BOARDS, order=44, shown=can_manage_boards)
