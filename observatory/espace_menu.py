"""« Activité de mes RCP » in Mon espace, for whoever keeps boards."""

from django.urls import reverse

from association.people.espace.registry import Card, asked_once, register_card, register_entry
from care.espace_menu import keeps_boards
from care.models import TumorBoard
from observatory.activity.rules import fortnights
from observatory.activity.services.reminders import due_fortnight, late_boards
from observatory.models import Extract


@asked_once
def has_boards(request):
    return keeps_boards(request) and TumorBoard.objects.visible_to(request.user).validated().exists()


@register_card(order=37)
def counts_to_deposit(request):
    if not (
        has_boards(request) and Extract.objects.filter(received_by=request.user, by_keeper=True).exists()
    ):
        return None
    due = due_fortnight()
    if late := late_boards(due, TumorBoard.objects.visible_to(request.user)):
        title = f"Comptes {fortnights.in_words(due)}"
        return Card(title, f"Ils manquent pour {len(late)} RCP.", reverse("espace_deposit"), "Déposer")
    return None


register_entry("Activité de mes RCP", "espace_activity", order=44, shown=has_boards)
