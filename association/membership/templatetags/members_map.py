"""The template tag of the members' map, a section of the site, whose app cannot import this one."""

from django import template

from association.membership.directory.models import MembersPage
from association.membership.models import College
from cms.core.shared_cache import cached
from cms.site.pages.sections.site_sections import get_section_page

register = template.Library()


@register.simple_tag(takes_context=True)
def members_summary(context) -> dict | None:
    """Return the number of members and the URL of their directory, or None without either."""
    page = get_section_page(context["request"], MembersPage)
    if page is None:
        return None
    total = cached(
        "member count", lambda: sum(college.member_count for college in College.objects.with_member_count())
    )
    return {"url": page.get_url(context["request"]), "total": total} if total else None
