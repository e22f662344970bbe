"""The e-mails of a form submission: a notification to the network, and a confirmation to the visitor."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django import forms
from django.conf import settings
from django.urls import reverse

from cms.mail import identity, services

if TYPE_CHECKING:
    from wagtail.contrib.forms.models import FormSubmission

    from cms.mail.models import Message
    from cms.site.pages.models import FormPage


FORM_SUBMISSION_KIND = "pages.form_answer"
FORM_CONFIRMATION_KIND = "pages.form_confirmation"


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
        template="cms/site/pages/emails/form_answer.html",
        context={"page": page, "answers_url": settings.SITE_URL + path},
        key=f"{FORM_SUBMISSION_KIND}:{submission.pk}",
    )


def send_confirmation(*, page: FormPage, form: forms.Form) -> None:
    """E-mail the page's confirmation text to the address in the form's first e-mail field, if there is one.

    Anybody can type anybody's address, so the e-mail repeats nothing that the visitor wrote, not even a name.
    """
    emails = [
        answer for name, answer in form.cleaned_data.items() if type(form.fields[name]) is forms.EmailField
    ]
    if page.sends_confirmation and emails and emails[0]:
        services.queue_email(
            kind=FORM_CONFIRMATION_KIND,
            to=emails[0],
            template="cms/site/pages/emails/form_confirmation.html",
            context={"page": page},
        )
