"""The stored and the submitted value of a form field, in a shape in which they can be compared."""

import re
from abc import ABC, abstractmethod
from collections.abc import Callable, Iterable, Iterator
from datetime import date
from hashlib import sha256
from html import unescape
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.choices import flatten_choices
from django.utils.formats import localize
from wagtail.admin.rich_text import DraftailRichTextArea
from wagtail.blocks import BlockWidget

from cms.core.rich_text import html_to_text

#: The editor gives new keys to paragraphs that have not changed.
BLOCK_KEY_PATTERN = re.compile(r' data-block-key="[^"]*"')


class Values(ABC):
    """The stored and the submitted value of one thing that a form edits."""

    name = ""
    label = ""

    @property
    @abstractmethod
    def stored(self) -> Any:
        """What the form would submit if it were opened now and left untouched."""

    @property
    @abstractmethod
    def submitted(self) -> Any:
        """What the form submitted."""

    @property
    def combined(self) -> Any:
        """The two values one after the other, or None if they cannot both be kept."""
        return None

    @abstractmethod
    def get_texts(self, value: Any) -> list[str]:
        """Return the parts of a value that are not blank, without what a browser changes by itself."""

    @abstractmethod
    def describe(self, value: Any) -> str:
        """Return a value as people read it: the label of a choice, a French date."""

    @abstractmethod
    def submit(self, value: Any) -> None:
        """Make the form read this value in place of the submitted one."""

    def get_digest(self, value: Any) -> str:
        """Return a short hash of a value, or "" if it is blank."""
        texts = self.get_texts(value)
        return sha256(repr(texts).encode()).hexdigest()[:12] if texts else ""


class RowsValues(Values):
    """A list of rows that have no lasting ID, and so are merged as one value: a form's `merged_rows`.

    Args:
        describe_rows: Returns a French line for each row of a list. Equal lines mean equal rows.
        on_replace: Receives the rows that replace the submitted ones.
    """

    def __init__(
        self,
        label: str,
        *,
        stored: list,
        submitted: list,
        describe_rows: Callable[[list], list[str]],
        on_replace: Callable[[list], None] | None = None,
    ) -> None:
        self.label = label
        self.stored_rows = stored
        self.submitted_rows = submitted
        self.describe_rows = describe_rows
        self.on_replace = on_replace

    @property
    def stored(self) -> list:
        return self.stored_rows

    @property
    def submitted(self) -> list:
        return self.submitted_rows

    @property
    def combined(self) -> list | None:
        stored_lines = self.describe_rows(self.stored)
        described = zip(self.submitted, self.describe_rows(self.submitted), strict=True)
        added = [row for row, line in described if line not in stored_lines]
        return [*self.stored, *added] if self.stored and added else None

    def get_texts(self, value: list) -> list[str]:
        return self.describe_rows(value)

    def describe(self, value: list) -> str:
        return "\n".join(self.describe_rows(value))

    def submit(self, value: list) -> None:
        self.submitted_rows = value
        if self.on_replace:
            self.on_replace(value)


class FieldValues(Values):
    """The two values of a field. This class suits any input that submits texts."""

    def __init__(self, bound_field: forms.BoundField) -> None:
        self.bound_field = bound_field
        self.name = bound_field.name
        self.label = str(bound_field.label)
        self.field: Any = bound_field.field
        self.widget: Any = bound_field.field.widget

    @property
    def stored(self) -> Any:
        return self.widget.format_value(self.field.prepare_value(self.bound_field.initial))

    @property
    def submitted(self) -> Any:
        return self.bound_field.data

    @property
    def combined(self) -> str | None:
        texts = self.get_texts(self.stored) + self.get_texts(self.submitted)
        is_long_text = isinstance(self.widget, forms.Textarea)
        return "\n\n".join(texts) if is_long_text and len(texts) == 2 else None

    def get_texts(self, value: Any) -> list[str]:
        parts = value if isinstance(value, list | tuple) else [value]
        texts = [str(part).replace("\r\n", "\n").strip() for part in parts if part is not None]
        return sorted(filter(None, texts))

    def describe(self, value: Any) -> str:
        return ", ".join(self._describe_text(text) for text in self.get_texts(value))

    def _describe_text(self, text: str) -> str:
        try:
            if isinstance(self.field, forms.ModelChoiceField):
                record = forms.ModelChoiceField.to_python(self.field, text)
                return str(self.field.label_from_instance(record))
            if isinstance(self.field, forms.DateField):
                day: date | None = self.field.to_python(text)
                return str(localize(day))
        except ValidationError:
            return text
        choices: Iterable[tuple[Any, Any]] = flatten_choices(getattr(self.widget, "choices", ()))
        return next((str(label) for key, label in choices if str(key) == text), text)

    def submit(self, value: Any) -> None:
        self._replace_data(self.get_texts(value))

    def _replace_data(self, texts: list[str]) -> None:
        form: Any = self.bound_field.form
        form.data = form.data.copy()
        if texts:
            form.data.setlist(self.bound_field.html_name, texts)
        else:
            form.data.pop(self.bound_field.html_name, None)


