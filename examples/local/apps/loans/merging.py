"""When two records of a person are merged, the loans go to the one that stays."""

from association.merging.registry import MergeRelation, register_relations

register_relations(
    "people.Person",
    MergeRelation("loans.Loan", "borrower", singular="prêt", plural="prêts"),
    MergeRelation("loans.InventoryAnswer", "person", singular="inventaire", plural="inventaires"),
)
