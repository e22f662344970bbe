"""Wagtail hooks that add working groups to the back office."""

from django.templatetags.static import static
from django.utils.html import format_html
from wagtail import hooks

from association.groups.backoffice import reports as reports
from association.groups.backoffice.groups import groups
from association.groups.backoffice.meetings import meetings
from association.groups.backoffice.roles import roles


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [groups, roles, meetings]


@hooks.register("insert_global_admin_css")
def roll_call_css():
    return format_html('<link rel="stylesheet" href="{}">', static("association/meetings/roll-call.css"))
