"""Template filters and tags for French typography, initials, phone numbers and typed addresses."""

import re

from django import template
from django.template.defaultfilters import stringfilter
from django.utils.html import conditional_escape
from django.utils.safestring import SafeString, mark_safe

from cms.core import typed_links

register = template.Library()

NARROW_NBSP = "\u202f"
NO_BREAK_SPACE = "\u00a0"
HONORIFICS = {"Dr", "Pr", "Me", "M", "Mme"}
#: Most titles and table cells have none of the characters that `typographic` acts on.
CHANGED_CHARACTER_PATTERN = re.compile(r"[';!?:«»]|\d ")
#: Matches optional spaces, then ; ! or ? at the end of a word. The lookbehinds let a match start only at the
#: beginning of a run, so that thousands of spaces or marks do not take quadratic time.
SPACE_BEFORE_PUNCTUATION_PATTERN = re.compile(
    r"(?:(?<![ \u00a0\u202f])[ \u00a0\u202f]+|(?<![ \u00a0\u202f;!?]))([;!?]+)(?=\s|$)"
)
#: Matches a link or a tag, to skip it, or else a phone number (group 1) that is not part of a longer number.
PHONE_OUTSIDE_LINKS_PATTERN = re.compile(
    r"<a\b.*?</a>|<[^<>]*>|(?<![\w,.])(?<!\d\s)(0[1-9](?:[\s.]\d\d){4})(?![\s.,]?\d)", re.DOTALL
)
#: Matches a line break and its indentation. No-break spaces are left out.
LINE_BREAK_PATTERN = re.compile(r"(?<! ) *\n[ \n]*")
#: Matches a space before a comma, a full stop, a closing bracket or a no-break space, but not « .pdf ».
STRAY_SPACE_PATTERN = re.compile(r" (?=[,.)](?!\w)|&nbsp;)")


@register.simple_block_tag
def sentence(content: SafeString) -> SafeString:
    """Join the lines of a sentence, leaving no stray space before its punctuation.

    A line break in a template is a space on the page. Inside this tag, an optional clause that starts with a
    comma can still have its own line:

        {% sentence %}
          {{ contact.label }}
          {% if contact.email %}, {{ contact.email }}{% endif %}
        {% endsentence %}
    """
    line = LINE_BREAK_PATTERN.sub(" ", content).strip(" ")
    return mark_safe(STRAY_SPACE_PATTERN.sub("", line))  # noqa: S308


@register.filter(needs_autoescape=True)
def typographic(text: object, autoescape: bool = True) -> str:
    """Apply French typography: curly apostrophes, and no-break spaces with « » ; : ! ? and units.

    This runs before escaping, so that the semicolon of an HTML entity is not taken for punctuation. For
    the same reason, safe HTML that holds a link is returned as it is.
    """
    if isinstance(text, SafeString) and "</a>" in text:
        return text
    text = str(text)
    if CHANGED_CHARACTER_PATTERN.search(text):
        text = re.sub(r"(?<=\w)'(?=\w)", "’", text)
        text = SPACE_BEFORE_PUNCTUATION_PATTERN.sub(NARROW_NBSP + r"\1", text)
        text = re.sub(r"(?<=\S)[ \u202f]+:(?=\s|$)", NO_BREAK_SPACE + ":", text)
        text = re.sub(r"«[ \u00a0\u202f]*", "«" + NO_BREAK_SPACE, text)
        text = re.sub(r"(?<![ \u00a0\u202f])[ \u00a0\u202f]*»", NO_BREAK_SPACE + "»", text)
        text = re.sub(r"(?<=\d) (?=(?:h|min|%|€|cm|mm|mg|g|kg|ml|mL|Gy)(?!\w))", NO_BREAK_SPACE, text)
    return mark_safe(conditional_escape(text)) if autoescape else text  # noqa: S308


@register.filter
def initials(name: object) -> str:
    """Return the initials of the first and last names, ignoring titles: "FD" for Dr Florence Delmas."""
    words = [word for word in str(name).split() if word[0].isupper() and word.rstrip(".") not in HONORIFICS]
    return "".join(word[0] for word in dict.fromkeys((*words[:1], *words[-1:])))


@register.filter(is_safe=True)
@stringfilter
def link_phones(html: SafeString) -> str:
    """Turn the French phone numbers of an HTML text, written in pairs, into links that a telephone dials."""
    return PHONE_OUTSIDE_LINKS_PATTERN.sub(
        lambda match: f'<a href="tel:{tel(match[1])}">{match[1]}</a>' if match[1] else match[0],
        conditional_escape(html),
    )


@register.filter
def link_addresses(text: str) -> SafeString:
    """Turn the web and e-mail addresses of a text into links. A text that is not safe HTML is escaped."""
    return mark_safe(typed_links.link_addresses(conditional_escape(text)))  # noqa: S308


def _digits(number: str) -> str:
    return re.sub(r"\D", "", str(number))


@register.filter
def phone(number: str) -> str:
    """Format a French phone number in pairs (05 61 00 00 00). Any other value is returned unchanged."""
    digits = _digits(number)
    if len(digits) == 11 and digits.startswith("33"):
        digits = "0" + digits[2:]
    if len(digits) != 10 or not digits.startswith("0"):
        return number
    return NO_BREAK_SPACE.join(digits[i : i + 2] for i in range(0, 10, 2))


@register.filter
def tel(number: str) -> str:
    """Format a phone number for a tel: link."""
    return typed_links.format_dialled_number(number)
