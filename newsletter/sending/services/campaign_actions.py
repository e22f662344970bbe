"""Services that approve, schedule, pause, resume and cancel a campaign."""

from __future__ import annotations

import logging
from collections.abc import Collection
from datetime import datetime, timedelta
from typing import TYPE_CHECKING

from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils import timezone
from django.utils.text import Truncator
from wagtail.models import Page

from cms.core import audit
from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_record
from newsletter.issues.email import sign_email_files
from newsletter.issues.models import IssuePage
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import CAMPAIGN_TRANSITIONS, CampaignAction, is_action_allowed
from newsletter.sending.services.preparing import (
    prepare_campaign,
    render_checked_email,
    reselect_waiting_recipients,
    select_recipients,
)
from newsletter.sending.services.safeguards import pause_automatically
from newsletter.sending.tracked_links import store_links

if TYPE_CHECKING:
    from association.people.models import User
    from cms.backoffice.models import SavedList


logger = logging.getLogger(__name__)
State = Delivery.State
#: How long the e-mail of a private campaign opens its pictures and documents.
PRIVATE_FILES_LIFETIME = timedelta(days=3650)


@transaction.atomic
def send_issue(
    *,
    issue: IssuePage,
    saved_lists: Collection[SavedList] = (),
    excluded_lists: Collection[SavedList] = (),
    lists: Collection[str] | None = None,
    scheduled_at: datetime | None = None,
    user: User | None = None,
) -> Campaign:
    """Send the latest draft of an issue now, or schedule it. This replaces any earlier schedule.

    Raises:
        BusinessRuleError: Somebody else locked the issue. See also prepare_campaign() and
            apply_campaign_action().
    """
    if issue.locked and issue.locked_by != user:
        raise BusinessRuleError("Ce numéro est verrouillé par une autre personne : déverrouillez-le d’abord.")
    for earlier in issue.campaigns.select_for_update(of=("self",)).filter(state=Campaign.State.SCHEDULED):
        apply_campaign_action(campaign=earlier, action=CampaignAction.CANCEL, user=user)
    draft = issue.get_latest_revision_as_object()
    campaign = prepare_campaign(
        issue=draft, saved_lists=saved_lists, excluded_lists=excluded_lists, lists=lists, user=user
    )
    action = CampaignAction.SCHEDULE if scheduled_at else CampaignAction.APPROVE
    return apply_campaign_action(campaign=campaign, action=action, scheduled_at=scheduled_at, user=user)


@transaction.atomic
def start_campaign(campaign: Campaign) -> None:
    """Select the recipients of a locked campaign that has waited, for its time or in a pause, and release it.

    Raises:
        BusinessRuleError: The recipients cannot be selected, or the issue cannot be released.
    """
    if campaign.released_at:
        reselect_waiting_recipients(campaign)
    else:
        select_recipients(campaign)
    release_campaign(campaign)


@transaction.atomic
def release_campaign(campaign: Campaign) -> None:
    """Make the latest draft of a campaign's issue its e-mail, unless this was done already.

    A public campaign publishes that draft. The e-mail of any other has a private link and signed file URLs.

    Raises:
        BusinessRuleError: The issue was withdrawn from the site, or fails a preflight check.
    """
    lock_record(campaign.issue_id, Page.objects)
    issue = IssuePage.objects.get(pk=campaign.issue_id)
    if not campaign.released_at and not issue.newsletter.has_public_form:
        campaign.is_public = False  # The newsletter may have been closed since the sending was confirmed.
    _check_not_withdrawn(campaign, issue)
    if campaign.released_at:
        return
    draft = issue.get_latest_revision_as_object()
    now = timezone.now()
    if campaign.is_public:
        content = render_checked_email(draft, now)
        if not issue.live or issue.has_unpublished_changes:
            _publish_draft(draft, campaign.approved_by)
    else:
        content = render_checked_email(draft, now, campaign.private_url)
        # The end is fixed, so that a campaign released again after a restore has the same links.
        files_end_at = campaign.created_at.replace(microsecond=0) + PRIVATE_FILES_LIFETIME
        content = sign_email_files(content, files_end_at - timezone.now(), is_draft=False)
        IssuePage.objects.filter(pk=issue.pk, first_published_at=None).update(first_published_at=now)
    campaign.subject = content.subject
    campaign.preheader = content.preheader
    campaign.html = content.html
    campaign.text = content.text
    campaign.released_at = now
    campaign.save(update_fields=["is_public", "subject", "preheader", "html", "text", "released_at"])
    store_links(campaign)


def _publish_draft(draft: IssuePage, user: User | None) -> None:
    draft.go_live_at = None
    try:
        draft.save_revision(user=user).publish(user=user, skip_permission_checks=True)
    except ValidationError as error:
        raise BusinessRuleError(" ".join(error.messages)) from error


