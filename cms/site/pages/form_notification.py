"""The e-mail that notifies the network of a form submission, which is then read in the back office."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.conf import settings
from django.urls import reverse

from cms.mail import identity, services

if TYPE_CHECKING:
    from wagtail.contrib.forms.models import FormSubmission

    from cms.mail.models import Message
    from cms.site.pages.models import FormPage


FORM_SUBMISSION_KIND = "pages.form_answer"


def notify_network(*, page: FormPage, submission: FormSubmission) -> Message | None:
    """E-mail a link to the submissions to the form's recipient, or else to the network's address.

    The e-mail contains none of the submitted data, which would remain in mailboxes after its erasure.

    Returns:
        The message, or None if there is no recipient.
    """
    recipient = page.to_address or identity.get_current_identity().email
    if not recipient:
        return None
    path = reverse("wagtailforms:list_submissions", args=[page.pk])
    return services.queue_email(
        kind=FORM_SUBMISSION_KIND,
        to=recipient,
        template="pages/form_answer",
        context={"page": page, "answers_url": settings.SITE_URL + path},
        key=f"{FORM_SUBMISSION_KIND}:{submission.pk}",
    )
