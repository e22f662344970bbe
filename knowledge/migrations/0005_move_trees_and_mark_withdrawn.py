"""Move the decision trees to the end of each guideline's text, and mark the withdrawn guidelines' titles."""

import json
import uuid

from django.db import migrations
from django.db.models import JSONField, TextField, Value
from django.db.models.functions import Cast, Concat, Left, Substr

SUFFIX = " (texte retiré)"


def append_trees(page_id, body, trees):
    """Return the body followed by the trees, under the heading that the page gave them."""
    title = "Arbres décisionnels" if len(trees) > 1 else "Arbre décisionnel"
    # The same id in every revision keeps the heading out of their comparison.
    heading_id = str(uuid.uuid5(uuid.NAMESPACE_URL, f"trees/{page_id}"))
    heading = {"type": "paragraph", "value": f"<h2>{title}</h2>", "id": heading_id}
    return [*body, heading, *(tree | {"value": {"outline": "", **tree["value"]}} for tree in trees)]


def move_trees(apps, schema_editor):
    pages = apps.get_model("knowledge", "GuidelinePage").objects.all()
    of_guidelines = {"content_type__app_label": "knowledge", "content_type__model": "guidelinepage"}
    # These fields have no blocks in a migration, so they are read and written as plain JSON.
    for pk, body, trees in pages.values_list("pk", Cast("body", JSONField()), Cast("trees", JSONField())):
        if trees:
            pages.filter(pk=pk).update(body=Value(append_trees(pk, body or [], trees), JSONField()))
    revisions = apps.get_model("wagtailcore", "Revision").objects.filter(**of_guidelines)
    for rows in (revisions, apps.get_model("knowledge", "GuidelineVersion").objects.all()):
        for pk in list(rows.values_list("pk", flat=True)):
            content = rows.get(pk=pk).content
            if trees := json.loads(content.pop("trees", None) or "[]"):
                body = json.loads(content.get("body") or "[]")
                content["body"] = json.dumps(append_trees(content["pk"], body, trees))
                rows.filter(pk=pk).update(content=content)
    references = apps.get_model("wagtailcore", "ReferenceIndex").objects.filter(**of_guidelines)
    references.filter(model_path__startswith="trees.").update(
        model_path=Concat(Value("body"), Substr("model_path", 6), output_field=TextField()),
        content_path=Concat(Value("body"), Substr("content_path", 6), output_field=TextField()),
    )
    comments = apps.get_model("wagtailcore", "Comment").objects.filter(page__in=pages.values("pk"))
    comments.filter(contentpath__startswith="trees").update(
        contentpath=Concat(Value("body"), Substr("contentpath", 6), output_field=TextField())
    )


def mark_withdrawn(apps, schema_editor):
    withdrawn = apps.get_model("knowledge", "GuidelineLifecycle").objects.exclude(withdrawn_on=None)
    apps.get_model("wagtailcore", "Page").objects.filter(pk__in=withdrawn.values("page")).update(
        title=Concat(Left("title", 255 - len(SUFFIX)), Value(SUFFIX)),
        seo_title="",
        has_unpublished_changes=True,
    )


class Migration(migrations.Migration):
    dependencies = [("knowledge", "0004_long_links")]

    operations = [migrations.RunPython(move_trees), migrations.RunPython(mark_withdrawn)]
