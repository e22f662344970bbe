"""How ProgrammeInterest rows are updated when two people are merged."""

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import drop_duplicates

# Signed content is not updated: it keeps the names that people had on the day of signing.
registry.register_relations(
    "people.Person",
    MergeRelation(
        "charter.ProgrammeInterest",
        "person",
        drop_duplicates(
            lambda row: row.charter_id,
            lambda row: f"« {row.charter} » : une seule ligne est conservée.",
        ),
        singular="liens déclarés pour une formation",
        plural="liens déclarés pour des formations",
        related=("charter__course",),
    ),
)
