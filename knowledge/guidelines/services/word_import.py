"""The import of a Word document as a new guideline, or as the new text of an existing one."""

from __future__ import annotations

import re
from collections.abc import Container
from hashlib import sha1
from io import BytesIO
from itertools import product
from pathlib import Path
from typing import TYPE_CHECKING

from django.core.files import File
from django.core.files.images import ImageFile
from django.db import transaction
from PIL import Image
from wagtail.images import get_image_model
from wagtail.models import Collection

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import MEGABYTE, ResourceLimits, read_with_limits
from cms.imports.file_validation import OLE_SIGNATURE
from cms.site.pages.editing.placeholders import UNFILLED_PLACEHOLDER_PATTERN
from cms.site.pages.sections.site_section_creation import get_or_create_section
from knowledge.guidelines.rules import State
from knowledge.guidelines.sections import get_sections, is_summary
from knowledge.guidelines.services.states import lock_guideline
from knowledge.models import GuidelineIndexPage

if TYPE_CHECKING:
    from association.people.models import User
    from knowledge.guidelines.models.versions import GuidelineLifecycle

WORD_LIMITS = ResourceLimits(
    unzipped=0,
    memory=700 * MEGABYTE,
    seconds=40,
    message="Ce document est trop volumineux : dans Word, compressez ses images, puis enregistrez-le.",
)
#: A new version replaces these blocks. It keeps the others, which only the page editor can have added.
IMPORTED_BLOCKS = ("paragraph", "table", "picture", "references", "notes")
#: Two blocks that share this much of their words are two versions of the same block.
MIN_SIMILARITY = 0.25


def read_word_file(file: File) -> tuple[list[dict], list[bytes], list[str]]:
    """Return the result of `conversion.convert` for a file, computed in the bounded reader.

    Raises:
        BusinessRuleError: The file is a .doc, or is protected, damaged or too large.
    """
    from knowledge.guidelines.word.conversion import convert

    content = file.read()
    if content.startswith(OLE_SIGNATURE):
        raise BusinessRuleError(
            "Ce document est protégé par un mot de passe : dans Word, enregistrez-le sans mot de passe."
            if "EncryptedPackage".encode("utf-16-le") in content
            else "Ce document est à l’ancien format .doc : dans Word, enregistrez-le au format .docx."
        )
    try:
        return read_with_limits(WORD_LIMITS, lambda: convert(content))
    except BusinessRuleError:
        raise
    except Exception as error:
        raise BusinessRuleError(
            "Ce fichier est endommagé, ou n’est pas un document Word : ouvrez-le dans Word, puis "
            "enregistrez-le au format « Document Word (.docx) »."
        ) from error


def check_can_import(lifecycle: GuidelineLifecycle) -> None:
    """Raise BusinessRuleError unless the guideline is being written or revised."""
    if lifecycle.state not in State.editable_states():
        raise BusinessRuleError("Ce texte est verrouillé : renvoyez-le aux auteurs, ou ouvrez une révision.")


def import_word_file(
    *, file: File, user: User, title: str = "", lifecycle: GuidelineLifecycle | None = None
) -> tuple[GuidelineLifecycle, list[str]]:
    """Save a .docx file as a draft. Return the guideline, and French remarks on what was left out.

    Args:
        title: The title of a new guideline. It defaults to the name of the file.
        lifecycle: The guideline whose text the file replaces. Without it, a guideline is created.

    Raises:
        BusinessRuleError: The file cannot be read, the title is taken, or the user may not write this text.
    """
    blocks, pictures, remarks = read_word_file(file)
    if not blocks:
        raise BusinessRuleError("Ce document est vide.")
    with transaction.atomic():
        lifecycle = lock_guideline(lifecycle or _create_guideline(title or Path(file.name or "").stem, user))
        check_can_import(lifecycle)
        page = lifecycle.page.get_latest_revision_as_object()
        lock = lifecycle.page.get_lock()
        if not page.permissions_for_user(user).can_edit() or (lock and lock.for_user(user)):
            raise BusinessRuleError("Cette page est verrouillée, ou vous n’avez pas le droit de la modifier.")
        for picture in (block["value"] for block in blocks if block["type"] == "picture"):
            content = pictures[picture["image"]["image"]]
            picture["image"]["image"] = _store_image(content, picture["caption"] or page.title, user)
        previous = list(page.body.raw_data)
        page.body = merge_blocks(blocks, previous, _keep_settled_pictures(blocks, previous))
        if len(page.body) > len(blocks):
            remarks.append("Les arbres, encadrés et images ajoutés sur le site sont conservés : relisez-les.")
        page.save_revision(user=user, log_action=True, clean=False)
        audit.record(lifecycle, "knowledge.import_word", user=user)
    return lifecycle, remarks


