"""What stops if billing is switched off."""

from django.db.models import QuerySet

from association.finance.models import Invoice
from cms.backoffice import module_effects


@module_effects.register("Cotisations et factures impayées, qui ne seront plus ni suivies ni relancées")
def get_unpaid_invoices() -> QuerySet[Invoice]:
    return Invoice.objects.unpaid()
