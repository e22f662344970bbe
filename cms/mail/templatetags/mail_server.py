"""A template tag for pages that announce an e-mail on a site that may have no mail server."""

from django import template

from cms.mail.transports import is_sending_disabled

register = template.Library()


@register.simple_tag
def without_mail_server() -> str:
    """Return a notice that the e-mail will not be sent, or "" if the site has a mail server."""
    return (
        "L’envoi d’e-mails est désactivé sur ce site : cet e-mail ne sera pas envoyé."
        if is_sending_disabled()
        else ""
    )
