"""Updates to guidelines when two person records are merged."""

import json

from wagtail.models import Revision

from association.merging import registry
from association.merging.registry import MergeRelation, RelationLabels
from association.merging.steps import ChangeStep, ConflictNotice, DropStep, MoveStep
from knowledge.guidelines.models.versions import GuidelineVersion
from knowledge.models import GuidelinePage, GuidelineReview

AUTHOR_LABELS = RelationLabels(singular="référentiel écrit", plural="référentiels écrits")
REVIEW_LABELS = RelationLabels(singular="relecture d’un référentiel", plural="relectures de référentiels")


def merge_authors(sides):
    """Replace the merged person as an author, also in drafts and published versions, without duplicates."""
    page_ids = {row.page_id for row in sides.survivor_rows}
    duplicates = [row for row in sides.absorbed_rows if row.page_id in page_ids]
    moved = [row for row in sides.absorbed_rows if row.page_id not in page_ids]
    collisions = [
        ConflictNotice(
            f"« {row.page.title} » : les deux fiches en sont auteurs, une seule mention est conservée."
        )
        for row in duplicates
    ]
    drops = [DropStep(row) for row in duplicates]
    moves = [MoveStep(moved)] if moved else []
    return [*drops, *moves, *collisions, *_update_json_contents(sides)]


def _update_json_contents(sides):
    """Yield the steps that replace the author's id in the JSON of page revisions and published versions."""
    survivor_id = sides.survivor.pk
    absorbed_id = sides.absorbed.pk
    pages = [str(key) for key in GuidelinePage.objects.values_list("pk", flat=True)]
    drafts = Revision.objects.page_revisions().filter(object_id__in=pages)
    for rows in (drafts, GuidelineVersion.objects.all()):
        for row in rows.iterator():
            if any(author["person"] == absorbed_id for author in row.content.get("authors", ())):
                yield ChangeStep(row, {"content": replace_author(row.content, absorbed_id, survivor_id)})


def replace_author(content: dict, absorbed_id: int, survivor_id: int) -> dict:
    """Return a copy of the content with the absorbed author replaced. Of two duplicates, the first stays."""
    content = json.loads(json.dumps(content))
    seen_ids = set()
    authors = []
    for author in content["authors"]:
        if author["person"] == absorbed_id:
            author["person"] = survivor_id
        if author["person"] not in seen_ids:
            seen_ids.add(author["person"])
            authors.append(author)
    content["authors"] = authors
    return content


def _get_progress(review: GuidelineReview) -> tuple[bool, bool]:
    return review.answered_at is not None, review.withdrawn_on is None


def merge_reviews(sides):
    """Keep one of two requests for the same review: the answered one, or else the open one."""
    survivor_reviews = {(row.page_id, row.version, row.stage): row for row in sides.survivor_rows}
    steps = []
    moved = []
    for row in sides.absorbed_rows:
        same = survivor_reviews.get((row.page_id, row.version, row.stage))
        if same is None:
            moved.append(row)
            continue
        steps.append(ConflictNotice(f"« {row.page.title} » : relecture demandée aux deux fiches."))
        if _get_progress(row) > _get_progress(same):
            steps.append(DropStep(same, into=row))
            moved.append(row)
        else:
            steps.append(DropStep(row, into=same))
    return [*steps, MoveStep(moved)] if moved else steps


registry.register_relations(
    "people.Person",
    MergeRelation("knowledge.GuidelineAuthor", "person", merge_authors, related=("page",), **AUTHOR_LABELS),
    MergeRelation("knowledge.GuidelineReview", "person", merge_reviews, related=("page",), **REVIEW_LABELS),
)
registry.register_ignored_column(
    "knowledge.guidelinereviewtask", "content_type", "the kind of a workflow's task"
)
for model in ("pages.FileUse", "pages.PublicLink"):
    registry.register_ignored_column(model, "record_id", "No person or organisation is a source of files.")
