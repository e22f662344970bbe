"""The actions that put a tag on the rows of a list, or take it off."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from functools import cached_property
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import Model, QuerySet

from association.custom_fields import services
from association.custom_fields.models import MAX_LABEL_LENGTH, CustomField, CustomFieldSet
from cms.backoffice.list_actions.registry import NO_EMAIL, ListAction, Target, Undo, register
from cms.core.errors import BusinessRuleError, get_refusal
from cms.core.french import format_count

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

LISTS = ("person", "organisation")


class TagForm(forms.Form):
    """The choice of one tag, so that the opposite action on the same records undoes exactly this one."""

    tag = forms.ChoiceField()
    new_label = forms.CharField(
        label="Ou une nouvelle étiquette", max_length=MAX_LABEL_LENGTH, required=False
    )

    def __init__(self, *, model: Any, can_create: bool, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self.model = model
        self.tags = {tag.key: tag for tag in CustomFieldSet(model).tags}
        choices = [("", "---------"), *((key, tag.label) for key, tag in self.tags.items())]
        help_text = "" if self.tags else "Aucune étiquette n’existe encore."
        self.fields["tag"] = forms.ChoiceField(
            label="Étiquette", choices=choices, required=not can_create, help_text=help_text
        )
        if not can_create:
            del self.fields["new_label"]

    def clean(self) -> dict[str, CustomField] | None:
        """Return the tag as "tag". A new one is not saved yet."""
        if self.errors:
            return None
        key = self.cleaned_data["tag"]
        label = self.cleaned_data.get("new_label", "")
        if bool(key) == bool(label):
            raise forms.ValidationError("Choisissez une étiquette, ou bien saisissez le nom d’une nouvelle.")
        if key:
            return {"tag": self.tags[key]}
        try:
            return {
                "tag": services.find_or_build_field(model=self.model, label=label, kind=CustomField.Kind.TAG)
            }
        except BusinessRuleError as error:
            raise forms.ValidationError({"new_label": str(error)}) from None


class TagAction(ListAction):
    icon = "tag"
    #: Whether the records have the tag afterwards.
    adds = True

    @classmethod
    def is_allowed(cls, user: User, model: type[Model]) -> bool:
        return user.has_perm(f"{model._meta.app_label}.change_{model._meta.model_name}")

    @cached_property
    def tag(self) -> CustomField:
        return self.data["tag"]

    def get_form(self, **kwargs: Any) -> forms.Form:
        can_create = self.adds and self.user.has_perm("custom_fields.add_customfield")
        return TagForm(model=self.model, can_create=can_create, **kwargs)

    def check(self, record: Any) -> None:
        """Raise BusinessRuleError if the record cannot be tagged, or if the action would not change it."""
        services.check_not_erased(record)
        has_tag = self.tag.pk is not None and self.tag.key in record.custom_values
        if has_tag == self.adds:
            raise BusinessRuleError("A déjà cette étiquette." if has_tag else "N’a pas cette étiquette.")

    def get_targets(self, rows: QuerySet) -> Iterator[Target]:
        return (Target(record, get_refusal(self.check, record)) for record in rows)

    def describe_emails(self, targets: Sequence[Target]) -> str:
        return NO_EMAIL

    def load(self, key: int) -> Any:
        record = self.model._default_manager.get(pk=key)
        self.check(record)
        return record


@register(*LISTS)
class AddTag(TagAction):
    slug = "etiqueter"
    label = "Ajouter une étiquette"
    button_label = "Ajouter l’étiquette"
    order = 40

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        verb = "ajoutée" if self.tag.pk else "créée, puis ajoutée"
        return [
            f"L’étiquette « {self.tag.label} » est {verb} à {format_count(len(targets), 'fiche')}.",
            "Les autres étiquettes sont conservées.",
        ]

    def perform(self, key: int) -> None:
        if self.tag.pk:
            services.change_tags(record=self.load(key), added=[self.tag.key], user=self.user)
        else:
            services.change_tags(record=self.load(key), new_label=self.tag.label, user=self.user)

    def get_undo(self) -> Undo | None:
        return Undo(RemoveTag.slug, {"tag": self.tag.key}) if self.tag.pk else None


@register(*LISTS)
class RemoveTag(TagAction):
    slug = "retirer-une-etiquette"
    label = "Retirer une étiquette"
    button_label = "Retirer l’étiquette"
    order = 41
    adds = False

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        return [
            f"L’étiquette « {self.tag.label} » est retirée de {format_count(len(targets), 'fiche')}.",
            "Les autres étiquettes sont conservées.",
        ]

    def perform(self, key: int) -> None:
        services.change_tags(record=self.load(key), removed=[self.tag.key], user=self.user)

    def get_undo(self) -> Undo:
        return Undo(AddTag.slug, {"tag": self.tag.key})
