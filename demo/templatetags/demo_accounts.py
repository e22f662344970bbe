"""The template tag that lists the demo's accounts on the sign-in page."""

from django import template
from django.conf import settings

from cms.core.demonstration import DEMO_PASSWORD
from demo.association.people.staff import ESPACE_SIGN_INS, STAFF_SIGN_INS

register = template.Library()


@register.simple_tag
def get_demo_accounts() -> dict[str, object]:
    """Return the demo's public password and its accounts by group, or nothing on a real site.

    The buttons submit the ordinary sign-in form, so there is no other way in that could be left open.
    """
    if not settings.DEMO:
        return {}
    groups = {"Équipe du réseau": STAFF_SIGN_INS, "Adhérents et professionnels": ESPACE_SIGN_INS}
    return {"password": DEMO_PASSWORD, "groups": groups}
