"""Figures in the rich text editor: it shows their values, whereas the stored text holds placeholders."""

import re

from django.utils.html import format_html
from draftjs_exporter.dom import DOM
from wagtail import hooks
from wagtail.admin.rich_text.converters.html_to_contentstate import InlineEntityElementHandler
from wagtail.admin.rich_text.editors.draftail.features import EntityFeature

from cms.core.rich_text import html_to_text
from observatory.reports import rules

FIGURE_PATTERN = re.compile(r'<span data-figure="([^"]*)">(.*?)</span>', re.DOTALL)


class FigureHandler(InlineEntityElementHandler):
    mutability = "IMMUTABLE"

    def get_attribute_data(self, attrs):
        return {"code": attrs["data-figure"]}


@hooks.register("register_rich_text_features")
def register_figure_feature(features):
    feature = EntityFeature({"type": "FIGURE", "attributes": ["code"]}, js=["observatory/reports/figures.js"])
    features.register_editor_plugin("draftail", "report-figure", feature)
    features.register_converter_rule(
        "contentstate",
        "report-figure",
        {
            "from_database_format": {"span[data-figure]": FigureHandler("FIGURE")},
            "to_database_format": {
                "entity_decorators": {
                    "FIGURE": lambda props: DOM.create_element(
                        "span", {"data-figure": props["code"]}, props["children"]
                    )
                }
            },
        },
    )


def show_figures(text: str, figures: dict[str, dict]) -> str:
    """Convert a stored text for the editor. A placeholder that has no value is shown as it is."""

    def show(match):
        placeholder = match[1]
        value = rules.quote_figure(placeholder, figures)
        if not value:
            return match[0]
        return format_html('<span data-figure="{}">{}</span>', placeholder, value)

    return rules.PLACEHOLDER_PATTERN.sub(show, text)


def restore_placeholders(html: str) -> str:
    """Convert the editor's text for storage. One without any word becomes ""."""
    text = FIGURE_PATTERN.sub(
        lambda match: f"<b>[[{match[1]}]]</b>" if "<b>" in match[2] else f"[[{match[1]}]]", html
    )
    return text if html_to_text(text) else ""
