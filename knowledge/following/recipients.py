"""Who is e-mailed about a followed page, and how staff are told of it."""

from typing import Any

from django.db.models import F, QuerySet
from django.utils.html import format_html
from django.utils.safestring import SafeString
from wagtail.admin.panels import Panel
from wagtail.models import Page

from cms.core.french import format_count
from cms.mail import opt_outs
from cms.site.pages.restrictions.page_restrictions import IsUnrestricted
from knowledge.following.models import Follower


def get_followers(page: Page) -> QuerySet[Follower]:
    """Return the followers of a page who confirmed their address."""
    return Follower.objects.filter(page=page.pk, confirmed_at__isnull=False)


def get_recipients(page: Page) -> list[Follower]:
    """Return the followers who may be e-mailed: no blocked address, and nobody if the page is restricted."""
    followers = list(get_followers(page).filter(IsUnrestricted(F("page"))).order_by("pk"))
    if not followers:
        return []
    blocked = opt_outs.get_opted_out(dict.fromkeys(follower.email for follower in followers))
    return [follower for follower in followers if follower.email not in blocked]


def describe_mailing(page: Page, subject: str) -> list[str]:
    """Return the sentence that warns an editor of the e-mails about to leave, or none if nobody follows.

    Args:
        subject: What they are told, such as « ce qui a changé ».
    """
    count = len(get_recipients(page))
    if not count:
        return []
    verbs = "suit cette page et recevra" if count == 1 else "suivent cette page et recevront"
    return [f"{format_count(count, 'personne')} {verbs} par e-mail {subject}."]


class FollowersPanel(Panel):
    """A panel of the page editor that says how many readers a new version is sent to."""

    class BoundPanel(Panel.BoundPanel):
        def is_shown(self) -> bool:
            return bool(self.instance.first_published_at)

        def render_html(self, parent_context: dict[str, Any] | None = None) -> SafeString:
            sentences = describe_mailing(self.instance, "ce qui change, si vous publiez une nouvelle version")
            text = sentences[0] if sentences else "Personne ne suit cette page par e-mail."
            return format_html('<p class="help-block help-info">{}</p>', text)
