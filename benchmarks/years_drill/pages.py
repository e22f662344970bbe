"""A page as a browser shows it: its text, its links and its forms."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import Any
from urllib.parse import urljoin

import lxml.html
from django.conf import settings
from django.db.models import Model
from django.forms import BoundField, HiddenInput
from django.urls import reverse
from lxml.html import HtmlElement

from benchmarks.years_drill.probe import Observation

#: What marks the fields of the row that a formset's « Ajouter » button copies.
ROW_PLACEHOLDER = "__prefix__"
ERROR_CLASSES = ("error-message", "field__error", "bo-notice--error", "alert--error", "bo-roll-error")


class Refused(Exception):
    """The site did not offer, or did not accept, what was asked. This is no fault in itself.

    Attributes:
        lacking: The models of which the form needed a record, and offered none.
    """

    def __init__(self, reason: str, lacking: Sequence[type[Model]] = ()) -> None:
        super().__init__(reason)
        self.lacking = lacking


@dataclass(frozen=True)
class Upload:
    """A file to attach to a form."""

    name: str
    content: bytes = field(repr=False)


def url(name: str, *arguments: Any, **query: Any) -> str:
    """Return the path of a URL name. A record stands for its ID."""
    return reverse(
        name,
        args=[getattr(argument, "pk", argument) for argument in arguments],
        query={key: getattr(value, "pk", value) for key, value in query.items()},
    )


def get_text(element: HtmlElement) -> str:
    """Return the text of an element, with plain single spaces."""
    return " ".join(" ".join(element.xpath(".//text()[not(parent::script or parent::style)]")).split())


def contains(text: str, part: str) -> bool:
    """Return whether a text contains another, whatever their case and their kind of spaces."""
    return " ".join(part.casefold().split()) in " ".join(text.casefold().split())


@dataclass
class Control:
    """The inputs of a form that share a name.

    Attributes:
        type: The type of the input, or "select" or "textarea".
        values: What the browser would send if nobody touched it.
        options: The labels of a select, or of radio buttons or checkboxes, by value.
        bound: The Django field behind it, if there is one.
        is_added: Whether it belongs to a row that was just added to a formset.
    """

    name: str
    type: str
    element: HtmlElement
    bound: BoundField | None
    values: list[str] = field(default_factory=list)
    options: dict[str, str] = field(default_factory=dict)
    is_added: bool = False

    @property
    def is_multiple(self) -> bool:
        return self.type == "checkbox" or "multiple" in self.element.attrib

    @property
    def is_required(self) -> bool:
        return self.bound.field.required if self.bound is not None else "required" in self.element.attrib

    @property
    def is_visible(self) -> bool:
        """Whether a person fills it. A chooser or a text editor writes to a hidden input."""
        if self.type != "hidden":
            return True
        widget = self.bound.field.widget if self.bound is not None else None
        return widget is not None and not isinstance(widget, HiddenInput)

    @property
    def is_empty(self) -> bool:
        return not any(value.strip() not in ("", "null") for value in self.values)

    def add(self, element: HtmlElement) -> None:
        """Read the value or the option of one more element."""
        if element.tag == "select":
            options = element.xpath(".//option[not(@disabled)]")
            self.options = {option.get("value", get_text(option)): get_text(option) for option in options}
            selected = [option.get("value", "") for option in options if "selected" in option.attrib]
            self.values = selected or ([] if self.is_multiple else list(self.options)[:1])
        elif element.tag == "textarea":
            self.values.append((element.text or "").removeprefix("\n"))
        elif element.get("type") in ("checkbox", "radio"):
            self.type = element.get("type")
            value = element.get("value", "on")
            labels = element.xpath("ancestor::label | ../label")
            self.options[value] = get_text(labels[0]) if labels else ""
            if "checked" in element.attrib:
                self.values.append(value)
        elif self.type != "file":
            self.values.append(element.get("value", ""))


@dataclass(frozen=True)
class Button:
    """A submit button. It posts to `action`, and adds `data` to the form."""

    label: str
    action: str
    data: dict[str, str]


class Form:
    """A form of a page, whose method is POST."""

    def __init__(self, page: Page, element: HtmlElement) -> None:
        self.page = page
        self.element = element
        self.action = urljoin(page.url, element.get("action", "")).partition("#")[0]

    def _find(self, condition: str) -> list[HtmlElement]:
        path = f".//*[{condition}][not(@disabled)][not(@form)]"
        if name := self.element.get("id"):
            path += f" | //*[@form='{name}'][{condition}][not(@disabled)]"
        return self.element.xpath(path)

    @cached_property
    def _all_controls(self) -> dict[str, Control]:
        controls: dict[str, Control] = {}
        for element in self._find("@name and (self::input or self::select or self::textarea)"):
            name = element.get("name")
            kind = element.get("type", "text" if element.tag == "input" else None)
            if kind not in ("submit", "button"):
                control = Control(name, kind or element.tag, element, self.page.bound_fields.get(name))
                controls.setdefault(name, control).add(element)
        return controls

    @cached_property
    def controls(self) -> dict[str, Control]:
        """The controls that the browser would send, by name."""
        return {name: control for name, control in self._all_controls.items() if ROW_PLACEHOLDER not in name}

    @property
    def formsets(self) -> list[str]:
        """The prefixes of the formsets to which a row can be added."""
        names = (name for name in self._all_controls if ROW_PLACEHOLDER in name)
        prefixes = dict.fromkeys(name.partition(f"-{ROW_PLACEHOLDER}")[0] for name in names)
        return [prefix for prefix in prefixes if f"{prefix}-TOTAL_FORMS" in self.controls]

    def add_row(self, prefix: str) -> None:
        """Add a blank row to a formset, as its « Ajouter » button does."""
        total = self.controls[f"{prefix}-TOTAL_FORMS"]
        index = total.values[0]
        for name, blank in self._all_controls.items():
            if name.startswith(f"{prefix}-{ROW_PLACEHOLDER}-"):
                name = name.replace(ROW_PLACEHOLDER, index, 1)
                self.controls[name] = Control(**vars(blank) | {"name": name, "is_added": True})
        total.values = [str(int(index) + 1)]
        if order := self.controls.get(f"{prefix}-{index}-ORDER"):
            order.values = total.values

    @cached_property
    def buttons(self) -> list[Button]:
        elements = self._find("(self::button and not(@type)) or @type='submit'")
        return [
            Button(
                get_text(element) or element.get("value", ""),
                urljoin(self.page.url, element.get("formaction", self.action)).partition("#")[0],
                {element.get("name"): element.get("value", "")} if element.get("name") else {},
            )
            for element in elements
            if element.get("formmethod", "post").lower() == "post"
        ]

    def find_button(self, label: str) -> Button | None:
        """Return the button that has this label, or else the first one whose label contains it."""
        matches = [button for button in self.buttons if contains(button.label, label)]
        return next((button for button in matches if button.label == label), matches[0] if matches else None)


class Page:
    """The answer to a request, once its redirects are followed.

    Attributes:
        url: The final path and query string.
        messages: The messages that the site added on the way.
        errors: Why the form that led here was refused. It is empty if it was accepted.
        field_errors: The errors of that form, by field name.
        has_acted: Whether that form changed something, unlike one that leads to a preview.
    """

    def __init__(self, url: str, response: Any, observation: Observation) -> None:
        self.url = url
        self.response = response
        self.observation = observation
        self.status: int = response.status_code
        self.content: bytes = response.getvalue()
        self.messages: list[str] = []
        self.errors: list[str] = []
        self.field_errors: dict[str, str] = {}
        self.has_acted = False

    @property
    def is_html(self) -> bool:
        return "html" in self.response.get("Content-Type", "") and bool(self.content.strip())

    @cached_property
    def tree(self) -> HtmlElement:
        return lxml.html.document_fromstring(self.content.decode() if self.is_html else "<p></p>")

    @cached_property
    def main(self) -> HtmlElement:
        return next(self.tree.iter("main"), self.tree)

    @cached_property
    def text(self) -> str:
        return get_text(self.main)

    @cached_property
    def links(self) -> list[tuple[str, str]]:
        """The (label, URL) pairs of the links of the main content. Those to our site are paths."""
        return [
            (get_text(link), urljoin(self.url, link.get("href")).removeprefix(settings.SITE_URL))
            for link in self.main.xpath(".//a[@href][not(starts-with(@href, '#'))]")
        ]

    def link(self, label: str) -> str:
        """Return the URL of the first link whose label contains this text, or raise `Refused`."""
        for text, url in self.links:
            if contains(text, label):
                return url
        raise Refused(f"{self.url} has no link « {label} »")

    def has_link(self, label: str) -> bool:
        return any(text == label for text, _ in self.links)

    @cached_property
    def shown_errors(self) -> list[str]:
        condition = " or ".join(f"contains(@class, '{name}')" for name in ERROR_CLASSES)
        return [text for element in self.main.xpath(f".//*[{condition}]") if (text := get_text(element))]

    @cached_property
    def bound_fields(self) -> dict[str, BoundField]:
        """The fields of the Django forms that the request built, by HTML name."""
        return {form.add_prefix(name): form[name] for form in self.observation.forms for name in form.fields}

    @cached_property
    def forms(self) -> list[Form]:
        elements = self.main.xpath(".//form[@method='post' or @method='POST']")
        return [Form(self, element) for element in elements]

    def form(self, button: str = "", field: str = "") -> Form:
        """Return the form that has this button and this field, or raise `Refused`.

        If several do, one that posts to the page itself comes first.
        """
        matches = [
            form
            for form in self.forms
            if (not button or form.find_button(button)) and (not field or field in form.controls)
        ]
        if not matches:
            wanted = f" with « {button or field} »" if button or field else ""
            raise Refused(f"{self.url} ({self.status}) has no form{wanted}. {' '.join(self.messages)}")
        path = self.url.partition("?")[0]
        return next((form for form in matches if form.action.partition("?")[0] == path), matches[0])
