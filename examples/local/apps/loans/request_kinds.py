"""An inventory asks each borrower, by a personal link, in what state their equipment is."""

from django.db.models import QuerySet
from django.forms import modelform_factory

from association.correspondence.requests.kinds import PersonRequestKind
from cms.requests.kinds import register
from loans.models import Inventory, InventoryAnswer, Loan


@register
class InventoryRequest(PersonRequestKind[InventoryAnswer]):
    code = "inventaire"
    label = "État du matériel prêté"
    model = InventoryAnswer
    campaign_field = "inventory"
    view_permission = "loans.view_inventory"
    change_permission = "loans.add_inventory"
    form_class = modelform_factory(InventoryAnswer, fields=["condition"])

    def get_audience(self, campaign: Inventory) -> dict[str, QuerySet]:
        return {"person": Loan.objects.values_list("borrower", flat=True)}

    def describe_answer(self, request: InventoryAnswer) -> str:
        return request.condition
