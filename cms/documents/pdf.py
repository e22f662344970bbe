"""Rendering of tagged PDF files from Typst templates. No file outside the template folders is read."""

import json
import re
import shutil
import time
import unicodedata
from collections.abc import Iterable, Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from datetime import UTC, date, datetime
from decimal import Decimal
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from django.conf import settings
from django.utils import timezone

from cms.core.cleaners import normalize_unicode
from cms.core.symbol_fonts import translate_private_use
from cms.documents.typesetter import Typesetter, TypesettingError
from cms.mail import identity

TEMPLATE_FOLDER = Path(settings.BASE_DIR) / "templates"
#: What Typst can read of a network's own template folders.
LOCAL_SUFFIXES = {".typ", ".png", ".jpg", ".jpeg", ".svg"}
TYPESETTER = Typesetter(fonts=Path(settings.BASE_DIR) / "static" / "fonts")
TEMPLATE_NAME_PATTERN = re.compile(r"([a-z_]+/)+[a-z_]+\.typ")
#: Typst's error for a character that none of our fonts has. PDF/UA-1 forbids the missing-glyph box.
MISSING_GLYPH_ERROR_PATTERN = re.compile(r'the text `"(?P<text>.+?)"` could not be displayed', re.DOTALL)
UNICODE_ESCAPE_PATTERN = re.compile(r"\\u\{([0-9a-f]+)\}")
#: The square that replaces such a character.
PLACEHOLDER_CHARACTER = "\u25a1"
#: These characters are never replaced. Typst reports "€" when an unsupported mark is combined with it, and
#: every amount would then lose its currency sign.
FRENCH_CHARACTER_PATTERN = re.compile("[\x00-\xffŒœŸ’…–—\u202f€]")
#: After this many attempts or seconds, every character but Latin letters and punctuation is replaced by "?".
MAX_ATTEMPTS = 12
MAX_RETRY_SECONDS = 3
NON_LATIN_CHARACTER_PATTERN = re.compile(r"[^\n -~\u00a0-\u024f\u2010-\u202f\u20ac]")


def compile(
    template_name: str,
    data: dict,
    *,
    folder: Path | None = None,
    standards: Iterable[str] = ("ua-1",),
    made_on: date | None = None,
) -> bytes:
    """Render a Typst template, given by its path in templates/, as a French PDF/UA-1 file with page numbers.

    Characters that none of our fonts has are replaced by a square.

    Args:
        data: Strings, numbers, booleans, dates, lists and dictionaries. The template reads them as values
            (`data` in letterhead.typ), never as Typst code, so user input cannot be executed. Dates arrive as
            "2026-03-12": the caller formats French sentences that contain one. Two keys are added: "network"
            (name, postal, phone, email, legal, colour) and "demo", which marks it « Démonstration ».
        folder: The template folder. A document that embeds files uses `temporary_template_folder()`.
        standards: The PDF standards that Typst enforces.
        made_on: The date of creation that the file bears. With it, the same data give the same bytes.

    Raises:
        ValueError: There is no such template.
        TypesettingError: The template is invalid, or the document exceeds the memory or time limit.
    """
    if folder is None:
        with _open_template_folder() as default_folder:
            return compile(template_name, data, folder=default_folder, standards=standards, made_on=made_on)
    path = folder / template_name
    if not TEMPLATE_NAME_PATTERN.fullmatch(template_name) or not path.is_file():
        raise ValueError(f"not the name of a document: {template_name!r}")
    json_data = json.dumps(to_template_value(data | _get_common_data()), ensure_ascii=False)
    deadline = time.monotonic() + MAX_RETRY_SECONDS
    for _ in range(MAX_ATTEMPTS):
        try:
            return compile_source(path, json_data, standards, root=folder, made_on=made_on)
        except TypesettingError as error:
            if not (match := MISSING_GLYPH_ERROR_PATTERN.search(str(error))):
                raise
            # When an unsupported mark is combined with a French letter, Typst reports only the letter.
            if not (missing := _get_missing_characters(match)) or time.monotonic() > deadline:
                break
            json_data = json_data.translate(dict.fromkeys(map(ord, missing), PLACEHOLDER_CHARACTER))
    json_data = NON_LATIN_CHARACTER_PATTERN.sub("?", json_data)
    return compile_source(path, json_data, standards, root=folder, made_on=made_on)


