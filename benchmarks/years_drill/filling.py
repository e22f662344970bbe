"""The filling of any form with plausible values, and their correction when the site refuses them."""

import json
import re
from collections.abc import Callable, Iterator, Mapping
from datetime import date, datetime, time
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db.models import Model
from django.utils import timezone
from wagtail import blocks
from wagtail.admin.rich_text import DraftailRichTextArea

from benchmarks.years_drill.pages import Control, Form, Upload, contains
from benchmarks.years_drill.values import Values

#: The texts that suit a field, by a pattern of its name and label. The first that the field accepts is typed.
TEXTS: list[tuple[str, Callable[[Values], object]]] = [
    ("e-?mail|courriel|adresses", Values.email),
    ("first_name|prénom", Values.first_name),
    ("last_name", Values.last_name),
    ("siret", Values.siret),
    ("siren", Values.siren),
    ("finess", Values.finess),
    ("rpps", Values.rpps),
    ("phone", Values.phone),
    ("url|website|link", Values.url),
    ("post(al_)?code", lambda values: "21000"),
    ("city|town", lambda values: "Dijon"),
    ("iban", lambda values: "FR7630006000011234567890189"),
    ("bic", lambda values: "AGRIFRPP"),
    ("password", lambda values: f"un long secret, {values.last_name()}"),
    ("slug|code|key", Values.code),
    ("year|année|exercice", lambda values: timezone.localdate().year - values.random.choice([0, 0, 1])),
    ("amount|price|montant|tarif", lambda values: values.random.choice(["10", "45.50", "120", "800"])),
]
FALLBACKS: list[Callable[[Values], object]] = [
    Values.title,
    Values.code,
    lambda values: values.random.randint(1, 12),
    lambda values: values.random.randint(20, 100),
    lambda values: timezone.localdate().year,
    Values.email,
    Values.url,
    Values.phone,
    lambda values: values.day(0, 0),
    lambda values: "09:30",
]
#: The days from today, first and last, between which a date is drawn.
TODAY = (0, 0)
RECENT = (-10, -1)
PAST = (-400, -30)
SOON = (1, 20)
LATER = (21, 45)
DISTANT = (60, 500)
ENDING = re.compile(r"(^|[_-])(ends?|until|last|to|due|deadline|expires?|closes?|review|next)($|_)")
HAPPENED = re.compile(r"(ed|paid|sent|held|done)_(on|at)$|since|birth")
#: Fields that only a robot fills.
TRAP = "ancestor::*[@aria-hidden='true'] | self::*[@tabindex='-1']"


def encode(value: Any, control: Control | None = None) -> list[str | Upload]:
    """Return what a browser sends for a value.

    None and False send nothing, and True ticks a box. A record stands for its primary key. An option may be
    given by its label, and a rich text as plain text.
    """
    if isinstance(value, list | tuple):
        return [item for part in value for item in encode(part, control)]
    if value is None or (value is False and not (control and "False" in control.options)):
        return []
    if isinstance(value, Upload):
        return [value]
    if value is True and not (control and "True" in control.options):
        return [next(iter(control.options), "on") if control else "on"]
    text = _format(value)
    if control and control.options and text not in control.options and not isinstance(value, Model):
        labels = sorted(control.options.items(), key=lambda option: option[1] != text)
        return [next((key for key, label in labels if text and contains(label, text)), text)]
    if control and control.bound is not None and isinstance(control.bound.field.widget, DraftailRichTextArea):
        return [text if text.startswith("{") else write_rich_text(text)]
    return [text]


def _format(value: object) -> str:
    if isinstance(value, datetime):
        return f"{timezone.localtime(value) if timezone.is_aware(value) else value:%Y-%m-%d %H:%M}"
    if isinstance(value, time):
        return f"{value:%H:%M}"
    return str(value.pk if isinstance(value, Model) else value)


def write_rich_text(text: str) -> str:
    """Return a paragraph as the text editor posts it."""
    block = {"key": "a", "type": "unstyled", "depth": 0, "inlineStyleRanges": [], "entityRanges": []}
    return json.dumps({"blocks": [block | {"text": text}], "entityMap": {}}, ensure_ascii=False)


def encode_block(block: blocks.Block, value: Any, prefix: str) -> dict[str, Any]:
    """Return what the block editor posts for a value. It draws its inputs by script, so the HTML has none."""
    if isinstance(block, blocks.BaseStructBlock):
        parts = [
            encode_block(part, value[name], f"{prefix}-{name}") for name, part in block.child_blocks.items()
        ]
        return {name: item for part in parts for name, item in part.items()}
    if isinstance(block, blocks.BaseStreamBlock | blocks.ListBlock):
        children = list(value.bound_blocks if isinstance(block, blocks.ListBlock) else value or ())
        data: dict[str, Any] = {f"{prefix}-count": [str(len(children))]}
        for index, child in enumerate(children):
            row = {"deleted": "", "order": index, "type": child.block.name, "id": child.id or ""}
            data |= {f"{prefix}-{index}-{name}": [str(item)] for name, item in row.items()}
            data |= encode_block(child.block, child.value, f"{prefix}-{index}-value")
        return data
    if not isinstance(block, blocks.FieldBlock):
        return {}
    if isinstance(block.field.widget, DraftailRichTextArea):
        return {prefix: [block.field.widget.format_value(block.value_for_form(value))]}
    return {prefix: encode(block.value_for_form(value))}


