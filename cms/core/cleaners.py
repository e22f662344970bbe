"""Normalisation and validation of text that users type or paste.

The `clean_*` functions raise ValueError with a French message when the value is invalid.
"""

import re
import textwrap
import unicodedata
from collections.abc import Callable
from contextlib import suppress
from functools import cache
from itertools import groupby, islice
from typing import Literal

import phonenumbers
from django.core.exceptions import ValidationError
from django.core.validators import URLValidator, validate_email
from django.utils.encoding import punycode
from stdnum.fr import siren

from cms.core.symbol_fonts import translate_private_use

SHORT_PHONE_NUMBER_PATTERN = re.compile(r"1[0-9]{1,2}|11[0-9]{4}|3[0-9]{3}")
RNA_NUMBER_PATTERN = re.compile(r"W\d{9}", re.ASCII)


#: An address copied from an e-mail header ("Camille Exemple <camille@exemple.invalid>") or a mailto: link.
#: The parts before "<" and "@" have a maximum length, to avoid quadratic matching time on a long input.
WRAPPED_EMAIL_PATTERN = re.compile(r"(?:[^<>;,|\n]{0,200}<|\bmailto:)([^\s<>;,|]{1,64}@[^\s<>;,|]+)>?")
#: Maps Cyrillic and Greek capitals to the Latin letters that look the same.
HOMOGLYPHS = str.maketrans("АВСЕНІЈКМОРЅТХУΑΒΕΖΗΙΚΜΝΟΡΤΥΧ", "ABCEHIJKMOPSTXYABEZHIKMNOPTYX")
#: The length of every field that holds a URL. A link to a Teams meeting has some 250 characters, and one
#: rewritten by a mail filter has 1,000.
MAX_URL_LENGTH = 2000


def clean_email(text: str) -> str:
    """Return the e-mail address without its display name, and with its domain in lower case."""
    text = WRAPPED_EMAIL_PATTERN.sub(r"\1", text)
    try:
        validate_email(text)
    except ValidationError:
        raise ValueError("Cette adresse e-mail n’est pas valide.") from None
    local_part, _, domain = text.rpartition("@")
    return f"{local_part}@{domain.lower()}"


def clean_website(text: str) -> str:
    """Return an HTTP(S) URL of at most MAX_URL_LENGTH characters, adding "https://" if there is no scheme."""
    url = text if "://" in text else f"https://{text}"
    try:
        URLValidator(schemes=["http", "https"])(url)
    except ValidationError:
        raise ValueError("Cette adresse de site internet n’est pas valide.") from None
    if len(url) > MAX_URL_LENGTH:
        raise ValueError(f"Cette adresse dépasse {MAX_URL_LENGTH} caractères.")
    return url


#: Soft hyphens, direction marks, byte order marks, lone surrogates and private-use characters.
INVISIBLE_CHARACTER_PATTERN = re.compile(
    "[\x00\u00ad\u061c\u180e\u200b\u200e\u200f\u202a-\u202e\u2060-\u206f\ud800-\udfff\ue000-\uf8ff"
    "\ufeff\ufff9-\ufffb\ufffe\uffff\U000e0000-\U000e007f\U000f0000-\U0010ffff]"
)
#: Invisible characters that emoji and other scripts need. They are removed only for comparisons.
INVISIBLE_MARKS_PATTERN = re.compile(
    "[\u034f\u115f\u1160\u180b-\u180f\u200c\u200d\u3164\ufe00-\ufe0f\uffa0\U000e0100-\U000e01ef]"
)
#: Zero-width joiners and non-joiners, except after an emoji or a non-Latin script, where they have a meaning.
USELESS_JOINERS_PATTERN = re.compile("(?<![\u0370-\u1fff\u2030-\U0010ffff])[\u200c\u200d]")
CONTROL_CHARACTERS_PATTERN = re.compile(r"[\x01-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]")
FORBIDDEN_IN_NAME_PATTERN = re.compile(r"[/@:]|\w\.\w{2}")
INVALID_NAME_MESSAGE = "Le nom et le prénom ne doivent contenir ni adresse ni chiffre."

