"""The definitions of custom fields and tags, and the base class of the records that have them."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import date
from decimal import Decimal
from typing import Any

from django.apps import apps
from django.core.exceptions import ValidationError
from django.db import models
from django.db.models.fields.json import KeyTextTransform
from django.db.models.functions import Cast

from association.custom_fields.rules import NO, YES
from cms.core.cleaners import fold_text
from cms.documents.cell_text import format_cell

TAGS_LABEL = "Étiquettes"
MAX_LABEL_LENGTH = 60
MAX_TEXT_LENGTH = 500
#: Numbers stay below this limit and have this many decimal places at most.
MAX_NUMBER = 10**12 - 1
DECIMAL_PLACES = 4


def fold_label(label: str) -> str:
    """Return what identifies the name of a field or a tag: case, accents, hyphens and spaces do not count."""
    return "".join(fold_text(label).replace("-", " ").split())


class CustomField(models.Model):
    """A field that the network added. A tag is a field whose only value is "oui"."""

    class Target(models.TextChoices):
        ORGANISATION = "organisations.organisation", "Organisations"
        PERSON = "people.person", "Personnes"
        CONTACT = "audiences.contact", "Contacts des newsletters"

    class Kind(models.TextChoices):
        TEXT = "text", "Texte"
        NUMBER = "number", "Nombre"
        DATE = "date", "Date"
        YES_NO = "yes_no", "Oui ou non"
        CHOICE = "choice", "Liste de choix"
        TAG = "tag", "Étiquette"

    label = models.CharField("nom", max_length=MAX_LABEL_LENGTH)
    target = models.CharField("fiches", max_length=30, choices=Target, default=Target.ORGANISATION)
    kind = models.CharField("type", max_length=6, choices=Kind, default=Kind.TEXT)
    #: The [code, label] pairs of a list of choices (see rules.update_choices).
    choices = models.JSONField("choix", default=list, blank=True)

    class Meta:
        verbose_name = "champ personnalisé"
        verbose_name_plural = "champs personnalisés et étiquettes"
        ordering = ["pk"]
        default_permissions = ("add", "change", "view")
        constraints = [
            models.UniqueConstraint(
                fields=["target", "label"],
                name="custom_field_label_once",
                violation_error_message="Ce nom est déjà utilisé.",
            )
        ]

    def __str__(self) -> str:
        return self.label

    def clean(self) -> None:
        others = CustomField.objects.filter(target=self.target).exclude(pk=self.pk)
        if fold_label(self.label) in map(fold_label, [TAGS_LABEL, *map(str, others)]):
            raise ValidationError({"label": "Ce nom est déjà utilisé."})
        if self.is_tag and {";", "|"} & set(self.label):
            raise ValidationError({"label": "Retirez « ; » et « | » : ils séparent les étiquettes."})
        if self.target == self.Target.CONTACT and not self.is_tag:
            raise ValidationError({"kind": "Les contacts des newsletters n’ont que des étiquettes."})
        if self.target == self.Target.CONTACT and "," in self.label:
            raise ValidationError({"label": "Retirez la virgule : elle sépare les étiquettes."})

    @property
    def key(self) -> str:
        """The key of its value in `custom_values`, and its name in forms and questions."""
        return f"custom_{self.pk}"

    @property
    def is_tag(self) -> bool:
        return self.kind == self.Kind.TAG

    @property
    def options(self) -> list[tuple[str, str]]:
        """The (stored value, label) pairs of a choice or a yes/no field. Other kinds have none."""
        if self.kind == self.Kind.YES_NO:
            return [(YES, "Oui"), (NO, "Non")]
        return [(code, label) for code, label in self.choices]

    def get_records(self) -> models.QuerySet[Any]:
        """Return the records that have a value for this field."""
        return apps.get_model(self.target)._base_manager.filter(custom_values__has_key=self.key)

    def get_expression(self, path: str = "") -> Cast:
        """Return its stored text in SQL. `path` is the lookup prefix of the record, as "organisation__"."""
        return Cast(KeyTextTransform(self.key, f"{path}custom_values"), models.TextField())

    def get_used_values(self) -> list[str]:
        """Return the distinct stored values, sorted."""
        records = self.get_records().annotate(value=self.get_expression())
        return list(records.order_by("value").values_list("value", flat=True).distinct())

    def to_python(self, stored: str | None) -> str | Decimal | date:
        """Convert a stored value to a number, a date or a text to show. No value gives ""."""
        if not stored:
            return ""
        if self.kind == self.Kind.NUMBER:
            return Decimal(stored)
        if self.kind == self.Kind.DATE:
            return date.fromisoformat(stored)
        return dict(self.options).get(stored, stored)

    def format(self, stored: str | None) -> str:
        """Format a stored value as French text."""
        return format_cell(self.to_python(stored))


class CustomFieldSet:
    """The custom fields and the tags of one model, loaded in one query."""

    def __init__(self, model: type[models.Model]) -> None:
        self.all = list(CustomField.objects.filter(target=model._meta.label_lower))
        self.fields = [field for field in self.all if not field.is_tag]
        self.tags = sorted((tag for tag in self.all if tag.is_tag), key=lambda tag: fold_text(tag.label))

    @property
    def tag_choices(self) -> list[tuple[str, str]]:
        return [(tag.key, tag.label) for tag in self.tags]

    def get_tag_changes(self, keys: Iterable[str]) -> dict[str, str]:
        """Return the changes that give a record these tags and no others."""
        return {tag.key: YES if tag.key in keys else "" for tag in self.tags}

    def get_tag_labels(self, values: Mapping[str, str]) -> list[str]:
        return [tag.label for tag in self.tags if tag.key in values]

    def format_tags(self, values: Mapping[str, str]) -> str:
        return " ; ".join(self.get_tag_labels(values))

    def describe(self, values: Mapping[str, str]) -> dict[str, str]:
        """Return {label: French text} for the values that are not empty, the tags first."""
        texts = {TAGS_LABEL: self.format_tags(values)}
        texts |= {field.label: field.format(values.get(field.key)) for field in self.fields}
        return {label: text for label, text in texts.items() if text}

    def compare(self, old: Mapping[str, str], new: Mapping[str, str]) -> dict[str, list[str]]:
        """Return {label: [old text, new text]} for the values that differ."""
        before = self.describe(old)
        after = self.describe(new)
        pairs = {label: [before.get(label, ""), after.get(label, "")] for label in before | after}
        return {label: pair for label, pair in pairs.items() if pair[0] != pair[1]}


class CustomValuesModel(models.Model):
    """The base class of the records that have custom fields and tags."""

    #: {CustomField.key: text}, written with rules.update_values().
    custom_values = models.JSONField("champs personnalisés", default=dict, blank=True)

    class Meta:
        abstract = True

    def describe_custom_values(self) -> dict[str, str]:
        """Return {label: French text} for its tags and custom fields."""
        return CustomFieldSet(type(self)).describe(self.custom_values) if self.custom_values else {}

    def get_custom_labels(self) -> list[str]:
        """Return the names under which the audit log has its custom fields."""
        return [field.label for field in CustomFieldSet(type(self)).fields]

    def format_custom_values(self) -> str:
        return "\n".join(f"{label} : {text}" for label, text in self.describe_custom_values().items())

    def get_logged_changes(self, changes: Mapping[str, Any]) -> dict[str, Any]:
        """Replace a change of `custom_values` with one change per field, for the audit log."""
        logged = dict(changes)
        if pair := logged.pop("custom_values", None):
            logged |= CustomFieldSet(type(self)).compare(*pair)
        return logged
