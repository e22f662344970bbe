"""A sentinel's personal link: it opens whatever cycle takes answers, as long as they are in office."""

from datetime import timedelta

from django.core import signing

from association.people.services.hearsay_links import hearsay_prints, opens_still
from cms.keys import carried_by
from observatory.models import Sentinel

SALT = "observatory.sentinel"
LASTS = timedelta(days=60)


def token_of(sentinel):
    return signing.dumps([sentinel.pk, sentinel.link_key, *hearsay_prints(sentinel.person)], salt=SALT)


def sentinel_of(token):
    """The Sentinel of a token, or None: damaged, too old, or no longer in office."""
    key, link_key, *prints = carried_by(token, SALT, LASTS) or (None, "")
    found = (
        Sentinel.objects.serving()
        .select_related("person", "organisation")
        .filter(pk=key, link_key=link_key)
        .first()
    )
    return found if found and opens_still(found.person, prints) else None
