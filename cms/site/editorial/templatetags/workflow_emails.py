"""A template tag that renders Wagtail's workflow e-mails with the project's own e-mail layout."""

from django import template
from django.conf import settings
from django.urls import reverse
from django.utils.safestring import mark_safe

from cms.mail.rendering import render_email

register = template.Library()


@register.simple_tag(takes_context=True)
def workflow_email(context: template.Context, name: str, part: str) -> str:
    """Render one part ("subject", "text" or "html") of cms/site/editorial/emails/<name>.html."""
    page = context["page"]
    state = page.current_workflow_state
    requester = state.requested_by if state else None
    rendered = render_email(
        f"cms/site/editorial/emails/{name}.html",
        {
            "first_name": context["user"].first_name,
            "title": page.get_admin_display_title(),
            "kind": page._meta.verbose_name,
            "comment": context.get("comment", ""),
            "by": requester.get_full_name() if requester else None,
            "go_live_at": page.go_live_at if not page.live else None,
            "published_url": page.full_url if page.live else "",
            "address": f"{settings.SITE_URL}{reverse('wagtailadmin_pages:edit', args=[page.pk])}",
        },
    )
    return mark_safe(getattr(rendered, part))  # noqa: S308 (each part is escaped as it needs)
