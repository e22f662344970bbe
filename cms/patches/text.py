"""Patches that keep the meaning of text: what people type in forms, and rich text turned into plain text."""

from collections.abc import Callable

from django import forms
from django.db import models
from django.forms.fields import BaseTemporalField
from wagtail.admin import compare
from wagtail.admin.rich_text.converters.markdown_db import MarkdownConverter
from wagtail.blocks import field_block

from cms.core.cleaners import normalize_text
from cms.core.date_input import normalize_date_input, normalize_datetime_input, normalize_time_input
from cms.core.rich_text import flatten_scripts, html_to_text
from cms.patches import patch

BOOLEAN_LABELS = {"True": "Oui", "False": "Non"}
TEMPORAL_PARSERS = {
    forms.DateField: normalize_date_input,
    forms.TimeField: normalize_time_input,
    forms.DateTimeField: normalize_datetime_input,
}


@patch(forms.CharField, "to_python")
def normalize_char_field(original, field, value):
    """Normalise what is typed or pasted in every text field, except passwords (`strip=False`).

    Otherwise an invisible character makes a suppressed e-mail address look new, and "µg" pasted in the Symbol
    font loses its "µ". A subclass would miss the forms of Wagtail and allauth, and those built from models.
    """
    return original(field, normalize_text(value) if field.strip and isinstance(value, str) else value)


@patch(BaseTemporalField, "to_python")
def accept_french_dates(original, field, value):
    """Accept "14 janvier 2027" and "16 h 30" in every date and time field.

    Django's input formats cannot read French month names. A subclass would miss Wagtail's forms and filters.
    """
    for field_class, to_figures in TEMPORAL_PARSERS.items():
        if isinstance(field, field_class):
            return original(field, to_figures(value))
    return original(field, value)


@patch(field_block, "get_text_for_indexing")
def extract_text(original, html):
    """Keep superscripts and subscripts in the text of blocks, which the excerpts of the site search show.

    Wagtail strips the tags, which turns 10⁹ into 109 and changes a dose. It has no setting for this.
    """
    return html_to_text(html)


@patch(compare, "text_from_html")
def extract_compared_text(original: Callable[[str], str], html: str) -> str:
    """Keep superscripts in comparisons of revisions too, and write the checkbox of a block in French.

    Wagtail renders a `BooleanBlock` as "True" or "False". A subclass would miss that of its `ImageBlock`.
    """
    return BOOLEAN_LABELS.get(html) or html_to_text(html)


class BooleanFieldComparison(compare.FieldComparison):
    def htmldiff(self) -> str:
        before = BOOLEAN_LABELS[str(bool(self.val_a))]
        after = BOOLEAN_LABELS[str(bool(self.val_b))]
        return compare.diff_text(before, after).to_html()


compare.register_comparison_class(models.BooleanField, comparison_class=BooleanFieldComparison)


@patch(MarkdownConverter, "from_database_format")
def keep_scripts_in_markdown(original, converter, html, **options):
    """Keep superscripts and subscripts in the Markdown formats of the API, which would turn 10⁹ into 109.

    Wagtail's API names this converter directly.
    """
    return original(converter, flatten_scripts(html), **options)
