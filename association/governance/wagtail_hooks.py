"""The Wagtail hooks that add the governance viewsets and stylesheet to the back office."""

from django.templatetags.static import static
from django.utils.html import format_html
from wagtail import hooks

from association.governance.bodies.backoffice import seats as backoffice_seats  # noqa: F401
from association.governance.bodies.backoffice.bodies import bodies
from association.governance.bodies.backoffice.mandates import mandates
from association.governance.bodies.backoffice.rule_sets import rule_sets
from association.governance.bodies.backoffice.seats import seats
from association.governance.bodies.signatories import get_signatories
from association.governance.meetings.backoffice import dashboard as meeting_cards  # noqa: F401
from association.governance.meetings.backoffice import next_meetings as next_meetings
from association.governance.meetings.backoffice.viewset import meetings
from association.governance.meetings.console import links as console_links  # noqa: F401 (registers by being imported)
from association.governance.meetings.console import urls as console_urls  # noqa: F401
from association.governance.prefecture.backoffice import declarations
from association.governance.register.backoffice import register_viewset
from association.governance.votes.backoffice.viewset import resolution_viewset


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [meetings, resolution_viewset, register_viewset, bodies, seats, mandates, rule_sets, declarations]


@hooks.register("get_network_signatory")
def get_first_signatory() -> str:
    """Return the name and office to print on a member's statement, the president's first, or ""."""
    return str(next(iter(get_signatories().values()), ""))


@hooks.register("insert_global_admin_css")
def seats_css():
    return format_html('<link rel="stylesheet" href="{}">', static("association/governance/bodies/seats.css"))