#: The limit on consecutive combining marks (Unicode Standard Annex 15, "Stream-Safe Text Format").
MAX_COMBINING_MARKS = 30
LONG_NON_LATIN_RUN_PATTERN = re.compile(f"[^\\x00-\\u02ff]{{{MAX_COMBINING_MARKS + 1},}}")
#: Unicode classifies these as letters, but they decompose into combining marks.
HALF_WIDTH_MARKS = "\uff9e\uff9f"


def normalize_unicode(form: Literal["NFC", "NFKC", "NFD", "NFKD"], text: str) -> str:
    """Apply `unicodedata.normalize` safely to untrusted text.

    That function takes minutes on thousands of accents over one letter, so the marks beyond
    MAX_COMBINING_MARKS are dropped first.
    """
    return unicodedata.normalize(form, LONG_NON_LATIN_RUN_PATTERN.sub(_limit_combining_marks, text))


def _limit_combining_marks(match: re.Match[str]) -> str:
    runs = groupby(match[0], lambda char: unicodedata.category(char)[0] == "M" or char in HALF_WIDTH_MARKS)
    return "".join("".join(islice(run, MAX_COMBINING_MARKS if is_mark else None)) for is_mark, run in runs)


def normalize_text(text: str) -> str:
    """Normalise text for storage and comparison: trimmed, in NFC form and without invisible characters.

    Line breaks are kept. Characters of the Symbol font are translated, because removing one would turn "5 µg"
    into "5 g".
    """
    text = normalize_unicode("NFC", text)
    if text.isprintable():  # This is the fast path, which nearly all texts take.
        return text.strip()
    text = CONTROL_CHARACTERS_PATTERN.sub(
        " ", USELESS_JOINERS_PATTERN.sub("", INVISIBLE_CHARACTER_PATTERN.sub("", translate_private_use(text)))
    )
    return normalize_unicode("NFC", text).strip()


def normalize_line(text: str) -> str:
    """Normalise text and collapse all its whitespace, including line breaks, to single spaces."""
    return " ".join(normalize_text(text).split())


def normalize_multiline(text: str) -> str:
    """Normalise text, collapse the spaces of each line, and keep at most one blank line in a row."""
    lines: list[str] = []
    for line in normalize_text(text).replace("\r\n", "\n").replace("\r", "\n").split("\n"):
        line = " ".join(line.split())
        if line or (lines and lines[-1]):
            lines.append(line)
    return "\n".join(lines).strip()


def fold_text(text: str) -> str:
    """Fold text for searching: lower case, without accents, ligatures or invisible characters."""
    text = text.casefold()
    if text.isascii():  # Most names in registers take this fast path.
        return text
    text = (
        INVISIBLE_MARKS_PATTERN.sub("", INVISIBLE_CHARACTER_PATTERN.sub("", text))
        .replace("œ", "oe")
        .replace("æ", "ae")
    )
    return normalize_unicode("NFKD", text).translate(_get_accent_removal_table())


@cache
def _get_accent_removal_table() -> dict[int, None]:
    """Return a `str.translate` table that deletes combining marks (all in Unicode planes 0 and 1)."""
    return dict.fromkeys(code for code in range(0x300, 0x20000) if unicodedata.combining(chr(code)))


def canonical_email(address: str | None) -> str:
    """Return an e-mail address as it is stored and compared: lower case, with an IDNA-normalised domain."""
    address = normalize_line(address or "").lower()
    local_part, at, domain = address.rpartition("@")
    try:
        return local_part + at + punycode(domain).encode().decode("idna")
    except UnicodeError:
        return address


def contains_url_or_email(text: str) -> bool:
    """Return whether text contains "://", "www." or "@", even in an equivalent Unicode form."""
    folded = fold_text(normalize_unicode("NFKC", text))
    return "://" in folded or "www." in folded or "@" in folded


