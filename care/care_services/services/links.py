"""The link by which an address keeps its services: one for all of them, without an account."""

import secrets
from datetime import timedelta

from django.core import signing
from django.urls import reverse

from association.records.dated import today
from care.models import KeeperLink
from cms.keys import carried_by

SALT = "care.keeper"
LINK_LASTS = timedelta(days=90)


def link_for(address):
    """The KeeperLink of an address, kept for 90 days from now; each path_of() it opens for 90 days."""
    link, _ = KeeperLink.objects.update_or_create(
        address=address.lower(),
        defaults={"sent_on": today()},
        create_defaults={"link_key": secrets.token_hex(16)},
    )
    return link


def path_of(link):
    return reverse("care_keep", args=[signing.dumps([link.pk, link.link_key], salt=SALT)])


def link_of(token):
    """The KeeperLink of a token, or None: damaged, or too old."""
    key, link_key = carried_by(token, SALT, LINK_LASTS) or (None, "")
    return KeeperLink.objects.filter(pk=key, link_key=link_key).first()


def forget_old_links():
    KeeperLink.objects.filter(sent_on__lt=today() - LINK_LASTS).delete()
