"""Helpers to inspect generated e-mails."""

import re

from cms.mail.models import Message


def get_emails_to(address):
    """Return the messages to an e-mail address, oldest first."""
    return list(Message.objects.filter(address=address.lower()).order_by("pk"))


def extract_link(message, path):
    """Return the path of the first link that starts with `path` in the text part of a message."""
    match = re.search(rf"https?://[^/\s]+({re.escape(path)}\S*)", message.text)
    assert match, f"No link to {path} in: {message.text}"
    return match[1]
