"""Detection of the web and e-mail addresses typed in a text, to show them as links.

Django's urlize() knows no « ameli.fr », and cannot read a text that already has tags.
"""

import re
from html import escape, unescape

_DOMAIN_LABEL = r"[^\W_][\w-]{0,62}"
#: A character of a path, in HTML. An apostrophe counts inside a word, and no entity does but &amp;.
_PATH_CHARACTER = r"""(?:&amp;|(?:['’]|&\#x27;|&\#39;)(?=\w)|[^\s<>"'&«»“”‘’…{}])"""
#: Matches a link or a tag, to skip it, or else an address. Without « www. » or a scheme, only the commonest
#: endings count, so that « p.o. », « 1.5 » and « bilan.pdf » stay text.
ADDRESS_PATTERN = re.compile(
    rf"""
    <a\b.*?</a> | <[^<>]*>
    | (?<![\w@./+-]) (?:
        (?P<email> \w[\w.+-]{{0,63}} @ (?:{_DOMAIN_LABEL}\.){{1,8}} [a-zA-Z]{{2,24}} ) (?![\w@])
        | (?P<web>
            (?i: https?:// | www\.(?={_DOMAIN_LABEL}\.\w) ) \w {_PATH_CHARACTER}*
            | (?:{_DOMAIN_LABEL}\.){{1,8}} (?:fr|org|com|eu) (?![\w@-]|\.\w) (?:/{_PATH_CHARACTER}*)?
        )
    )
    """,
    re.VERBOSE | re.DOTALL,
)
#: Every address has one of these. Most texts have none, and this is much quicker to look for.
ADDRESS_HINT_PATTERN = re.compile(r"@|://|\.(?:fr|org|com|eu)|\.(?<=[wW]{3}\.)")
TRAILING_PUNCTUATION = ".,;:!?*"
OPENING_BRACKETS = {")": "(", "]": "["}


def link_addresses(html: str) -> str:
    """Turn the addresses of an HTML text into links. Its words and its existing links do not change."""
    return ADDRESS_PATTERN.sub(_make_link, html) if ADDRESS_HINT_PATTERN.search(html) else html


def _make_link(match: re.Match[str]) -> str:
    if email := match["email"]:
        return f'<a href="mailto:{email}">{email}</a>'
    if not match["web"]:
        return match[0]
    typed = unescape(match["web"])
    address = _strip_punctuation(typed)
    has_scheme = address.lower().startswith(("http://", "https://"))
    url = address if has_scheme else f"https://{address}"
    return f'<a href="{escape(url)}">{escape(address)}</a>{typed[len(address) :]}'


def _strip_punctuation(address: str) -> str:
    """Remove what belongs to the sentence: final punctuation, and a bracket opened before the address."""
    while True:
        address = address.rstrip(TRAILING_PUNCTUATION)
        last = address[-1]
        if last not in OPENING_BRACKETS or address.count(last) <= address.count(OPENING_BRACKETS[last]):
            return address
        address = address[:-1]


def format_dialled_number(number: str) -> str:
    """Format a phone number for a tel: link, in international format if it is French, without extension."""
    digits = re.sub(r"\D", "", str(number).partition(" poste ")[0])
    if len(digits) == 10 and digits.startswith("0"):
        return "+33" + digits[1:]
    is_international = str(number).strip().startswith("+") or digits.startswith("33")
    return f"+{digits}" if is_international else digits