class CheckboxValues(FieldValues):
    @property
    def stored(self) -> bool:
        return self.widget.check_test(self.bound_field.initial)

    def get_texts(self, value: bool) -> list[str]:
        return ["on"] if value else []

    def describe(self, value: bool) -> str:
        return "Oui" if value else "Non"


class NullBooleanValues(FieldValues):
    @property
    def submitted(self) -> str:
        return self.widget.format_value(self.bound_field.data)


class RichTextValues(FieldValues):
    @property
    def stored(self) -> str:
        return self.bound_field.initial

    def get_texts(self, value: str | None) -> list[str]:
        html = unescape(BLOCK_KEY_PATTERN.sub("", value or ""))
        return super().get_texts(html.replace("<p></p>", ""))

    def describe(self, value: str | None) -> str:
        return html_to_text(value or "")

    def submit(self, value: str | None) -> None:
        self._replace_data([self.widget.format_value(value)])


class StreamValues(FieldValues):
    @property
    def stored(self) -> Any:
        return self.field.block.normalize(self.bound_field.initial or [])

    def get_texts(self, value: Any) -> list[str]:
        return list(_flatten_blocks(self.field.block.get_prep_value(value)))

    @property
    def combined(self) -> Any:
        stored_texts = [list(_flatten_blocks(child.get_prep_value())) for child in self.stored]
        added = [
            child
            for child in self.submitted
            if list(_flatten_blocks(child.get_prep_value())) not in stored_texts
        ]
        if not (stored_texts and added):
            return None
        return self.field.block.normalize(
            [(child.block_type, child.value) for child in (*self.stored, *added)]
        )

    def describe(self, value: Any) -> str:
        lines = []
        for child in value:
            content = ", ".join(map(str, filter(None, child.block.get_searchable_content(child.value))))
            lines.append(f"{child.block.label} : {content}" if content else str(child.block.label))
        return "\n".join(lines)

    def submit(self, value: Any) -> None:
        # Only Wagtail's script can write the inputs of blocks. Each form has its own copy of the widget.
        self.widget.value_from_datadict = lambda data, files, name: value


def _flatten_blocks(content: Any, path: str = "") -> Iterator[str]:
    """Yield "path=value" for each value of serialised blocks, except their IDs and what is blank."""
    if isinstance(content, dict):
        for name in sorted(content.keys() - {"id"}):
            yield from _flatten_blocks(content[name], f"{path}.{name}")
    elif isinstance(content, list):
        for position, child in enumerate(content):
            yield from _flatten_blocks(child, f"{path}.{position}")
    elif content is not None and content is not False and content != "":
        text = BLOCK_KEY_PATTERN.sub("", str(content)).replace("\r\n", "\n")
        yield f"{path}={text}"


VALUES_BY_WIDGET = {
    forms.CheckboxInput: CheckboxValues,
    forms.NullBooleanSelect: NullBooleanValues,
    DraftailRichTextArea: RichTextValues,
    BlockWidget: StreamValues,
}


def get_field_values(bound_field: forms.BoundField) -> FieldValues | None:
    """Return the values of a field, or None for a password, a file or a field that nobody can change.

    A hidden field often proves what somebody read before approving it, so it is never brought up to date.
    """
    field = bound_field.field
    if field.disabled or bound_field.is_hidden:
        return None
    if isinstance(field.widget, forms.PasswordInput | forms.FileInput | forms.MultiWidget):
        return None
    for widget_class, values_class in VALUES_BY_WIDGET.items():
        if isinstance(field.widget, widget_class):
            return values_class(bound_field)
    return FieldValues(bound_field)
