"""The PDFs of a guideline: the full text, and a one-page summary for private practitioners."""

from __future__ import annotations

import json
from functools import lru_cache
from typing import TYPE_CHECKING

from django.conf import settings
from django.http import HttpRequest
from django.template.loader import render_to_string

from cms.core.french import french_date
from cms.core.shared_cache import cached
from cms.documents import pdf
from cms.documents.archives import read_file
from cms.documents.html_parts import html_to_parts
from cms.mail.identity import SenderIdentity, get_current_identity
from cms.site.pages.images.image_serving import is_unrestricted_image
from knowledge.empty_blocks import drop_empty_blocks, get_filled_blocks

if TYPE_CHECKING:
    from wagtail.images.models import Rendition

    from knowledge.guidelines.models.guidelines import GuidelinePage
    from knowledge.guidelines.public_page import DisplayedText


PDF_IMAGE_SPEC = "max-1800x1800|format-png"


def get_callouts(text: GuidelinePage) -> list:
    return [block for block in drop_empty_blocks(text.body) if block.block_type == "callout"]


def has_brief(text: GuidelinePage) -> bool:
    """Return whether a guideline has content for the one-page summary, other than its introduction."""
    has_callout = any(block["type"] == "callout" for block in get_filled_blocks(text.body))
    return bool(has_callout or get_filled_blocks(text.situations) or text.patient_summary)


def _get_warning(displayed: DisplayedText) -> str:
    if displayed.withdrawn:
        return f"Texte retiré le {french_date(displayed.withdrawn_on)} : il ne doit plus être suivi."
    late = "La date de révision de ce texte est dépassée." if displayed.overdue else ""
    return f"Démonstration : ne pas utiliser pour soigner. {late}" if settings.DEMO else late


def build_pdf(displayed: DisplayedText, request: HttpRequest, *, brief: bool) -> bytes:
    """Build the PDF of a published guideline, or of its one-page summary if `brief` is true."""
    text = displayed.text
    version = displayed.version
    pictures = [block.value["image"] for block in displayed.blocks if block.block_type in ("picture", "tree")]
    # Anyone can download the PDF, so restricted images are left out.
    images = {image.pk: image for image in pictures if not brief and image and is_unrestricted_image(image)}
    callouts = get_callouts(text) if brief else ()
    context = {"displayed": displayed, "page": text, "callouts": callouts, "printed_images": images}
    name = "summary" if brief else "full_text"
    html = render_to_string(f"knowledge/guidelines/pdf/{name}.html", context, request)
    reference = f"{text.get_family_display()}, version {version.number}"

    if brief:
        reference += ", résumé pour la ville"
    data = {
        "title": text.title,
        "reference": reference,
        "warning": _get_warning(displayed),
        "facts": f"Texte validé le {french_date(version.validated_on)}. À réviser "
        f"avant le {french_date(version.review_due)}.",
        "parts": html_to_parts(html),
        "withdrawn": displayed.withdrawn,
        "address": text.full_url,
        "brief": brief,
    }
    renditions = tuple(image.get_rendition(PDF_IMAGE_SPEC) for image in images.values())
    return typeset_guideline(json.dumps(data), renditions, cached("identity", get_current_identity))


@lru_cache(maxsize=10)
def typeset_guideline(json_data: str, renditions: tuple[Rendition, ...], letterhead: SenderIdentity) -> bytes:
    """Typeset a guideline. The latest are kept, by all that they show: 100 pages take several seconds."""
    with pdf.temporary_template_folder() as folder:
        for rendition in renditions:
            (folder / f"image-{rendition.image_id}.png").write_bytes(read_file(rendition.file))
        return pdf.compile(
            "knowledge/guidelines/documents/guideline.typ", json.loads(json_data), folder=folder
        )
