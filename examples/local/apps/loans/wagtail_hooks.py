"""The screens of the loans, and their entry in the menu."""

from wagtail.snippets.models import register_snippet
from wagtail.snippets.views.snippets import SnippetViewSet

from loans.models import Loan


class LoanViewSet(SnippetViewSet):
    model = Loan
    icon = "tag"
    list_display = ["equipment", "borrower", "due_on"]
    add_to_admin_menu = True


register_snippet(LoanViewSet)
