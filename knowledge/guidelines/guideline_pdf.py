"""The PDFs of a guideline: the full text, and a one-page summary for private practitioners."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.db.models import Model
from django.http import HttpRequest
from django.template.loader import render_to_string

from cms.core.french import french_date
from cms.documents import pdf
from cms.documents.html_parts import html_to_parts
from cms.site.pages.images.image_serving import is_public_image

if TYPE_CHECKING:
    from knowledge.guidelines.models.guidelines import GuidelinePage
    from knowledge.guidelines.public_page import DisplayedText


PDF_IMAGE_SPEC = "max-1800x1800|format-png"


def get_callouts(text: GuidelinePage) -> list:
    return [block for block in text.body if block.block_type == "callout"]


def has_brief(text: GuidelinePage) -> bool:
    """Return whether a guideline has content for the one-page summary, other than its introduction."""
    has_callout = any(block["type"] == "callout" for block in text.body.raw_data)
    return bool(has_callout or text.situations.raw_data or text.patient_summary)


def _get_public_images(displayed: DisplayedText) -> list[tuple[str, Model]]:
    """Return the (title, image) pairs of the body, then of the decision trees, to print at the end.

    Anyone can download the PDF, so restricted images are left out.
    """
    blocks = [
        block.value for block in displayed.text.body if block.block_type == "picture" and block.value["image"]
    ]
    trees = [(tree.title, tree.rendition.image) for tree in displayed.trees if tree.rendition]
    images = [(picture["caption"] or picture["image"].title, picture["image"]) for picture in blocks] + trees
    return [(title, image) for title, image in images if is_public_image(image)]


def _get_warning(displayed: DisplayedText) -> str:
    if displayed.withdrawn:
        return f"Texte retiré le {french_date(displayed.withdrawn_on)} : il ne doit plus être suivi."
    late = "La date de révision de ce texte est dépassée." if displayed.overdue else ""
    return f"Démonstration : ne pas utiliser pour soigner. {late}" if settings.DEMO else late


def build_pdf(displayed: DisplayedText, request: HttpRequest, *, brief: bool) -> bytes:
    """Build the PDF of a published guideline, or of its one-page summary if `brief` is true."""
    text, version = displayed.text, displayed.version
    context = {"displayed": displayed, "page": text, "callouts": get_callouts(text) if brief else ()}
    name = "summary" if brief else "full_text"
    html = render_to_string(f"knowledge/guidelines/pdf/{name}.html", context, request)
    data = {
        "title": text.title,
        "reference": f"{text.get_family_display()}, version {version.number}"
        + (", résumé pour la ville" if brief else ""),
        "warning": _get_warning(displayed),
        "facts": f"Texte validé le {french_date(version.validated_on)}. À réviser "
        f"avant le {french_date(version.review_due)}.",
        "parts": html_to_parts(html),
        "pictures": [],
        "address": text.full_url,
        "brief": brief,
    }
    with pdf.temporary_template_folder() as folder:
        for index, (title, image) in enumerate(() if brief else _get_public_images(displayed)):
            with image.get_rendition(PDF_IMAGE_SPEC).open_file() as picture:
                (folder / f"{index}.png").write_bytes(picture.read())
            data["pictures"].append({"title": f"En image : {title}", "file": f"/{index}.png"})
        return pdf.compile("knowledge/guidelines/documents/guideline.typ", data, folder=folder)
