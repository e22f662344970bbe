"""How a loan shows on the record of its borrower, and what happens to it when they leave."""

from typing import Any

from django.db.models import Q
from django.urls import reverse
from django.utils.html import format_html

from association.correspondence.requests.involvement import RequestInvolvement
from association.involvements.events import DEPARTURES, PERSON_EVENTS, Change, Outcome
from association.involvements.registry import Involvement, Line, Reading, Sentence, register
from loans.models import Loan
from loans.request_kinds import InventoryRequest


class Recall(Outcome[Loan]):
    code = "recall"
    label = "À rendre à son départ"
    is_dated = True

    def is_possible(self, row: Loan, change: Change) -> bool:
        return row.due_on > change.on

    def apply(self, row: Loan, change: Change, user: Any) -> None:
        row.due_on = change.on
        row.save()


@register
class Loans(Involvement[Loan]):
    code = "loan"
    label = "Prêts"
    model = Loan
    permissions = ("loans.change_loan",)
    person = ("borrower",)
    start = "due_on"
    line = Line.OPEN
    outcomes = dict.fromkeys(DEPARTURES, (Recall(),))
    unaffected_by = PERSON_EVENTS - DEPARTURES

    def get_current_filter(self) -> Q:
        """Match every loan, since one is deleted when the equipment comes back."""
        return Q(pk__isnull=False)

    def describe(self, row: Loan, reading: Reading) -> Sentence:
        url = reverse("wagtailsnippets_loans_loan:edit", args=[row.pk])
        return Sentence(format_html('À rendre : <a href="{}">{}</a>', url, row.equipment))


@register
class InventoryAnswers(RequestInvolvement):
    kind_class = InventoryRequest
    code = "inventory"
    label = "Inventaires"
