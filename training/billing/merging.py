"""Merge rules that reassign billing documents to the surviving person or organisation.

The text of the documents stays as it was issued.
"""

from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels

RELATION_LABELS = RelationLabels(
    singular="devis ou convention de formation", plural="devis et conventions de formation"
)
registry.register_relations(
    "people.Person", MergeRelation("billing.BillingDocument", "person", **RELATION_LABELS)
)
registry.register_relations(
    "organisations.Organisation",
    MergeRelation("billing.BillingDocument", "organisation", **RELATION_LABELS),
    MergeRelation("billing.InvoicedSeat", "employer", singular="place facturée", plural="places facturées"),
)
