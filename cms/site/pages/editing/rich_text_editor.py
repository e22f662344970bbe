"""Wagtail's rich text widget, with limits on the submitted data before it is converted to HTML.

Without them, a few bytes could describe a list nested millions of levels deep, or repeat a long link on every
character.
"""

import json
import re

from django.core.exceptions import BadRequest
from django.forms import Media
from django.utils.html import escape
from wagtail.admin.rich_text import DraftailRichTextArea
from wagtail.admin.staticfiles import versioned_static
from wagtail.rich_text import features as feature_registry

from cms.core.symbol_fonts import PRIVATE_USE_SIGN_PATTERN, translate_private_use

#: The maximum nesting depth of a list. The editor itself produces four levels.
MAX_LIST_DEPTH = 6
#: The maximum paragraphs per text, style and link ranges per paragraph, and characters of data per link.
MAX_PARAGRAPHS = 5_000
MAX_RANGES_PER_PARAGRAPH = 500
MAX_LINK_LENGTH = 5_000
#: The exceptions raised when the JSON does not have the expected structure.
MALFORMED_CONTENT_ERRORS = (AttributeError, LookupError, RecursionError, TypeError, ValueError)


class RichTextEditor(DraftailRichTextArea):
    def __init__(self, *args, features=None, **kwargs):
        """Add superscript and subscript to the features of every field: without them, 10⁹ reads 109."""
        features = feature_registry.get_default_features() if features is None else features
        super().__init__(*args, features=[*features, "superscript", "subscript"], **kwargs)
        self.options["placeholder"] = "Écrivez ici"  # Wagtail's suggests typing a slash.

    @property
    def media(self) -> Media:
        """Add the script that turns off Draftail's slash commands and Markdown shortcuts, after Draftail."""
        scripts = [versioned_static("wagtailadmin/js/draftail.js"), "cms/site/pages/typed-text.js"]
        return super().media + Media(js=scripts)

    def value_from_datadict(self, data, files, name):
        """Return the submitted text as HTML. Raise BadRequest for data that the editor would never send."""
        if data.get(name) is None:
            return None
        try:
            html = self.converter.to_database_format(
                json.dumps(enforce_content_limits(json.loads(data[name]) or {}))
            )
        except MALFORMED_CONTENT_ERRORS:
            raise BadRequest("A rich text that cannot be read.") from None
        return PRIVATE_USE_SIGN_PATTERN.sub(lambda sign: escape(translate_private_use(sign[0])), html)


def enforce_content_limits(content: dict) -> dict:
    """Cap the list depth of a Draftail content state at MAX_LIST_DEPTH, in place, and return it.

    Raises:
        ValueError: Another limit is exceeded, or the id of a page, document or image is not a number.
    """
    paragraphs = content.get("blocks", [])
    links = content.get("entityMap", {}).values()
    if len(paragraphs) > MAX_PARAGRAPHS or any(len(str(link)) > MAX_LINK_LENGTH for link in links):
        raise ValueError("too many paragraphs, or too long a link")
    if not all(re.fullmatch("[0-9]{1,9}", str(link.get("data", {}).get("id") or 0)) for link in links):
        raise ValueError("a page, a file or an image has a number")  # If stored, it would break every render.
    for paragraph in paragraphs:
        paragraph["depth"] = max(0, min(paragraph.get("depth", 0), MAX_LIST_DEPTH))
        if (
            len(paragraph.get("inlineStyleRanges", ())) + len(paragraph.get("entityRanges", ()))
            > MAX_RANGES_PER_PARAGRAPH
        ):
            raise ValueError("too many passages")
    return content
