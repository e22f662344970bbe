"""Merge rules that give invoices and payments to the surviving record. What they print does not change."""

from association.merging import registry
from association.merging.registry import MergeRelation

for model, field in (("people.Person", "person"), ("organisations.Organisation", "organisation")):
    registry.register_relations(
        model,
        MergeRelation("finance.Invoice", field, singular="facture", plural="factures"),
        MergeRelation("finance.Payment", field, singular="paiement", plural="paiements"),
    )
