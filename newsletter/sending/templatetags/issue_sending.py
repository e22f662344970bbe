"""Template tags for the two panels of the issue editor that show its sending."""

from collections import Counter
from typing import Any

from django import template
from django.utils.html import format_html

from cms.backoffice.views.base import AuthenticatedRequest
from cms.backoffice.views.inspection import TableSection, get_transition_buttons
from cms.core.french import agree, format_thousands
from newsletter.audiences.backoffice.list_picker import DELETED_KEY
from newsletter.audiences.services.recipients import get_mailing_lists
from newsletter.issues.models import IssuePage
from newsletter.issues.preflight import run_preflight_checks
from newsletter.sending.backoffice.campaigns import ProgressSection, campaigns, get_campaign_notices
from newsletter.sending.backoffice.issue_editor import SendingForm, TestRecipientsForm
from newsletter.sending.models import Campaign
from newsletter.sending.services.past_campaigns import get_latest_campaign_per_audience
from newsletter.sending.services.progress import get_campaign_progress
from newsletter.sending.services.results import get_campaign_results
from newsletter.sending.tracked_links import get_links_with_clicks

register = template.Library()
#: The singular and the plural that follow each total.
RESULT_LABELS = {
    "delivered": ("délivré", "délivrés"),
    "clicks": ("clic", "clics"),
    "bounced": ("rebond", "rebonds"),
    "opt_outs": ("désabonnement", "désabonnements"),
    "complaints": ("plainte", "plaintes"),
}


def _get_unfinished_campaign(issue: IssuePage) -> Campaign | None:
    return Campaign.objects.filter(issue=issue.pk).exclude(state__in=Campaign.State.final()).first()


def _get_audience_choices(campaign: Campaign) -> dict[str, Any]:
    choices = {"recipients": list(campaign.lists), "excluded": []}
    for row in campaign.saved_lists.all():
        choices["excluded" if row.is_excluded else "recipients"].append(row.saved_list_id or DELETED_KEY)
    return choices


@register.inclusion_tag("newsletter/sending/backoffice/issue_status.html")
def issue_status(issue: IssuePage, request: AuthenticatedRequest) -> dict:
    """Show the campaign in progress with its actions, then the totals of all the campaigns of an issue."""
    user = request.user
    context: dict = {"can_view_reports": user.has_perm("sending.view_campaign")}
    if current := _get_unfinished_campaign(issue):
        context |= {
            "current": current,
            "notices": get_campaign_notices(current, user),
            "actions": get_transition_buttons(campaigns, current, user),
        }
        if current.is_readable_by(user):
            context["progress"] = ProgressSection(current, get_campaign_progress(current))
    released = Campaign.objects.filter(issue=issue.pk).exclude(released_at=None).defer("html", "text")
    context["sent"] = list(released.prefetch_related("saved_lists"))
    if not context["sent"]:
        return context
    sent = list(released.readable_by(user).select_related("issue"))
    context["has_hidden_results"] = len(sent) < len(context["sent"])
    if not sent:
        return context
    results = get_campaign_results(sent).values()
    totals = {name: sum(getattr(result, name) for result in results) for name in RESULT_LABELS}
    clicks: Counter[str] = Counter()
    labels = {}
    for link in get_links_with_clicks(sent):
        clicks[link.url] += link.clicks
        labels[link.url] = str(link)
    rows = [
        [format_html('<a href="{}">{}</a>', url, labels[url]), format_thousands(number)]
        for url, number in clicks.most_common()
    ]
    return context | {
        "totals": [(agree(total, *RESULT_LABELS[name]), total) for name, total in totals.items()],
        "scanner_clicks": sum(result.scanner_clicks for result in results),
        "clicks": TableSection("Clics par lien", ["Lien", "Clics"], rows),
    }


@register.inclusion_tag("newsletter/sending/backoffice/issue_sending.html")
def issue_sending(issue: IssuePage, request: AuthenticatedRequest) -> dict:
    """Show the problems of the saved draft, and the fields that test, send or schedule it.

    The fields start from the request, or else from the schedule, the saved choices or the usual audience.
    """
    draft = IssuePage.objects.get(pk=issue.pk).get_latest_revision_as_object()
    newsletter = draft.newsletter
    current = _get_unfinished_campaign(issue)
    choices = request.POST or request.GET
    initial: dict[str, Any]
    if "scheduled_at" in choices:
        initial = {name: choices.getlist(name) for name in ("recipients", "excluded")}
        initial["scheduled_at"] = choices["scheduled_at"]
    elif draft.sending_choices and not current:
        initial = draft.sending_choices
    elif usual := current or next(iter(get_latest_campaign_per_audience(newsletter)), None):
        initial = _get_audience_choices(usual) | {"scheduled_at": current.scheduled_at if current else None}
    else:
        initial = {"recipients": get_mailing_lists(newsletter)}
    form = SendingForm(initial=initial, newsletter=newsletter, user=request.user)
    return {
        "problems": run_preflight_checks(draft),
        "test_form": TestRecipientsForm(
            initial={"test_to": request.user.email}, use_required_attribute=False
        ),
        "form": form,
        "is_running": current is not None and current.state != Campaign.State.SCHEDULED,
        "was_sent": Campaign.objects.filter(issue=issue.pk).exclude(released_at=None).exists(),
    }
