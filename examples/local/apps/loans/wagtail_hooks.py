"""The screens of the loans, and their entry in the menu."""

from django.http import HttpRequest
from wagtail import hooks
from wagtail.snippets.models import register_snippet
from wagtail.snippets.views.snippets import SnippetViewSet

from cms.core.refusals import perform_and_report
from cms.requests.kinds import get_kind
from cms.requests.services import ask
from loans.models import Inventory, InventoryAnswer, Loan


class LoanViewSet(SnippetViewSet):
    model = Loan
    icon = "tag"
    list_display = ["equipment", "borrower", "due_on"]
    add_to_admin_menu = True


class InventoryViewSet(SnippetViewSet):
    add_to_admin_menu = True


register_snippet(LoanViewSet)
register_snippet(Inventory, InventoryViewSet)


@hooks.register("after_create_snippet")
def ask_borrowers(request: HttpRequest, instance: object) -> None:
    if isinstance(instance, Inventory):
        perform_and_report(
            request,
            lambda: ask(kind=get_kind(InventoryAnswer), campaign=instance),
            "Suivez les réponses dans « Demandes en cours ».",
        )
