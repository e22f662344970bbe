"""Helpers to drive the meeting console and read the text of its pages."""

import re
from html import unescape

from django.urls import reverse

#: The headers that htmx adds to the console's requests.
HTMX = {"HX-Request": "true"}


def console_url(meeting, name="console"):
    return reverse(f"console:{name}", args=[meeting.pk])


def get_page_text(response):
    """Assert that the status is 200 and return the text of the page without its markup."""
    assert response.status_code == 200
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", response.text)).split())


def submit_show_of_hands(client, address, typed):
    """Submit a show-of-hands count and return the text of the response."""
    return get_page_text(client.post(address, typed, headers=HTMX))


def post_check_in(client, meeting, typed, **data):
    """Submit a name or a badge code to the check-in form and return the text of the response."""
    return get_page_text(client.post(console_url(meeting, "presence"), {"q": typed, **data}, headers=HTMX))
