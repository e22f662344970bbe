"""Helpers that read what the observatory shows, computes and sends."""

import json
import re
from html import unescape

from cms.mail.models import Message
from observatory.indicators.figures import IndicatorFigure, YearMeasurements
from observatory.models import Indicator
from observatory.reports.content import serialize_figure
from tests.care.helpers import normalise_spaces
from tests.cms.backoffice.helpers import get_html


def get_page_text(client, address, query=None):
    return " ".join(unescape(re.sub("<[^>]*>", " ", get_html(client.get(address, query)))).split())


def get_emails(kind):
    return list(Message.objects.filter(kind=f"observatory.{kind}"))


def get_figure(code, year=2026):
    return IndicatorFigure(
        Indicator.objects.get(code=code), YearMeasurements(year), YearMeasurements(year - 1)
    )


def get_printed_fields(code: str, year: int = 2026) -> dict:
    """Return a figure as an edition stores it, with plain spaces."""
    fields = serialize_figure(get_figure(code, year))
    return {
        name: normalise_spaces(value) if isinstance(value, str) else value for name, value in fields.items()
    }


def build_rich_text_data(text):
    """Return what the rich text editor posts for a paragraph."""
    return json.dumps({"blocks": [{"key": "a", "type": "unstyled", "text": text}], "entityMap": {}})
