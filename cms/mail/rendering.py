"""Rendering of an e-mail template into a subject, an HTML body and a plain-text body."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from html import unescape

from django.conf import settings
from django.template.loader import render_to_string

from cms.core.french import spell_out_greeting
from cms.mail import identity
from cms.mail.plain_text import html_to_plain_text
from cms.mail.rules import clean_header_text


@dataclass(frozen=True)
class RenderedEmail:
    subject: str
    text: str
    html: str


def render_email(template: str, context: Mapping[str, object]) -> RenderedEmail:
    """Render an e-mail template, which extends cms/mail/emails/base.html.

    The subject is also the heading at the top of both bodies. The plain text is derived from the HTML.
    """
    full_context = {
        **context,
        "identity": identity.get_current_identity(),
        "demo": settings.DEMO,
        "site_url": settings.SITE_URL,
    }
    subject = clean_header_text(unescape(render_to_string(template, full_context | {"part": "subject"})))
    html = spell_out_greeting(
        render_to_string(template, full_context | {"part": "body", "heading": subject}).lstrip()
    )
    return RenderedEmail(subject, html_to_plain_text(html), html)
