"""Drives the back-office screens of meetings."""

from django.urls import reverse

from tests.cms.backoffice.helpers import get_actions, get_html


def meeting_action_url(meeting, slug):
    return reverse(f"meeting:{slug}", args=[meeting.pk])


def get_meeting_detail(client, meeting):
    return get_html(client.get(meeting_action_url(meeting, "inspect")))


def get_action_labels(client, meeting):
    """Return the labels of the actions on the meeting's detail page."""
    return [action["label"] for action in get_actions(client.get(meeting_action_url(meeting, "inspect")))]


def build_post_data(fields, changes):
    """Return the POST data of these form fields with the changes applied. None means unchecked."""
    data = {field.html_name: field.value() for field in fields} | changes
    return {name: value for name, value in data.items() if value is not None and value is not False}
