"""Merge declarations for the tables of lower-level apps, which cannot import this one."""

from association.merging import registry
from association.merging.registry import MergeRelation
from association.merging.steps import MergeSides, MoveStep

#: The columns that hold record ids but are not changed by a merge, each with the reason.
IGNORED_COLUMNS = {
    ("core.AuditEntry", "object_id"): "never rewritten: the surviving record's history shows both",
    ("backoffice.DeletedRecord", "object_id"): "what is in the bin is gone: nothing of it merges",
    ("backoffice.ListActionLine", "object_id"): "a report says whom it acted on, and is kept seven days",
    ("imports.ImportRow", "object_id"): "what a file said stays; undoing it sees the record is gone",
    ("search.SearchEntry", "record_id"): "written again by the search when the record changes or goes",
    ("traffic.Downloads", "object_id"): "counts files of the site, and no record that merges",
    ("imports.ImportEffect", "object_id"): "what a file wrote stays; undoing it sees the record is gone",
    ("wordpress.ImportedItem", "object_id"): "a page, a file, a category or a redirect: none is merged",
    ("wordpress.ImportedItem", "post_id"): "a number in WordPress",
    ("wordpress.ImportedItem", "revision_id"): "a revision of a page",
    ("links.Revocation", "target_id"): "a token names the record it was issued for, even after a merge",
    ("links.Revocation", "recipient_id"): "it is compared with the former keys of a person too",
    ("merging.PossibleDuplicate", "first_id"): "services.possible_duplicates makes them follow",
    ("merging.PossibleDuplicate", "second_id"): "services.possible_duplicates makes them follow",
    ("merging.Merge", "survivor_id"): "a merge says what it was about, even after another one",
    ("merging.Merge", "absorbed_id"): "a merge says what it was about, even after another one",
}


def plan_documents_merge(sides: MergeSides) -> list[MoveStep]:
    """Move the issued documents under keys of their own, since those of the survivor do not replace them."""
    name = str(sides.absorbed)[:200]
    return [
        MoveStep([row], {"key": f"{row.key}:{sides.absorbed.pk}", "subject": row.subject or name})
        for row in sides.absorbed_rows
    ]


registry.register_relations_to_any_record(
    MergeRelation(
        "outbox.Message",
        "recipient_id",
        content_type_field="recipient_type",
        # A message waiting to leave leaves: that is no reason not to undo.
        watched=("recipient_type", "recipient_id"),
        singular="e-mail envoyé",
        plural="e-mails envoyés",
    ),
    MergeRelation(
        "documents.IssuedDocument",
        "object_id",
        plan_documents_merge,
        content_type_field="content_type",
        singular="document émis",
        plural="documents émis",
    ),
)
for (model, field), why in IGNORED_COLUMNS.items():
    registry.register_ignored_column(model, field, why)
