"""The back-office form of a drug sheet, and its checks before publication."""

from collections.abc import Mapping
from copy import copy
from typing import Any

from django.forms.utils import ErrorList
from django.utils import timezone
from wagtail.admin.panels import FieldPanel
from wagtail.blocks import StreamValue
from wagtail.blocks.stream_block import StreamBlockValidationError

from cms.site.pages.editing.forms import PageForm
from knowledge.drugs import rules
from knowledge.drugs.publication import COMPARED_FIELDS, get_change_errors

#: The fields that get_publication_errors() reads.
PUBLICATION_CHECK_FIELDS = ("drug", "pdf", "sections", "contacts", "validator", "validated_on", "review_due")


def get_publication_errors(values: Mapping[str, object]) -> dict[str, str]:
    """Return what prevents publishing a sheet with these field values, as {field name: French message}."""
    sections = values.get("sections") or ()
    return rules.check_publishable(
        drug=bool(values.get("drug")),
        text=bool(values.get("pdf")) or any(_has_text(block) for block in sections),
        phones=[block.value["phone"] or "" for block in values.get("contacts") or ()],
        validator=values.get("validator") or "",
        validated_on=values.get("validated_on"),
        review_due=values.get("review_due"),
        on=timezone.localdate(),
    )


def _has_text(block: StreamValue.StreamChild) -> bool:
    return any(str(text).strip() for text in block.block.get_searchable_content(block.value))


class RequiredToPublishPanel(FieldPanel):
    """The panel of a field that a draft may leave empty, with the asterisk of a required field."""

    class BoundPanel(FieldPanel.BoundPanel):
        def is_required(self) -> bool:
            return True


class DrugSheetForm(PageForm):
    """The page form of a drug sheet.

    If a sheet is live or scheduled for the same drug and audience, it rejects even a draft.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        if not self.instance.first_published_at:
            self.fields.pop("change_sentence", None)
            self.fields.pop("is_minor_correction", None)
        # The box comes with the refusal that explains it, so nobody ticks it beforehand.
        may_confirm = self.is_bound or self.instance.keeps_former_values
        if not (self.instance.first_published_at and may_confirm):
            self.fields.pop("keeps_former_values", None)

    def clean(self):
        cleaned = super().clean()
        drug = cleaned.get("drug")
        variant = cleaned.get("variant")
        if drug and variant:
            duplicates = (
                type(self.instance).objects.live_or_scheduled(drug, variant).exclude(pk=self.instance.pk)
            )
            if duplicates.exists():
                self.add_error(
                    "variant",
                    f"Une fiche de « {drug} » est déjà publiée pour ce public : modifiez-la.",
                )
        if not self.is_deferred_validation:
            self._add_change_errors(cleaned)
            self._add_publication_errors(cleaned)
        return cleaned

    def _add_change_errors(self, cleaned: dict[str, Any]) -> None:
        """Compare the sheet as it was typed with the one that readers know, unless a field is invalid."""
        if not all(name in cleaned for name in COMPARED_FIELDS):
            return
        sheet = copy(self.instance)
        for name in COMPARED_FIELDS:
            setattr(sheet, name, cleaned[name])
        for name, message in get_change_errors(sheet).items():
            self.add_error(name, message)

    def _add_publication_errors(self, cleaned):
        """Add each publication error to its field. Called when the sheet is published or submitted."""
        for name, message in get_publication_errors(cleaned).items():
            if name in self.errors:  # The field already has an error.
                continue
            in_blocks = isinstance(cleaned.get(name), StreamValue)
            self.add_error(
                name,
                StreamBlockValidationError(non_block_errors=ErrorList([message])) if in_blocks else message,
            )
