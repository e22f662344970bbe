"""HTML without the whitespace that a browser ignores, so that no test depends on how a template is wrapped.

Otherwise `assert "Paiement reçu" not in response.text` would pass as soon as a line broke between the words.
"""

import re
from collections.abc import Callable

from django.http import HttpRequest, HttpResponse

BLOCK_TAG_PATTERN = re.compile(
    r"</?(address|article|aside|blockquote|br|caption|dd|details|div|dl|dt|fieldset|figcaption|figure|footer"
    r"|form|h\d|header|legend|li|main|nav|ol|option|p|section|summary|table|tbody|td|th|thead|title|tr|ul)\b"
)
#: Matches a whole element whose whitespace counts, or else a tag, or else a text.
TOKEN_PATTERN = re.compile(r"<(?P<raw>pre|script|style|textarea)\b.*?</(?P=raw)>|<[^<>]*>|<|[^<]+", re.DOTALL)
SPACES_PATTERN = re.compile(r"[ \n]+")
#: Matches the spaces of a tag before its end or its next attribute, which is group 1.
ATTRIBUTE_PATTERN = re.compile(r'[ \n]+((?:[^ \n">]|"[^"]*")*)')


def collapse_whitespace(html: str) -> str:
    """Return the HTML with one space wherever a browser shows one, and none elsewhere.

    A space at the end of an inline element is moved after it. No-break spaces and attribute values are kept.
    """
    parts = []
    is_space_pending = False
    follows_text = False
    for match in TOKEN_PATTERN.finditer(html):
        token = match[0]
        if not token.startswith("<"):
            text = SPACES_PATTERN.sub(" ", token)
            words = text.strip(" ")
            if words:
                if follows_text and (is_space_pending or text.startswith(" ")):
                    parts.append(" ")
                parts.append(words)
                follows_text = True
            is_space_pending = text.endswith(" ")
            continue
        if BLOCK_TAG_PATTERN.match(token):
            follows_text = False
        elif follows_text and is_space_pending and not token.startswith("</"):
            parts.append(" ")
            follows_text = False
        tag, bracket, raw_content = token.partition(">")
        parts.append(_collapse_tag(tag + bracket) + raw_content)
    return "".join(parts)


def _collapse_tag(tag: str) -> str:
    if "\n" in tag or "  " in tag:
        tag = ATTRIBUTE_PATTERN.sub(r" \1", tag)
    return tag.replace(" >", ">")


class CollapsedTextMiddleware:
    """Middleware that collapses the `text` of HTML responses. Their `content` stays what a browser gets."""

    def __init__(self, get_response: Callable[[HttpRequest], HttpResponse]) -> None:
        self.get_response = get_response

    def __call__(self, request: HttpRequest) -> HttpResponse:
        response = self.get_response(request)
        is_html = response.get("Content-Type", "").startswith("text/html")
        if is_html and not response.streaming and not response.has_header("Content-Encoding"):
            response.text = collapse_whitespace(response.text)
        return response