def compile_png(template_name: str, data: dict) -> bytes:
    """Render a template of one page as a PNG image, sharp enough to be printed."""
    [image] = compile_page_images(template_name, data, ppi=200)
    return image


def compile_page_images(template_name: str, data: dict, *, ppi: int) -> list[bytes]:
    """Render each page of a template as a PNG image, with `ppi` pixels an inch."""
    json_data = json.dumps(to_template_value(data | _get_common_data()))
    with _open_template_folder() as folder:
        images: bytes | list[bytes] = TYPESETTER.typeset(
            input=folder / template_name, root=folder, sys_inputs={"data": json_data}, format="png", ppi=ppi
        )
    return images if isinstance(images, list) else [images]


@contextmanager
def temporary_template_folder() -> Iterator[Path]:
    """Yield a temporary copy of the Typst templates, at whose root the caller can add files to embed."""
    shipped = {path.relative_to(TEMPLATE_FOLDER): path for path in TEMPLATE_FOLDER.rglob("*.typ")}
    with TemporaryDirectory() as folder:
        for name, source in (shipped | _find_local_files()).items():
            copy = Path(folder, name)
            copy.parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(source, copy)
        yield Path(folder)


def _open_template_folder() -> AbstractContextManager[Path]:
    """Return our templates, or a copy with the network's own laid over them: Typst reads a single folder."""
    return temporary_template_folder() if _find_local_files() else nullcontext(TEMPLATE_FOLDER)


def _find_local_files() -> dict[Path, Path]:
    """Return {name: file} for the network's Typst templates and images. The first folder wins."""
    files: dict[Path, Path] = {}
    for folder in map(Path, settings.TEMPLATES[0]["DIRS"]):
        if folder == TEMPLATE_FOLDER:
            break
        for path in folder.rglob("*"):
            if path.suffix in LOCAL_SUFFIXES:
                files.setdefault(path.relative_to(folder), path)
    return files


def compile_source(
    path: Path,
    json_data: str = "{}",
    standards: Iterable[str] = (),
    *,
    root: Path | None = None,
    made_on: date | None = None,
) -> bytes:
    """Compile a Typst file to PDF. It cannot read anything outside `root`, by default its own folder."""
    return TYPESETTER.typeset(
        input=path,
        root=root or path.parent,
        sys_inputs={"data": json_data},
        pdf_standards=list(standards),
        timestamp=datetime(made_on.year, made_on.month, made_on.day, 12, tzinfo=UTC) if made_on else None,
    )


def _get_common_data() -> dict:
    network = identity.get_current_identity()
    return {
        "demo": settings.DEMO,
        "network": {
            "name": network.name,
            "postal": network.postal_address,
            "phone": network.phone,
            "email": network.email,
            "legal": network.legal_details,
            "colour": network.colour,
        },
    }


def to_template_value(value: object) -> Any:
    """Convert a value to JSON types: ISO 8601 dates in local time, and text without control characters."""
    if isinstance(value, dict):
        return {str(name): to_template_value(item) for name, item in value.items()}
    if isinstance(value, (list, tuple, bytes)):
        return [to_template_value(item) for item in value]
    if value is None or isinstance(value, (bool, int, float)):
        return value
    if isinstance(value, datetime):
        local_time = timezone.localtime(value) if timezone.is_aware(value) else value
        return local_time.isoformat()
    if isinstance(value, date):
        return value.isoformat()
    if isinstance(value, Decimal):
        return str(value)
    return _remove_unprintable(str(value))


def _remove_unprintable(text: str) -> str:
    """Remove control characters, format characters (such as direction overrides) and lone surrogates."""
    text = normalize_unicode("NFC", translate_private_use(text).replace("\r\n", "\n").replace("\t", " "))
    return "".join(
        # Any other private-use character leaves a visible placeholder.
        PLACEHOLDER_CHARACTER if unicodedata.category(char) == "Co" else char
        for char in text
        if char == "\n" or unicodedata.category(char) not in ("Cc", "Cf", "Cs", "Cn")
    )


def _get_missing_characters(error_match: re.Match[str]) -> set[str]:
    text = UNICODE_ESCAPE_PATTERN.sub(lambda match: chr(int(match[1], 16)), error_match["text"])
    return {char for char in text if not FRENCH_CHARACTER_PATTERN.match(char)}