def _check_not_withdrawn(campaign: Campaign, issue: IssuePage) -> None:
    if campaign.is_public and not issue.live and issue.has_been_on_site():
        raise BusinessRuleError(
            "Ce numéro n’est plus publié : le lien « Voir en ligne » ne fonctionnerait pas. "
            "Publiez-le de nouveau."
        )


def check_action_allowed(campaign: Campaign, action: CampaignAction) -> None:
    """Raise BusinessRuleError if the state of a campaign does not allow an action."""
    # A restore undid its start. It cannot be settled if its lists can no longer be read.
    is_start_undone = campaign.state == Campaign.State.SETTLING and not campaign.released_at
    if is_start_undone and action == CampaignAction.CANCEL:
        return
    if not is_action_allowed(campaign.state, action):
        raise BusinessRuleError(f"Cet envoi est maintenant « {campaign.get_state_display().lower()} ».")


@transaction.atomic
def apply_campaign_action(
    *,
    campaign: Campaign,
    action: CampaignAction,
    user: User | None = None,
    scheduled_at: datetime | None = None,
) -> Campaign:
    """Apply an action to a campaign, add it to the audit log, and return the updated campaign.

    A pause or a cancellation takes effect before the next e-mail of each SMTP connection.

    Args:
        scheduled_at: The aware start time, when scheduling.

    Raises:
        BusinessRuleError: The state does not allow the action, or the issue cannot be released.
    """
    campaign = lock_record(campaign, full=True)
    check_action_allowed(campaign, action)
    if action in (CampaignAction.APPROVE, CampaignAction.SCHEDULE):
        _check_not_withdrawn(campaign, campaign.issue)
        campaign.approved_by = user
        campaign.approved_at = timezone.now()
        campaign.scheduled_at = scheduled_at
        if not campaign.deliveries.filter(is_in_first_batch=True).exists():
            campaign.remaining_start_at = campaign.approved_at
    if action in (CampaignAction.APPROVE, CampaignAction.SCHEDULE, CampaignAction.RESUME):
        campaign.failures_reviewed_at = timezone.now()
        campaign.pause_reason = ""
    has_waited = campaign.state in (Campaign.State.SCHEDULED, Campaign.State.PAUSED)
    campaign.state = CAMPAIGN_TRANSITIONS[action][1]
    if action == CampaignAction.SCHEDULE:
        # Today's list only showed that somebody would receive the issue.
        campaign.deliveries.all().delete()
        campaign.candidate_count = 0
    if campaign.state == Campaign.State.SENDING:
        if has_waited:
            start_campaign(campaign)
        else:
            release_campaign(campaign)
    if action == CampaignAction.CANCEL:
        campaign.ended_at = timezone.now()
        campaign.deliveries.filter(state__in=(State.QUEUED, State.CLAIMED)).update(
            state=State.CANCELLED, lease_owner="", lease_until=None
        )
    campaign.save()
    audit.record(campaign, f"sending.{action}", user=user)
    return campaign


def check_in_first_batch(campaign: Campaign) -> None:
    """Raise BusinessRuleError unless a campaign is still limited to its first batch."""
    if not campaign.is_in_first_batch:
        raise BusinessRuleError("L’envoi à tous les destinataires a déjà commencé.")


@transaction.atomic
def send_to_all_now(*, campaign: Campaign, user: User | None = None) -> Campaign:
    """Start sending to the remaining recipients, without waiting for the delay after the first batch.

    Raises:
        BusinessRuleError: The campaign is not in its first batch.
    """
    campaign = lock_record(campaign)
    check_in_first_batch(campaign)
    campaign.remaining_start_at = timezone.now()
    campaign.save(update_fields=["remaining_start_at"])
    audit.record(campaign, "sending.open", user=user)
    return campaign


@transaction.atomic
def start_due_campaigns(now: datetime | None = None) -> int:
    """Start the scheduled campaigns that are due, and return their number.

    A campaign that cannot start is paused at once, and its issue stays a draft.
    """
    due = Campaign.objects.filter(state=Campaign.State.SCHEDULED, scheduled_at__lte=now or timezone.now())
    campaigns = list(due.select_for_update(of=("self",)))
    for campaign in campaigns:
        campaign.state = Campaign.State.SENDING
        campaign.save(update_fields=["state"])
        try:
            start_campaign(campaign)
        except BusinessRuleError as error:
            pause_automatically(campaign, Truncator(str(error)).chars(300))
        except Exception:  # The other campaigns must still start.
            logger.exception("Un envoi programmé n’a pas pu démarrer (%s)", campaign.pk)
            pause_automatically(campaign, "Une erreur technique a empêché le départ du numéro.")
    return len(campaigns)


@transaction.atomic
def pause_approved_campaigns(reason: str) -> None:
    """Pause every scheduled or running campaign. A scheduled one loses its time: it starts when resumed."""
    scheduled = Campaign.objects.filter(state=Campaign.State.SCHEDULED)
    scheduled.update(state=Campaign.State.SENDING, scheduled_at=None)
    for campaign in Campaign.objects.filter(state=Campaign.State.SENDING):
        pause_automatically(campaign, reason)
