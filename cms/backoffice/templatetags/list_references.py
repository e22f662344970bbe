"""Template tag that lists what references a page or a file, before it is deleted or unpublished."""

from collections.abc import Iterable, Sequence

from django import template
from django.contrib.contenttypes.models import ContentType
from django.db.models import Model
from wagtail.admin.admin_url_finder import AdminURLFinder

from cms.backoffice.trash.services import TRASH_RETENTION
from cms.backoffice.trash.snapshot import get_referrers, with_descendants

register = template.Library()
#: The number of referencing objects listed by name. The rest are only counted.
MAX_LISTED_REFERRERS = 10
#: The context variables in which Wagtail's confirmation views put the record. Bulk actions wrap it in a dict.
RECORD_CONTEXT_NAMES = ("page", "image", "document", "object")


@register.inclusion_tag("cms/backoffice/list_references.html", takes_context=True)
def list_references(context):
    """List the objects that reference the view's record or, for a page, any of its descendants.

    A record whose removal has other effects describes them in `removal_warnings`.
    """
    record = next((context[name] for name in RECORD_CONTEXT_NAMES if name in context), None)
    record = record["item"] if isinstance(record, dict) else record
    referrers = _load_records(get_referrers(with_descendants(record))) if record else []
    finder = AdminURLFinder(context["request"].user)
    is_deletion = context["request"].resolver_match.url_name == "delete"
    return {
        "count": len(referrers),
        "referrers": [
            (str(referrer), finder.get_edit_url(referrer)) for referrer in referrers[:MAX_LISTED_REFERRERS]
        ],
        "unlisted_count": max(len(referrers) - MAX_LISTED_REFERRERS, 0),
        "warnings": getattr(record, "removal_warnings", ()),
        "retention_days": TRASH_RETENTION.days if is_deletion else None,
    }


def _load_records(pairs: Iterable[Sequence]) -> list[Model]:
    """Load records from (content type id, primary key) pairs, skipping those that no longer exist."""
    keys: dict[type[Model] | None, list[int | str]] = {}
    for content_type_id, key in pairs:
        keys.setdefault(ContentType.objects.get_for_id(content_type_id).model_class(), []).append(key)
    return [record for model in keys if model for record in model._base_manager.filter(pk__in=keys[model])]
