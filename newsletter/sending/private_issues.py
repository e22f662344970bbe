"""The online copy of an issue that has no public page, for whoever has the link in its e-mail."""

import re
from uuid import UUID

from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404
from django.urls import path
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe

from cms.mail.preview import make_preview_response
from newsletter.issues.email import EmailContent, personalize_email
from newsletter.sending.models import Campaign

#: Matches the paragraphs of the footer that only make sense for one recipient.
PERSONAL_FOOTER_PATTERN = re.compile(
    r'<p>Vous recevez [^<]*\[\[pourquoi]]\.</p>|<p><a href="\[\[preferences]]">.*?</p>', re.DOTALL
)
#: Matches the link to the online copy, at the top of the e-mail.
ONLINE_LINK_PATTERN = re.compile(r'<a href="[^"]*"[^>]*>Lire cette newsletter sur le site</a>')


@require_safe
@never_cache
def read_private_issue(request: HttpRequest, key: UUID) -> HttpResponse:
    """Show the e-mail as it left. The link is the same for all recipients, so it names nobody."""
    campaigns = Campaign.objects.filter(is_public=False).exclude(released_at=None)
    campaign = get_object_or_404(campaigns, private_key=key)
    html = PERSONAL_FOOTER_PATTERN.sub("", campaign.html)
    html = ONLINE_LINK_PATTERN.sub("", html)
    content = EmailContent(campaign.subject, campaign.preheader, html, campaign.text)
    response = make_preview_response(personalize_email(content, {}))
    response["X-Robots-Tag"] = "noindex, noarchive"
    return response


urlpatterns = [path("<uuid:key>/", read_private_issue, name="newsletter_private_issue")]