def _create_guideline(title: str, user: User) -> GuidelineLifecycle:
    index = get_or_create_section(GuidelineIndexPage, user)
    if not index.permissions_for_user(user).can_add_subpage():
        raise BusinessRuleError("Vous ne pouvez pas ajouter de page à la rubrique des référentiels.")
    if index.get_children().filter(draft_title=title).exists():
        raise BusinessRuleError(f"« {title} » existe déjà : ouvrez-le pour importer sa nouvelle version.")
    return index.add_guideline(title, owner=user).lifecycle


def _store_image(content: bytes, title: str, user: User) -> int:
    """Return the ID of the library's image that has this content, which is added if there is none."""
    digest = sha1(content, usedforsecurity=False).hexdigest()
    images = get_image_model().objects.filter(collection=Collection.get_first_root_node(), file_hash=digest)
    upload = ImageFile(BytesIO(content), f"{digest}.{Image.open(BytesIO(content)).format}".lower())
    return (
        images.first()
        or images.create(
            title=title[:255], file=upload, file_hash=digest, file_size=len(content), uploaded_by_user=user
        )
    ).pk


def _keep_settled_pictures(imported: list[dict], previous: list[dict]) -> set[str]:
    """Give each unchanged picture the description typed on the site, unless Word now has one.

    Returns:
        The IDs of the previous picture blocks that were added on the site, such as for a drawing.
    """
    blocks = [block for block in previous if block["type"] == "picture" and block["value"]["image"]]
    uses = {
        pk: [block for block in blocks if block["value"]["image"]["image"] == pk]
        for pk in {block["value"]["image"]["image"] for block in blocks}
    }
    for new in (block["value"] for block in imported if block["type"] == "picture"):
        # A picture that is used twice has two descriptions, which are given back in order.
        if (
            (left := uses.get(new["image"]["image"]))
            and _is_described(old := left.pop(0)["value"])
            and not _is_described(new)
        ):
            new["image"] = old["image"]
    # An imported file is named after its hash.
    added = get_image_model().objects.filter(pk__in=uses).exclude(file__regex="[0-9a-f]{40}")
    return {block["id"] for image in added for block in uses[image.pk]}


def _is_described(picture: dict) -> bool:
    """Return whether a raw picture is decorative, or described otherwise than by its caption or a mark."""
    text = picture["image"]["alt_text"] or ""
    return picture["image"]["decorative"] or not (
        text.split() == (picture.get("caption") or "")[:255].split()
        or UNFILLED_PLACEHOLDER_PATTERN.search(text)
    )


def merge_blocks(imported: list[dict], previous: list[dict], kept_ids: Container[str] = ()) -> list[dict]:
    """Return the imported raw blocks, and among them the previous ones that Word cannot give.

    A block takes the ID of the previous one that it most resembles, since Wagtail compares revisions by ID.
    A block that is kept, such as a decision tree, follows the same block as before.

    Args:
        kept_ids: The previous blocks to keep although Word can give their type.
    """
    old, new = (
        [{*re.findall(r"\w+", str(block["value"]))} for block in blocks] for blocks in (previous, imported)
    )
    pairs = sorted(
        (-len(old[before] & new[after]) / (len(old[before] | new[after]) or 1), before, after)
        for before, after in product(range(len(old)), range(len(new)))
        if previous[before]["type"] == imported[after]["type"]
        and previous[before]["id"] not in kept_ids
        and is_summary(previous[before]) == is_summary(imported[after])
    )
    blocks = [dict(block) for block in imported]
    for score, before, after in pairs:
        if -score >= MIN_SIMILARITY and all(previous[before]["id"] != block.get("id") for block in blocks):
            blocks[after].setdefault("id", previous[before]["id"])
    # The former « L’essentiel » would stay on top of the page even if the new one is a plain section.
    has_summary = any(map(is_summary, imported)) or any(
        section.anchor == "s-lessentiel" for section in get_sections(imported)
    )
    for rank, block in enumerate(previous):
        if block["id"] in kept_ids or (
            block["type"] not in IMPORTED_BLOCKS and not (has_summary and is_summary(block))
        ):
            earlier = {other["id"] for other in previous[:rank]}
            places = [place for place, other in enumerate(blocks, start=1) if other.get("id") in earlier]
            blocks.insert(max(places, default=0), block)
    return blocks
