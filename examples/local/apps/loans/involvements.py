"""How a loan shows on the record of its borrower."""

from django.db.models import Q
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.registry import Involvement, Line, Reading, Sentence, register
from loans.models import Loan


@register
class Loans(Involvement[Loan]):
    code = "loan"
    label = "Prêts"
    model = Loan
    permissions = ("loans.change_loan",)
    person = ("borrower",)
    start = "due_on"
    line = Line.OPEN

    def get_current_filter(self) -> Q:
        """Match every loan, since one is deleted when the equipment comes back."""
        return Q(pk__isnull=False)

    def describe(self, row: Loan, reading: Reading) -> Sentence:
        url = reverse("wagtailsnippets_loans_loan:edit", args=[row.pk])
        return Sentence(format_html('À rendre : <a href="{}">{}</a>', url, row.equipment))
