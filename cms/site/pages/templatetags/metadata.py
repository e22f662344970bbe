"""The template tag that describes a public page to search engines and social networks."""

from html import unescape

from django import template
from django.template.loader import render_to_string
from django.utils.html import json_script
from django.utils.safestring import mark_safe
from wagtail.images.shortcuts import get_rendition_or_not_found

from cms.core.absolute_urls import absolute_url
from cms.site.pages.images.renditions import SHARE_IMAGE_SPEC
from cms.site.pages.images.share_card import get_share_card_url
from cms.site.pages.indexing.structured_data import describe_page
from cms.site.pages.models import HomePage

register = template.Library()


@register.simple_block_tag(takes_context=True)
def metadata(context: template.Context, content: str, title: str = "") -> str:
    """Render the description, canonical URL, link preview and structured data of the current page.

    The content of the tag is the description. A view served under a page, such as a course under the
    catalogue, is named by its last breadcrumb, and may give its own `structured_data` and
    `share_image` in the context.
    """
    request = context["request"]
    network = context["network"]
    page = context.get("page")
    url = absolute_url(request.path)
    description = unescape(content).strip()
    if page and request.path == page.get_url(request):
        title = page.seo_title or (network.name if isinstance(page, HomePage) else page.title)
    elif not title and (breadcrumbs := context.get("breadcrumbs")):
        title = breadcrumbs[-1][0]
    image_url = get_share_card_url(network)
    data = None
    if not getattr(request, "is_preview", False):  # A draft may be incomplete, and nobody shares it.
        image = context.get("share_image")
        if page and not image:
            image = page.metadata_image or page.get_body_image()
        if image:
            image_url = absolute_url(get_rendition_or_not_found(image, SHARE_IMAGE_SPEC).url)
        data = context.get("structured_data") or describe_page(page, network)
    values = {"name": title, "description": description, "url": url, "image": image_url}
    return render_to_string(
        "components/metadata.html",
        values
        | {"network": network, "page": page, "json_ld": _render_json_ld(values | data) if data else ""},
    )


def _render_json_ld(data: dict) -> str:
    script = json_script({"@context": "https://schema.org"} | {key: data[key] for key in data if data[key]})
    return mark_safe(script.replace("application/json", "application/ld+json", 1))  # noqa: S308 - it is escaped
