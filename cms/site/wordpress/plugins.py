"""Recognition of the content that a plugin displayed, and that the export does not let us rebuild.

A mark takes its place. A post that has one stays a draft, and cannot be published until the mark is erased.
"""

import re
from collections.abc import Callable
from html import escape

from cms.site.wordpress.wxr import Post

MARK_START = "[à compléter : "
#: A Gutenberg block that has no saved HTML, <!-- wp:latest-posts {"postsToShow":3} /-->, or only empty tags.
EMPTY_BLOCK_PATTERN = re.compile(
    r"<!-- wp:(?!tribe/event-)(?:([\w/-]+) (?:\{[^>]*\} )?/-->"
    r"|([\w-]+/[\w-]+) (?:\{[^>]*\} )?-->(?:\s|</?(?:div|span|p|section|figure)\b[^<>]*>)*<!-- /wp:\2 -->)"
)
#: The modules and blocks that a page does not miss: ornaments, sharing buttons, a table of contents.
DECORATION_PATTERN = re.compile(
    r"(^|[/_-])(toc|table-of-contents?|share|sharing|social|addtoany|related|breadcrumbs?|icons?|anchor"
    r"|clear|gap|hr|br|spacer|separator|divider|column|container|row)($|[_-])|^tribe/"
)
#: The custom fields in which page builders keep a whole page.
BUILDER_FIELDS = {
    "_elementor_data": "Elementor",
    "panels_data": "SiteOrigin",
    "_fl_builder_data": "Beaver Builder",
    "_bricks_page_content_2": "Bricks",
    "ct_builder_shortcodes": "Oxygen",
    "_ct_builder_shortcodes": "Oxygen",
    "_breakdance_data": "Breakdance",
    "mfn-page-items": "BeBuilder",
}
#: The widgets that Elementor leaves out of the plain copy of a page, which is what we import.
ELEMENTOR_WIDGET_PATTERN = re.compile(
    r'"widgetType":"(form|posts|portfolio|template|global|loop-grid|loop-carousel|wp-widget-[\w-]{1,60})"'
)


def mark_loss(subject: str, warn: Callable[[str], None]) -> str:
    """Report a loss, given its French subject such as "le module « x »", and return its mark as HTML."""
    subject = subject.replace("[", "(").replace("]", ")")
    sentence = f"{subject} n’est pas repris"
    warn(f"{sentence[0].upper()}{sentence[1:]}.")
    return f"{MARK_START}{escape(sentence, quote=False)}]"


def mark_empty_blocks(html: str, warn: Callable[[str], None]) -> str:
    """Mark the empty blocks of plugins, and the missing reusable ones. Report those of WordPress itself."""

    def mark(match: re.Match[str]) -> str:
        name = match[1] or match[2]
        if name == "block":
            return f"<p>{mark_loss('un bloc réutilisable, absent de l’export,', warn)}</p>"
        if "/" in name and not DECORATION_PATTERN.search(name):
            subject = f"le bloc « {name} »"
            return f"<p>{mark_loss(subject, warn)}</p>"
        warn(f"Le bloc « {name} » n’a pas d’équivalent : il n’est pas repris.")
        return match[0]

    return EMPTY_BLOCK_PATTERN.sub(mark, html)


def mark_forms(html: str, warn: Callable[[str], None]) -> str:
    """Put a mark before each form that is saved as HTML. The converter removes the form itself."""
    return re.sub(r"<form\b", lambda form: f"<p>{mark_loss('un formulaire', warn)}</p>{form[0]}", html)


def mark_custom_fields(post: Post, warn: Callable[[str], None]) -> str:
    """Return the marks of what a plugin displayed from the custom fields of a post, not from its text."""
    if post.content:
        is_elementor = post.get_meta("_elementor_edit_mode") == "builder"
        names = ELEMENTOR_WIDGET_PATTERN.findall(post.get_meta("_elementor_data")) if is_elementor else []
        subjects = [f"le module « {name} » d’Elementor" for name in dict.fromkeys(names)]
    else:
        builders = [name for key, name in BUILDER_FIELDS.items() if post.get_meta(key) not in ("", "[]")]
        if post.has_acf_fields:
            builders.append("ACF")
        subjects = [f"le contenu composé avec {name}" for name in builders]
    return "".join(f"<p>{mark_loss(subject, warn)}</p>" for subject in subjects)
