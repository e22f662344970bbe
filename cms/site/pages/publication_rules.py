"""The rules that a page meets before it goes online, whichever way it is published.

A page type adds its own in `clean()` or `get_publication_blockers()`. If a rule is broken:

- the editor shows the error beside its field, or saves the draft with a message;
- a workflow approval, a bulk action, `publish(user=…)`, a published copy or an alias is refused;
- the scheduler cancels the schedule, and e-mails its author;
- a page that comes from the trash, from WordPress or as a section's first page stays a draft.

`publish()` without a user, or with `skip_permission_checks`, is not checked. It serves the crisis page, and a
newsletter after its preflight.
"""

from __future__ import annotations

from collections.abc import Iterator
from copy import copy
from datetime import date, datetime
from threading import RLock
from typing import NoReturn

from allauth.core import context
from django.contrib import messages
from django.core.exceptions import NON_FIELD_ERRORS, ValidationError
from django.db.models import CharField, Model, TextField
from django.urls import reverse
from django.utils import timezone
from modelcluster.models import get_all_child_relations
from wagtail.actions.publish_page_revision import PublishPagePermissionError
from wagtail.fields import StreamField
from wagtail.models import Comment, Page

from cms.core.dated import today
from cms.site.pages.editing.placeholders import get_placeholder_errors
from cms.site.pages.indexing.search_text import get_field_texts

#: To validate a draft, Wagtail makes the blocks optional for a moment, and all threads share these blocks.
VALIDATION_LOCK = RLock()
FUTURE_DATE_MESSAGE = (
    "La date de l’actualité ne retarde pas sa publication. Pour publier plus tard, ouvrez « Statut », en "
    "haut à droite, puis « Programmer ». Pour publier maintenant, effacez-la."
)


def get_publication_errors(page: Page) -> list[str]:
    """Return the French reasons why a page, or a revision read as a page, cannot be online."""
    if page.alias_of and not page.alias_of.live:
        return ["La page d’origine de cet alias n’est pas publiée."]
    blockers = page.get_publication_blockers()  # type: ignore[attr-defined]  # BasePage imports this module.
    errors = [*blockers, *_get_field_errors(page), *_get_block_errors(page)]
    if page.expire_at and page.expire_at < timezone.now():
        errors.append("La date d’expiration est passée : modifiez-la ou effacez-la, dans « Statut ».")
    return list(dict.fromkeys(errors))


def find_placeholder_errors(page: Page) -> list[str]:
    """Return French messages about the placeholders in all that was typed in a page."""
    texts = []
    for record in (page, *(child for child, _ in _iter_children(page))):
        fields = [field for field in record._meta.concrete_fields if field.editable]
        names = [field.name for field in fields if isinstance(field, CharField | TextField | StreamField)]
        texts += get_field_texts(record, names)
    return get_placeholder_errors("\n".join(texts))


def is_mistaken_embargo(*, day: date | None, go_live_at: datetime | None, is_live: bool) -> bool:
    """Return whether a news item that is dated in the future would go online now."""
    return day is not None and day > today() and not (go_live_at or is_live)


def refuse_publication(page: Page, errors: list[str]) -> NoReturn:
    """Stop a publication. In the back office, the page's editor opens with the reasons.

    Raises:
        PublishPagePermissionError: Always.
    """
    message = " ".join([f"« {page.title} » n’a pas été publiée.", *errors])
    if request := context.request:
        messages.error(request, message)
        request.is_refusal_explained = True
        request.refusal_url = reverse("wagtailadmin_pages:edit", args=[page.pk])
    raise PublishPagePermissionError(message)


def _iter_children(page: Page) -> Iterator[tuple[Model, str]]:
    """Yield each row that is edited with a page, such as a form's field, and the name of its key to it."""
    for relation in get_all_child_relations(type(page)):
        if relation.related_model is not Comment:
            for child in getattr(page, relation.get_accessor_name()).all():
                yield child, relation.field.name


def _get_field_errors(page: Page) -> list[str]:
    """Run the validation that Wagtail skips for a draft."""
    live_page = copy(page)
    live_page.live = True
    errors = []
    for record, skipped in ((live_page, "owner"), *_iter_children(page)):
        try:
            record.full_clean(exclude=[skipped])
        except ValidationError as error:
            for name, texts in error.message_dict.items():
                errors += [_label_error(record, name, text) for text in texts]
    return errors


def _label_error(record: Model, name: str, text: str) -> str:
    if name == NON_FIELD_ERRORS:
        return text
    label = getattr(record._meta.get_field(name), "verbose_name", name)
    return f"Champ « {label} » : {text}"


def _get_block_errors(page: Page) -> list[str]:
    errors = []
    for field in page._meta.concrete_fields:
        if not isinstance(field, StreamField):
            continue
        try:
            with VALIDATION_LOCK:
                field.stream_block.clean(getattr(page, field.name))
        except ValidationError as error:
            blocks = getattr(page, field.name)
            labels = [blocks[index].block.label for index in getattr(error, "block_errors", ())]
            errors += [f"Le bloc « {label} » est à compléter." for label in labels or [field.verbose_name]]
    return errors