def is_invalid_name(text: str) -> bool:
    """Return whether a person's name contains a URL, an e-mail address, a digit or a symbol.

    Such names are refused because they would be repeated in the e-mails that we send.
    """
    nfkc_text = normalize_unicode("NFKC", text)
    # Category Cn covers characters newer than this Python version, which may be drawn as anything.
    has_symbols = any(unicodedata.category(char).startswith(("N", "S", "Cn")) for char in nfkc_text)
    return contains_url_or_email(text) or has_symbols or bool(FORBIDDEN_IN_NAME_PATTERN.search(nfkc_text))


def strip_plus_tag(address: str) -> str:
    """Remove the "+tag" of an e-mail address, which is delivered to the same mailbox (RFC 5233)."""
    local, at, domain = address.rpartition("@")
    return f"{local.partition('+')[0] or local}{at}{domain}"


def compact_number(number: str | None) -> str:
    """Return an identifier in upper case, without the spaces, dots and dashes between its groups."""
    return re.sub(r"[\s.\u2010-\u2013-]+", "", number or "").upper()


def clean_siren(value: str | None) -> str | None:
    """Return a nine-digit SIREN (French company number), or None if the value is blank."""
    number = compact_number(value)
    if number and not siren.is_valid(number):
        raise ValueError("Un numéro SIREN a 9 chiffres, et sa clé de contrôle doit être valide.")
    return number or None


def clean_rna(value: str | None) -> str | None:
    """Return an RNA (French association number: W and nine digits), or None if the value is blank."""
    number = compact_number(value)
    if number and not RNA_NUMBER_PATTERN.fullmatch(number):
        raise ValueError("Un numéro RNA commence par W, suivi de 9 chiffres.")
    return number or None


def clean_phone(text: str) -> str:
    """Format a telephone number: « 05 61 02 24 00 » in France, « +32 2 555 12 12 » elsewhere.

    The leading zero that a spreadsheet drops is restored. Emergency and short numbers are kept as they are.

    Raises:
        ValueError: The text is not one telephone number. The message is in French.
    """
    digits = re.sub(r"[()/]", "", compact_number(text))
    if SHORT_PHONE_NUMBER_PATTERN.fullmatch(digits):
        return digits
    with suppress(phonenumbers.NumberParseException):
        number = phonenumbers.parse(digits, "FR")
        # The library would skip words and extensions, and allows a leading zero that no French number has.
        is_french = number.country_code == phonenumbers.country_code_for_region("FR")
        is_plain = re.fullmatch(r"\+?[0-9]+", digits) and not (is_french and number.italian_leading_zero)
        if is_plain and phonenumbers.is_possible_number(number):
            if is_french:
                return " ".join(textwrap.wrap(f"0{number.national_number}", 2))
            return phonenumbers.format_number(number, phonenumbers.PhoneNumberFormat.INTERNATIONAL)
    raise ValueError("Un numéro de téléphone français a 10 chiffres : 01 99 00 00 00.")


def clean_phone_with_extension(text: str) -> str:
    """Format a telephone number like clean_phone(), and keep its extension: « 05 61 02 24 00 poste 12 »."""
    match = re.fullmatch(
        r"(?i)(.*\d)[\s,(–-]*(?:poste|pste|p|ext)[\s.:]*(?:n° ?)?([0-9]{1,6})\)?", text.strip()
    )
    return f"{clean_phone(match[1])} poste {match[2]}" if match else clean_phone(text)


def max_lines_validator(max_lines: int) -> Callable[[str], None]:
    """Return a validator that limits the number of lines. In a PDF, each line uses memory, however short."""

    def check(text: str) -> None:
        if len(text.splitlines()) > max_lines:
            raise ValidationError(f"Ce texte a plus de {max_lines} lignes : raccourcissez-le.")

    return check
