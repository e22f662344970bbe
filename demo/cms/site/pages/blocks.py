"""Builders of StreamField blocks for demo pages. The text blocks are in demo/cms/site/pages/text.py."""

from wagtail.documents import get_document_model
from wagtail.models import Page
from wagtail.rich_text import RichText

from demo.cms.site.pages.text import apply_typography


def build_picture(image, caption):
    return (
        "picture",
        {
            "image": build_image_value(image),
            "caption": apply_typography(caption),
        },
    )


def build_image_value(image):
    """Return the image with its description set as contextual alt text."""
    image.contextual_alt_text = image.description
    image.decorative = False
    return image


def build_figures(*pairs, source):
    rows = [{"value": apply_typography(value), "label": apply_typography(label)} for value, label in pairs]
    return ("figures", {"figures": rows, "source": apply_typography(source)})


def build_table(caption, heads, *rows, source=""):
    """Return a table block whose first column holds row headers."""
    cells = "\n".join("\t".join(apply_typography(cell) for cell in row) for row in (heads, *rows))
    return (
        "table",
        {
            "caption": apply_typography(caption),
            "cells": cells,
            "row_titles": True,
            "source": apply_typography(source),
        },
    )


def build_chart(title, kind, heads, *rows, source):
    cells = "\n".join("\t".join(str(cell) for cell in row) for row in (heads, *rows))
    return (
        "chart",
        {"title": apply_typography(title), "kind": kind, "cells": cells, "source": apply_typography(source)},
    )


def build_accordion(*folds):
    return (
        "accordion",
        {
            "folds": [
                {"title": apply_typography(q), "text": f"<p>{apply_typography(a)}</p>"} for q, a in folds
            ]
        },
    )


def build_document_list(title, *titles):
    """Return a block of library documents, given by their titles."""
    documents = [get_document(document_title) for document_title in titles]
    return ("document", {"title": apply_typography(title), "documents": documents})


def build_related_pages(*slugs, title="À lire aussi"):
    """Return a block of related pages, which must already exist."""
    return ("related", {"title": title, "pages": [get_page(slug) for slug in slugs]})


def build_button(label, slug="", url=""):
    return ("button", {"label": label, "page": get_page(slug) if slug else None, "url": url})


def build_people(title, *rows):
    entries = [{"name": apply_typography(name), "role": apply_typography(role)} for name, role in rows]
    return ("people", {"title": apply_typography(title), "people": entries})


def build_video(title, url, poster, transcript):
    """Return a block for an external video with its transcript."""
    transcript_text = RichText("".join(f"<p>{apply_typography(line)}</p>" for line in transcript))
    value = {
        "film": None,
        "captions": None,
        "url": url,
        "poster": build_image_value(poster),
        "transcript": transcript_text,
    }
    return ("video", value | {"title": apply_typography(title)})


def build_places(title, *rows):
    """Return a places block from (name, address, phone, latitude, longitude) rows."""
    names = ("name", "address", "phone", "latitude", "longitude")
    entries = [dict(zip(names, row, strict=True)) | {"url": ""} for row in rows]
    return ("places", {"title": apply_typography(title), "places": entries})


def build_hero(title, text, image, *buttons, **fields):
    """Return the header of a landing page. Each button is (label, page slug)."""
    texts = {"title": apply_typography(title), "text": apply_typography(text)}
    return ("hero", {**texts, "image": image, "links": build_links(*buttons), **fields})


def build_links(*rows):
    """Return link values from (label, page slug) rows."""
    return [{"label": apply_typography(label), "page": get_page(slug), "url": ""} for label, slug in rows]


def get_page(slug):
    return Page.objects.get(slug=slug)


def get_document(title):
    """Return the library document that has this title."""
    return get_document_model().objects.get(title=apply_typography(title))
