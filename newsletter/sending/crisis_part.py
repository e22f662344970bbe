"""The newsletter's role in crisis mode: one alert e-mail, sent at once to the chosen audiences.

The alert is an issue of the crisis newsletter, which is created on first use. Opting out of another
newsletter does not opt out of this one (see newsletter/audiences/services/recipients.py).
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from typing import TYPE_CHECKING

from django.conf import settings
from django.db.models import Count, Q, QuerySet
from django.utils.html import format_html
from wagtail.models import PageLogEntry

from cms.backoffice.link_permissions import get_current_user
from cms.core.errors import BusinessRuleError
from cms.core.french import format_large_count, format_thousands, french_date
from cms.site.editorial import crisis_kit
from cms.site.editorial.crisis_kit import Announcement, Audience, CrisisPart
from cms.site.editorial.models import Crisis, CrisisPage
from cms.site.pages.models import NetworkSettings
from cms.site.pages.sections.site_section_creation import get_or_create_section
from newsletter.audiences.backoffice.list_picker import (
    HIDDEN_COUNT_MESSAGE,
    SavedListsField,
    build_exclusion_field,
    describe_representatives,
    format_creation_help,
)
from newsletter.audiences.models import Contact, MailingList
from newsletter.audiences.services.recipients import (
    KIND_LABELS,
    REASON_CRISIS_ALERT,
    Recipient,
    describe_kinds,
    get_candidates,
    get_mailing_lists,
    gets_public_page,
)
from newsletter.audiences.services.saved_lists import select_lists
from newsletter.audiences.services.suppression_list import check_suppression_key
from newsletter.issues.email import personalize_with_sample, render_issue_email
from newsletter.issues.models import IssuePage, Newsletter, NewsletterIndexPage
from newsletter.issues.preflight import run_preflight_checks
from newsletter.sending.models import Campaign, Delivery
from newsletter.sending.rules import CampaignAction, describe_audience
from newsletter.sending.services.campaign_actions import apply_campaign_action, send_to_all_now
from newsletter.sending.services.past_campaigns import SENT_STATES
from newsletter.sending.services.preparing import prepare_campaign

if TYPE_CHECKING:
    from association.people.models import User


NAME = "Alertes du réseau"
SLUG = "alertes"
STOPPED_STATE_LABELS = {
    Campaign.State.CANCELLED: ", arrêté",
    Campaign.State.PAUSED: ", en pause : demandez à la personne chargée des newsletters de reprendre l’envoi",
}


class CrisisAlertPart(CrisisPart):
    def get_audiences(self):
        counts = Counter(
            recipient.kind
            for recipient in get_candidates(get_crisis_newsletter())
            if not recipient.exclusion_reason
        )
        return [
            Audience(kind, label, counts[kind], is_default=kind != Contact.Kind.PRESS)
            for kind, label in KIND_LABELS.items()
        ]

    def get_list_fields(self, user, data):
        fields = {
            "saved_lists": SavedListsField(
                user=user,
                ticked=data.getlist("saved_lists"),
                label="Listes enregistrées",
                required=False,
                help_text=format_html(
                    "Elles s’ajoutent aux cases ci-dessus : décochez celles-ci pour n’écrire qu’à "
                    "une liste. {}",
                    format_creation_help(user),
                ),
            ),
            "excluded_lists": build_exclusion_field(user, data.getlist("excluded_lists")),
        }
        return [(name, field) for name, field in fields.items() if field.choices]

    def describe_announcement(self, crisis, announcement):
        if not announcement.has_email:
            return ["Aucun e-mail ne sera envoyé."]
        newsletter = get_crisis_newsletter()
        problems = run_preflight_checks(build_alert_issue(newsletter, crisis, announcement))
        errors = [problem.text for problem in problems if problem.is_blocking]
        if errors:
            raise BusinessRuleError(" ".join(errors))
        check_suppression_key()
        selection = select_lists(
            announcement.saved_lists, announcement.excluded_lists, user=announcement.author
        )
        lists = get_alert_lists(newsletter, announcement)
        candidates = get_candidates(newsletter, selection, lists=lists, kinds=announcement.audiences)
        if all(recipient.exclusion_reason for recipient in candidates):
            raise BusinessRuleError(
                "Personne ne recevrait cet e-mail : changez de destinataires, ou n’en envoyez pas."
            )
        if selection.is_hidden:
            sentences = ["Un e-mail sera envoyé immédiatement.", HIDDEN_COUNT_MESSAGE]
        else:
            sentences = _describe_counts(candidates)
        if announcement.saved_lists or announcement.excluded_lists:
            names = [KIND_LABELS[kind] for kind in announcement.audiences]
            names += map(str, announcement.saved_lists)
            sentences.append(
                f"Cible : {describe_audience(names, list(map(str, announcement.excluded_lists)))}."
            )
        sentences += describe_representatives(selection)
        if is_public_alert(newsletter, announcement):
            sentences.append("L’e-mail sera aussi publié dans les archives des newsletters.")
        else:
            sentences.append(
                "L’e-mail ne sera pas publié dans les archives des newsletters : il contient un lien privé "
                "pour le lire en ligne."
            )
        return sentences

    def get_previews(self, crisis, announcement):
        if not announcement.has_email:
            return []
        content = render_issue_email(build_alert_issue(get_crisis_newsletter(), crisis, announcement))
        html = personalize_with_sample(content, {"pourquoi": REASON_CRISIS_ALERT}).html
        # Image URLs are made relative, because the back office may not load images from another host.
        return [("E-mail", html.replace(f"{settings.SITE_URL}/", "/"))]

    def announce(self, crisis, announcement, user):
        if not announcement.has_email:
            return
        newsletter = get_crisis_newsletter()
        newsletter.is_for_crises = newsletter.in_use = True
        newsletter.sending_hours = Newsletter.SendingHours.ANY
        newsletter.reply_to = newsletter.reply_to or user.email
        newsletter.save()
        issue = build_alert_issue(newsletter, crisis, announcement)
        issue.owner = user
        issue.clean()
        if is_public_alert(newsletter, announcement):
            ensure_live_index_page(user)
        get_or_create_section(NewsletterIndexPage, user).add_child(instance=issue)
        issue.save_revision(user=user)
        campaign = prepare_campaign(
            issue=IssuePage.objects.get(pk=issue.pk),
            saved_lists=announcement.saved_lists,
            excluded_lists=announcement.excluded_lists,
            lists=get_alert_lists(newsletter, announcement),
            kinds=announcement.audiences,
            user=user,
        )
        campaign = apply_campaign_action(campaign=campaign, action=CampaignAction.APPROVE, user=user)
        if campaign.is_in_first_batch:
            send_to_all_now(campaign=campaign, user=user)

    def get_summary_rows(self, crisis):
        """Return the date and the sending progress of each alert."""
        recipient_count = Count("deliveries", filter=~Q(deliveries__state=Delivery.State.EXCLUDED))
        left = Count("deliveries", filter=Q(deliveries__state__in=SENT_STATES))
        rows = get_crisis_campaigns(crisis).annotate(total=recipient_count, left=left)
        user = get_current_user()
        readable = set((rows.readable_by(user) if user else rows).values_list("pk", flat=True))
        summary = []
        for pk, at, left, total, state in rows.values_list("pk", "approved_at", "left", "total", "state"):
            progress = "E-mail à des listes que vos rôles ne permettent pas de lire"
            if pk in readable:
                sent = format_large_count(left, "e-mail envoyé", "e-mails envoyés")
                progress = f"{sent} sur {format_thousands(total)}"
            summary.append((french_date(at, "j F à H:i"), progress + STOPPED_STATE_LABELS.get(state, "")))
        return summary

    def describe_end(self, crisis):
        return [
            f"La newsletter « {newsletter} » n’accepte plus d’abonnements ; ses numéros publiés le restent."
            for newsletter in Newsletter.objects.filter(is_for_crises=True, in_use=True)
        ]

    def switch_off(self, crisis):
        Newsletter.objects.filter(is_for_crises=True).update(in_use=False)


def _describe_counts(candidates: Sequence[Recipient]) -> list[str]:
    kinds = Counter(item.kind for item in candidates if not item.exclusion_reason)
    exclusions = Counter(item.exclusion_reason for item in candidates if item.exclusion_reason)
    people = format_large_count(kinds.total(), "personne", "personnes")
    sentences = [f"Un e-mail sera envoyé immédiatement à {people}.", describe_kinds(kinds)]
    if exclusions:
        without = "personne ne le recevra pas", "personnes ne le recevront pas"
        reasons = " ; ".join(
            f"{reason} : {format_thousands(count)}" for reason, count in exclusions.most_common()
        )
        sentences.append(f"{format_large_count(exclusions.total(), *without)} ({reasons}).")
    return sentences


def get_crisis_newsletter() -> Newsletter:
    """Return the crisis newsletter, or a new unsaved one if there is none."""
    existing = Newsletter.objects.filter(Q(is_for_crises=True) | Q(name=NAME) | Q(slug=SLUG))
    return existing.order_by("-is_for_crises", "pk").first() or Newsletter(
        name=NAME,
        slug=SLUG,
        description="Ce que chacun doit savoir sans attendre.",
        cadence=Newsletter.Cadence.AS_NEEDED,
        legal_basis=Newsletter.LegalBasis.MISSION,
        reply_to=NetworkSettings.current().email,
        is_for_crises=True,
    )


def get_alert_lists(newsletter: Newsletter, announcement: Announcement) -> list[MailingList]:
    """Return the mailing lists of which the audiences of an announcement are parts."""
    return get_mailing_lists(newsletter) if announcement.audiences else []


def is_public_alert(newsletter: Newsletter, announcement: Announcement) -> bool:
    return gets_public_page(newsletter, get_alert_lists(newsletter, announcement), announcement.audiences)


def build_alert_issue(newsletter, crisis, announcement):
    """Return the unsaved issue of an alert, with a button to the crisis page if it is live, or else home."""
    page = CrisisPage.objects.live().filter(pk=crisis.page_id).first()
    text = format_html("<p>[[salutation]]</p><p><b>{}</b></p>", announcement.message) + announcement.text
    issue = IssuePage(
        title=announcement.title, newsletter=newsletter, preheader=announcement.message[:150], live=False
    )
    issue.body = [
        ("editorial", {"title": "", "text": text, "signature": ""}),
        (
            "button",
            {
                "label": "Suivre les informations",
                "page": page,
                "url": "" if page else f"{settings.SITE_URL}/",
            },
        ),
    ]
    return issue


def ensure_live_index_page(user: User) -> NewsletterIndexPage:
    """Return the newsletter index page, creating and publishing it if needed.

    The revision published is the last published one, or else the first. A draft that nobody approved stays a
    draft.
    """
    page = get_or_create_section(NewsletterIndexPage, user)
    if not page.live:
        published = PageLogEntry.objects.filter(page=page, action="wagtail.publish").values("revision")
        versions = page.revisions.order_by("pk")
        revision = versions.filter(pk__in=published).last() or versions.first() or page.save_revision(user)
        revision.publish(user=user, skip_permission_checks=True)
        page.refresh_from_db()
    return page


def get_crisis_campaigns(crisis: Crisis) -> QuerySet[Campaign]:
    """Return the alert campaigns of a crisis, newest first. Dates identify them, as crises never overlap."""
    if crisis.begun_at is None:
        return Campaign.objects.none()
    sent = Campaign.objects.filter(issue__newsletter__is_for_crises=True, approved_at__gte=crisis.begun_at)
    if crisis.ended_at:
        sent = sent.filter(approved_at__lte=crisis.ended_at)
    return sent.defer("html", "text").order_by("-approved_at")


crisis_kit.register_kit_part(CrisisAlertPart())