class Filler:
    """The values that one person types in one form, over their attempts to send it.

    Args:
        overrides: The values that the caller chose, which are never corrected.
        optional: The chance that an optional field is filled. A filled one is changed four times less often.
    """

    def __init__(self, values: Values, overrides: Mapping[str, Any], optional: float) -> None:
        self.values = values
        self.random = values.random
        self.overrides = overrides
        self.optional = optional
        self.invented: dict[str, Any] = {}
        #: The first values of the fields that were filled without need.
        self.extras: dict[str, list[str]] = {}
        self.errors: dict[str, str] = {}
        self.attempt = 0
        #: The models of the required fields that have nothing to choose from.
        self.lacking: list[type[Model]] = []

    def get_typed(self) -> dict[str, Any]:
        """Return the values that differ from those that the form came with, as a step shows them."""
        typed = {name: encode(value) for name, value in {**self.invented, **self.overrides}.items()}
        return {name: items[0] if len(items) == 1 else items for name, items in typed.items()}

    def get_data(self, form: Form) -> dict[str, Any]:
        """Return all that the browser posts."""
        data: dict[str, Any] = {name: control.values for name, control in form.controls.items()}
        for name, bound in form.page.bound_fields.items():
            if isinstance(bound.field, blocks.BlockField):
                data |= encode_block(bound.field.block, self._get_blocks(bound), name)
        for name, value in {**self.invented, **self.overrides}.items():
            data[name] = encode(value, form.controls.get(name))
        return data

    def _get_blocks(self, bound: forms.BoundField) -> Any:
        """Return the blocks of a field, or one paragraph if it has none."""
        stream = bound.field.block
        texts = [
            name for name, child in stream.child_blocks.items() if isinstance(child, blocks.RichTextBlock)
        ]
        if bound.value() or not texts:
            return bound.value()
        return stream.to_python([{"type": texts[0], "value": f"<p>{self.values.sentence()}</p>"}])

    def fill(self, form: Form) -> None:
        """Fill the required fields, and some of the others."""
        for prefix in form.formsets:
            if self.optional and self.random.random() < 0.5:
                form.add_row(prefix)
        for control in self._get_free_controls(form):
            chance = self.optional if control.is_empty else self.optional / 4
            if self._is_missing(control):
                self._invent(control)
            elif self.random.random() < chance:
                self.extras[control.name] = control.values
                self._invent(control)

    def correct(self, form: Form) -> bool:
        """Change what the site may have refused in the form that it shows again. Return False if nothing."""
        self.attempt += 1
        self.errors = form.page.field_errors
        before = dict(self.invented)
        controls = self._get_free_controls(form)
        blamed = [control for control in controls if self._get_error(control)]
        if self.attempt == 2 and self.extras:  # Optional fields often go together: leave them all alone.
            for control in controls:
                if not control.is_required and control.name in self.invented:
                    self.invented[control.name] = self.extras.get(control.name, "")
            blamed = [control for control in blamed if control.is_required]
        elif not blamed:
            blamed = [control for control in controls if self._may_be_at_fault(control)]
            if not blamed and self.optional:  # The form may only want something to change.
                blamed = self.random.sample(controls, min(1, len(controls)))
        for control in blamed:
            if control.is_required or control.is_empty or len(controls) == 1 or self.random.random() < 0.4:
                self._invent(control)
            else:
                self.invented[control.name] = None if control.options else ""
        return self.invented != before

    def _get_error(self, control: Control) -> str:
        """Return the error of a field. An input named "date_0" is a part of the field "date"."""
        return self.errors.get(control.name) or self.errors.get(re.sub(r"_\d$", "", control.name), "")

    def _may_be_at_fault(self, control: Control) -> bool:
        """Guess whether a field is behind an error that names none."""
        if control.name in self.invented:
            return control.is_required or self.random.random() < 0.5
        if self.optional:
            return self.random.random() < 0.5
        is_confirmation = "confirm" in control.name or control.name == "anyway"
        return control.type == "checkbox" and control.is_empty and is_confirmation

    def _get_free_controls(self, form: Form) -> list[Control]:
        return [
            control
            for name, control in form.controls.items()
            if name not in self.overrides
            and control.is_visible
            and "readonly" not in control.element.attrib
            and not name.endswith(("-DELETE", "-ORDER", "-clear"))
            and (control.type in ("hidden", "select") or not control.element.xpath(TRAP))
        ]

    def _is_missing(self, control: Control) -> bool:
        """Return whether a field must be filled. A spare row of a formset may stay blank."""
        if control.bound is not None and control.bound.form.empty_permitted and not control.is_added:
            return False
        has_file = control.type == "file" and control.bound is not None and control.bound.initial
        return control.is_required and control.is_empty and not has_file

    def _invent(self, control: Control) -> None:
        for value in self._propose(control):
            if _is_accepted(control, value):
                self.invented[control.name] = value
                return
        field = control.bound.field if control.bound is not None else None
        if isinstance(field, forms.ModelChoiceField) and field.required:
            self.lacking.append(field.queryset.model)

    def _propose(self, control: Control) -> Iterator[object]:
        """Yield values for a field, the most plausible first."""
        field = control.bound.field if control.bound is not None else None
        if control.options:
            yield from self._propose_options(control, [value for value in control.options if value])
        elif isinstance(field, forms.ModelChoiceField):
            keys = field.queryset.order_by("-pk").values_list(field.to_field_name or "pk", flat=True)
            yield from self._propose_options(control, [str(key) for key in keys[:40]])
        elif control.type == "file":
            yield from self._propose_files(control)
        elif isinstance(field, forms.DateTimeField) or control.type == "datetime-local":
            yield datetime.combine(self._draw_day(control.name), self._draw_time(control.name))
        elif isinstance(field, forms.DateField) or control.type == "date":
            yield from (self._draw_day(control.name), self.values.day(*TODAY), self.values.day(*SOON))
        elif isinstance(field, forms.TimeField) or control.type == "time":
            yield self._draw_time(control.name)
        else:
            yield from self._propose_texts(control)

    def _propose_options(self, control: Control, options: list[str]) -> Iterator[object]:
        if control.type == "checkbox" and len(options) == 1 and control.values and not control.is_required:
            yield None
        elif options and control.is_multiple:
            yield self.random.sample(options, self.random.randint(1, min(3, len(options))))
        elif options:
            yield self.random.choice(options)

    def _propose_files(self, control: Control) -> Iterator[Upload]:
        values = self.values
        accepted = f"{control.element.get('accept')} {self._get_error(control)}".lower()
        makers = {
            "pdf": values.pdf,
            "docx": values.word_file,
            "csv": values.spreadsheet,
            "xml": values.wordpress_export,
            "png": values.image,
        }
        for kind in sorted(makers, key=lambda kind: kind not in accepted):
            yield makers[kind]()

    def _propose_texts(self, control: Control) -> Iterator[object]:
        bound = control.bound
        label = bound.label if bound is not None else ""
        description = f"{control.name} {control.type} {label} {self._get_error(control)}".lower()
        if bound is not None and "confirm" in control.name:  # It names the word to type.
            yield from re.findall(r"\b[A-Z]{5,}\b", f"{bound.label} {bound.help_text}")
        yield from re.findall(r"exemple «\s(.+?)\s»", self._get_error(control))
        yield from (make(self.values) for pattern, make in TEXTS if re.search(pattern, description))
        is_decimal = bound is not None and isinstance(bound.field, forms.DecimalField)
        if is_decimal or control.type == "number" or control.element.get("inputmode") == "numeric":
            yield self.random.randint(1, 12)
            yield control.element.get("min", "1")
        elif control.type in ("textarea", "hidden"):
            yield self.values.sentence()
        yield from (make(self.values) for make in FALLBACKS)

    def _draw_day(self, name: str) -> date:
        errors = " ".join(self.errors.values())
        if "dans le futur" in errors:
            periods = [TODAY]
        elif re.search("future|passée", errors):
            periods = [SOON, LATER]
        elif ENDING.search(name):
            periods = [TODAY, SOON, LATER, DISTANT] if self.attempt else [LATER, DISTANT]
        elif self.attempt:
            periods = [TODAY, TODAY, RECENT, PAST, SOON, SOON, LATER]
        else:
            periods = [TODAY, TODAY, RECENT] if HAPPENED.search(name) else [TODAY, TODAY, SOON]
        return self.values.day(*self.random.choice(periods))

    def _draw_time(self, name: str) -> time:
        return time(self.random.choice([17, 18] if ENDING.search(name) else [10, 14]))


def _is_accepted(control: Control, value: object) -> bool:
    """Return whether a field takes a value, leaving aside the rules that its form and the services add."""
    bound = control.bound
    if bound is None or control.options or isinstance(bound.field, forms.ModelChoiceField):
        return True
    if isinstance(bound.field.widget, DraftailRichTextArea):
        return True
    typed = SimpleUploadedFile(value.name, value.content) if isinstance(value, Upload) else _format(value)
    try:
        cleaned = bound.field.clean([typed] if control.is_multiple else typed)
        if isinstance(bound.form, forms.ModelForm) and isinstance(cleaned, str | int):
            for model_field in bound.form._meta.model._meta.fields:
                if model_field.name == bound.name:
                    model_field.run_validators(cleaned)
    except ValidationError:
        return False
    return True
