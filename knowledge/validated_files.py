"""Protection of the images and documents used in validated texts, so that readers see what was validated.

The files of a guideline are locked from its review until another version replaces it. Those of a drug sheet
can only be changed by a user who may publish it. The document of a founding text that members sign is locked.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from allauth.core import context
from django.contrib import messages
from django.contrib.contenttypes.models import ContentType
from django.core.exceptions import PermissionDenied
from django.db.models import Model, Q
from django.db.models.signals import pre_delete
from wagtail.documents import get_document_model
from wagtail.images import get_image_model
from wagtail.log_actions import get_active_log_context
from wagtail.models import Page, ReferenceIndex, Revision, TaskState

from association.membership.models import FoundingText
from cms.patches.wagtail_internals import extract_references
from cms.site.pages.images.image_uploads import ImageForm
from knowledge.guidelines.rules import State
from knowledge.models import DrugSheetPage, GuidelinePage, GuidelineVersion

if TYPE_CHECKING:
    from association.people.models import User


def get_file_lock_reason(file: Model, user: User) -> str:
    """Return the French reason why a user may not replace or delete a file; empty if they may."""
    is_document = isinstance(file, get_document_model())
    if is_document and (text := FoundingText.objects.signed().filter(document=file).first()):
        return (
            f"Ce document est signé par des adhérents (« {text} ») et ne peut pas être modifié. Pour une "
            "nouvelle version, ajoutez un autre document."
        )
    if is_document and (version := GuidelineVersion.objects.filter(pdf=file.pk).first()):
        return (
            f"Ce PDF est la version {version.number} de « {version.page} » et ne peut pas être modifié. Pour "
            "une nouvelle version, cliquez sur « Publier une version validée hors du site » sur "
            "la fiche du référentiel."
        )
    page_ids = [
        int(key) for key in ReferenceIndex.get_references_to(file).values_list("object_id", flat=True)
    ]
    published = GuidelinePage.objects.live().filter(pk__in=page_ids, lifecycle__current_version__isnull=False)
    guideline = published.first() or _find_guideline_under_review(file, page_ids)
    sheets = DrugSheetPage.objects.live().filter(pk__in=page_ids, validated_on__isnull=False)
    locking_page = guideline or next(
        (
            sheet
            for sheet in [*sheets, *_find_pending_drug_sheets(file)]
            if not sheet.permissions_for_user(user).can_publish()
        ),
        None,
    )
    if locking_page is None:
        return ""
    return (
        f"Ce fichier est utilisé dans « {locking_page} », déjà relu ou validé, et ne peut pas être "
        "modifié. Ajoutez un autre fichier pour la prochaine version."
    )


def _find_guideline_under_review(file: Model, page_ids: list[int]) -> GuidelinePage | None:
    """Return a guideline that is under review or validated and uses the file, if any.

    Args:
        page_ids: The pages that use the file according to the reference index, which does not cover the draft
            of a published page.
    """
    guidelines = GuidelinePage.objects.filter(lifecycle__state__in=[*State.review_states(), State.VALIDATED])
    drafts = (page for page in guidelines if _uses_file(page.get_latest_revision_as_object(), file))
    return guidelines.filter(pk__in=page_ids).first() or next(drafts, None)


def _find_pending_drug_sheets(file: Model) -> list[DrugSheetPage]:
    """Return the drug sheets with a submitted or scheduled revision that uses the file."""
    content_type = ContentType.objects.get_for_model(DrugSheetPage)
    submitted = Q(task_states__status=TaskState.STATUS_IN_PROGRESS)
    waiting = Revision.objects.filter(
        submitted | Q(approved_go_live_at__isnull=False), content_type=content_type
    )
    return [sheet for sheet in map(Revision.as_object, waiting) if _uses_file(sheet, file)]


def _uses_file(page: Page, file: Model) -> bool:
    references = extract_references(page)
    wanted = (ContentType.objects.get_for_model(file).pk, str(file.pk))
    return any(reference[:2] == wanted for reference in references)


class ValidatedFileFormMixin:
    """An image or document form mixin that forbids replacing a file used in a validated text."""

    def __init__(self, *args, user=None, **kwargs):
        super().__init__(*args, user=user, **kwargs)
        self.staff = user

    def clean(self):
        data = super().clean()
        if (
            self.instance.pk
            and "file" in self.changed_data
            and (reason := get_file_lock_reason(self.instance, self.staff))
        ):
            self.add_error("file", reason)
        return data


class ValidatedImageForm(ValidatedFileFormMixin, ImageForm):
    """The image form that the WAGTAILIMAGES_IMAGE_FORM_BASE setting points to."""


def refuse_deletion(instance: Model, **kwargs) -> None:
    """Raise PermissionDenied when a staff user deletes a file used in a validated text.

    Wagtail does not display the reason, so it is added as a message, which the confirmation page shows.
    """
    user = get_active_log_context().user
    if user and (reason := get_file_lock_reason(instance, user)):
        if request := context.request:
            messages.error(request, reason)
            request.is_refusal_explained = True
        raise PermissionDenied(reason)


def connect_signals() -> None:
    ReferenceIndex.register_model(GuidelineVersion)  # Its PDF then counts as used.
    for model in (get_image_model(), get_document_model()):
        pre_delete.connect(refuse_deletion, sender=model)
