"""Comments on a draft, and the answers of its reviewers, are e-mailed only to who may still edit it.

Wagtail writes to any open account that once followed the page, and that of former staff stays open.
"""

from functools import wraps

from wagtail.admin.mail import EmailNotificationMixin
from wagtail.admin.views.pages import edit
from wagtail.models import Page


def still_edits(user, page):
    """Whether an account works in the back office today, and may edit a page there (None: any will do)."""
    if not user.works_in_back_office:
        return False
    return not isinstance(page, Page) or page.permissions_for_user(user).can_edit()


def write_to_editors_only():
    """Filter the recipients of Wagtail's two kinds of notifications. Called once, at start-up."""
    send, recipients = edit.send_notification, EmailNotificationMixin.get_valid_recipients

    @wraps(send)
    def send_notification(users, notification, context):
        return send([one for one in users if still_edits(one, context["page"])], notification, context)

    @wraps(recipients)
    def get_valid_recipients(self, instance, **kwargs):
        page = getattr(instance, "content_object", None)  # a task has none: its group is written to
        return {one for one in recipients(self, instance, **kwargs) if still_edits(one, page)}

    edit.send_notification = send_notification
    EmailNotificationMixin.get_valid_recipients = get_valid_recipients
