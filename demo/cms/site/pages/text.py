"""Helpers to write demo pages: StreamField blocks, French typography and page links."""

import re

from cms.site.pages.templatetags.typography import NARROW_NBSP, NO_BREAK_SPACE, typographic

NOT_FOR_CARE = "Démonstration : ne pas utiliser pour soigner."


def apply_typography(text):
    """Apply French typography, with no-break spaces in numbers and before their units."""
    text = re.sub(r"(?<=\d) (?=\d{3}\b)", NARROW_NBSP, text)
    text = re.sub(r"(?<=\d) (?=%|€)|(?<=n°) ", NO_BREAK_SPACE, text)
    return typographic(text, autoescape=False)


def add_page(parent, author, model, title, slug, introduction, *, published_at=None, **fields):
    """Create and return a child page whose introduction is also its search description."""
    page = model(
        title=apply_typography(title),
        slug=slug,
        introduction=apply_typography(introduction),
        search_description=apply_typography(introduction)[:160],
        owner=author,
        first_published_at=published_at,
        last_published_at=published_at,
        **fields,
    )
    return parent.add_child(instance=page)


def build_paragraph(html):
    return ("paragraph", apply_typography(html))


def build_medical_warning():
    """Return the one warning that a page about care carries in addition to the site's banner."""
    return ("callout", {"tone": "warning", "title": "", "text": f"<p>{apply_typography(NOT_FOR_CARE)}</p>"})


def build_tip(title, text):
    return (
        "callout",
        {"tone": "info", "title": apply_typography(title), "text": f"<p>{apply_typography(text)}</p>"},
    )


def build_source(text):
    """Return the callout block that cites the source of a real fact."""
    return build_tip("Source", text)


def build_quote(text, author):
    return ("quote", {"text": apply_typography(text), "author": author})


def build_timeline(*entries):
    """Return a timeline block from (date, title, text) entries."""
    return (
        "timeline",
        [
            {"date": day, "title": apply_typography(title), "text": f"<p>{apply_typography(text)}</p>"}
            for day, title, text in entries
        ],
    )


def build_link(page, label):
    return f'<a linktype="page" id="{page.pk}">{label}</a>'
