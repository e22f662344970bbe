"""Rendering of an e-mail template into a subject, an HTML body and a plain-text body."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from functools import partial
from html import unescape

from django.conf import settings
from django.template.loader import render_to_string

from cms.core.french import spell_out_greeting
from cms.mail import identity
from cms.mail.openings import format_opening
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

    The frame reads two optional variables: `copy`, which marks the e-mail as the copy of another, and
    `organisation_page_url` (association.people.organisation_links).
    """
    sender = identity.get_current_identity()
    # A template calls only the function of the opening that it shows.
    openings = {name: partial(format_opening, text) for name, text in sender.openings.items()}
    full_context = {
        "copy": None,
        "organisation_page_url": "",
        **openings,
        **context,
        "identity": sender,
        "demo": settings.DEMO,
        "site_url": settings.SITE_URL,
    }
    subject = clean_header_text(unescape(render_to_string(template, full_context | {"part": "subject"})))
    html = spell_out_greeting(
        render_to_string(template, full_context | {"part": "body", "heading": subject}).lstrip()
    )
    if full_context["copy"]:
        subject = f"Copie : {subject}"
    return RenderedEmail(subject, html_to_plain_text(html), html)
