"""The back-office detail page of a guideline: publication blockers, authors, reviews and versions."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.html import format_html
from django.utils.timezone import localdate
from wagtail.admin.widgets.button import Button, HeaderButton

from association.people.backoffice.declarations import STATUS_LABELS
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.backoffice.views.inspection import (
    ActionButton,
    CollapsedTableSection,
    FieldsSection,
    Notice,
    RecordInspectView,
    TableSection,
)
from cms.core.dated import today
from cms.core.french import format_count, french_date
from cms.requests.backoffice.section import RequestsSection
from cms.requests.kinds import get_kind
from cms.site.pages.editing.placeholders import UNFILLED_PLACEHOLDER_PATTERN
from knowledge.following.recipients import get_recipients
from knowledge.guidelines.backoffice.guideline_actions import (
    AskDeclarationsView,
    CorrectGuidelineView,
    ReviseGuidelineView,
)
from knowledge.guidelines.services import practices, validation_checks
from knowledge.models import GuidelineReview

if TYPE_CHECKING:
    from knowledge.guidelines.models.versions import GuidelineLifecycle


def public_status_label(lifecycle: GuidelineLifecycle) -> str:
    public_status = lifecycle.public_status_on(today())
    return public_status.label if public_status else "Jamais publié"


def pair_revision_and_correction(actions: list[ActionButton]) -> list[ActionButton]:
    """Show side by side the two ways of changing a published text, if the user has both."""
    by_label = {action["label"]: action for action in actions}
    revision = by_label.get(ReviseGuidelineView.label)
    correction = by_label.get(CorrectGuidelineView.label)
    if not (revision and correction):
        return actions
    revision["alternative"] = (correction["label"], correction["url"])
    return [action for action in actions if action is not correction]


class GuidelineInspectView(RecordInspectView):
    def get_object_queryset(self):
        return super().get_object_queryset().select_related("page__owner", "page__group")

    @property
    def header_buttons(self):
        page = self.object.page
        user = self.request.user
        buttons = []
        if page.permissions_for_user(user).can_edit():
            url = reverse("wagtailadmin_pages:edit", args=[page.pk])
            buttons.append(HeaderButton("Texte du référentiel", url=url, icon_name="edit"))
            if self.object.is_published and self.object.is_in_preparation:
                url = reverse("wagtailadmin_pages:revisions_compare", args=[page.pk, "live", "latest"])
                buttons.append(HeaderButton("Voir les modifications", url=url, icon_name="history"))
        return buttons

    @property
    def header_more_buttons(self):
        buttons = list(super().header_more_buttons)
        page_url = self.object.page.url if self.object.is_published else None
        if page_url:
            buttons.append(Button("Voir sur le site", url=page_url, icon_name="view", priority=5))
        return buttons

    def get_summary(self):
        lifecycle = self.object
        parts = [
            f"{lifecycle.get_state_display()} depuis le {french_date(lifecycle.state_since)}",
            public_status_label(lifecycle),
        ]
        if lifecycle.current_version_id:
            parts.append(f"version {lifecycle.current_version.number}")
        return " · ".join(parts)

    def get_notices(self):
        lifecycle = self.object
        notices = []
        if lifecycle.is_overdue_on(today()):
            notices.append(
                Notice(
                    f"La révision était à faire avant le {french_date(lifecycle.current_version.review_due)}."
                )
            )
        if missing := validation_checks.missing_specialties(self.text):
            names = ", ".join(str(specialty) for specialty in missing)
            notices.append(Notice(f"Aucun auteur de ces spécialités attendues : {names}."))
        return [
            *notices,
            *(Notice(sentence) for sentence in practices.get_missing_practice_warnings(self.text)),
        ]

    @property
    def text(self) -> dict:
        """Return the content of the page's latest revision."""
        if not hasattr(self, "_text"):
            self._text = validation_checks.get_latest_contents([self.object])[self.object.pk]
        return self._text

    def get_action_buttons(self):
        """Return the actions, starting with the request for declarations of interests if any is missing."""
        actions = pair_revision_and_correction(super().get_action_buttons())
        request_view = AskDeclarationsView
        authors = validation_checks.get_authors_with_status([self.text])
        if not (
            request_view.is_available(self.request.user, self.object)
            and validation_checks.get_undeclared_authors(self.text, authors)
        ):
            return actions
        url = reverse(self.viewset.get_url_name(request_view.slug), args=[self.object.pk])
        return [
            {
                "url": url,
                "label": request_view.label,
                "icon": request_view.icon,
                "is_destructive": False,
                "is_primary": True,
            },
            *actions,
        ]

    def get_sections(self):
        return [
            self.get_blockers_section(),
            self.get_published_version_section(),
            self.get_next_version_section(),
            self.get_authors_section(),
            self.get_reviews_section(),
            self.get_versions_section(),
            self.get_past_reviews_section(),
            self.get_revisions_section(),
            self.get_feedback_section(),
        ]

    def get_blockers_section(self) -> TableSection:
        rows = [
            [self.link_to_marks(sentence) if UNFILLED_PLACEHOLDER_PATTERN.search(sentence) else sentence]
            for sentence in validation_checks.get_blockers_by_guideline([self.object])[self.object.pk]
        ]
        empty_message = "Aucun : la version en préparation peut être publiée."
        if not self.object.is_in_preparation:
            empty_message = "Aucune version n’est en préparation."
        return TableSection("Points bloquants", ["À régler"], rows, empty_message)

    def link_to_marks(self, sentence: str) -> str:
        """Follow a sentence of `get_draft_marks` with a link that opens the editor at the place it names."""
        page = self.object.page
        query = {"mention": sentence.partition("» – ")[0].strip("«\u00a0 ")}
        if not page.permissions_for_user(self.request.user).can_edit():
            return sentence
        url = reverse("wagtailadmin_pages:edit", args=[page.pk], query=query)
        return format_html('{} <a href="{}">Ouvrir ce passage</a>', sentence, url)

    def get_published_version_section(self) -> FieldsSection:
        lifecycle = self.object
        if not lifecycle.current_version_id:
            return FieldsSection("Version publiée")
        version = lifecycle.current_version
        rows = [
            ("Version", str(version.number)),
            ("Validée par", version.validating_body),
            ("Validée le", french_date(version.validated_on)),
        ]
        if version.is_validated_outside:
            rows.append(("Hors du site", version.outside_reason or "PDF"))
        rows.append(("À réviser avant le", french_date(version.review_due)))
        rows.append(("Suivi par e-mail", format_count(len(get_recipients(lifecycle.page)), "personne")))
        if lifecycle.withdrawn_on:
            rows += [
                ("Retiré le", french_date(lifecycle.withdrawn_on)),
                ("Motif du retrait", lifecycle.withdrawal_reason),
            ]
        return FieldsSection("Version publiée", rows)

    def get_next_version_section(self):
        names = ["reviews_closed_on", "validating_body", "validated_on", "review_due"]
        return self.build_fields_section("Version en préparation", names)

    def get_authors_section(self) -> TableSection:
        roles = {author["person"]: author for author in reversed(self.text.get("authors", ()))}
        rows = [
            [link_to_record(person), roles[person.pk].get("function", ""), STATUS_LABELS[status]]
            for person, status in validation_checks.get_authors_with_status([self.text]).values()
        ]
        return TableSection(
            "Auteurs", ["Personne", "Fonction affichée", "Déclaration d’intérêts"], rows, "Aucun auteur."
        )

    def get_reviews_section(self) -> RequestsSection | FieldsSection:
        kind = get_kind(GuidelineReview)
        heading = f"Relectures de la version {self.object.next_number}"
        if not kind.get_rows(self.object).exists():
            return FieldsSection(heading)
        return RequestsSection(kind, self.object, self.request.user, heading)

    def get_past_reviews_section(self) -> TableSection:
        reviews = self.object.page.reviews.filter(version__lt=self.object.next_number, withdrawn_on=None)
        rows = [
            [
                str(row.version),
                row.get_stage_display(),
                link_to_record(row.person),
                french_date(row.answered_on) if row.answered_on else "Sans réponse",
                row.get_answer_display(),
                row.comment,
            ]
            for row in reviews.select_related("person").order_by("-version", "stage", "pk")
        ]
        headings = ["Version", "Relecture", "Relecteur", "Reçue le", "Avis", "Remarques"]
        return TableSection("Relectures passées", headings, rows, "Aucune relecture.", tab="Versions")

    def get_versions_section(self) -> TableSection:
        page = self.object.page
        rows = []
        versions = page.versions.defer("content").select_related("dispatch").prefetch_related("reminders")
        for version in versions:
            dispatch = getattr(version, "dispatch", None)
            reminders = [
                f"{reminder.months} mois ({french_date(reminder.sent_on)})"
                for reminder in version.reminders.all()
            ]
            rows.append(
                [
                    format_html('<a href="{}versions/{}/">{}</a>', page.url or "/", version.number, version),
                    french_date(version.validated_on),
                    version.validating_body,
                    f"{dispatch.recipients} destinataires" if dispatch else "",
                    ", ".join(reminders),
                ]
            )
        headings = ["Version", "Validée le", "Par", "Diffusée à", "Rappels envoyés"]
        return TableSection("Versions publiées", headings, rows, "Aucune version publiée.", tab="Versions")

    def get_revisions_section(self) -> TableSection:
        """Return the section that lists the revisions opened on this guideline."""
        rows = [
            [
                french_date(row.opened_on),
                row.get_trigger_display(),
                row.reason,
                f"{row.transmitted_to}, le {french_date(row.transmitted_on)}" if row.transmitted_on else "",
            ]
            for row in self.object.page.opened_revisions.all()
        ]
        headings = ["Ouverte le", "Cause", "Motif", "Transmise à"]
        return TableSection("Révisions ouvertes", headings, rows, "Aucune révision ouverte.", tab="Versions")

    def get_feedback_section(self) -> FieldsSection | CollapsedTableSection:
        if not self.request.user.has_perm("knowledge.view_guidelinefeedback"):
            return FieldsSection("Avis des lecteurs")
        rows = [
            [
                link_to_record(row, french_date(localdate(row.received_at))),
                row.get_reader_type_display(),
                row.get_usefulness_display(),
                status_tag("Traité", Tone.NEUTRAL)
                if row.handled_at
                else status_tag("À traiter", Tone.WARNING),
            ]
            for row in self.object.page.feedback.all()[:50]
        ]
        headings = ["Reçu le", "Auteur", "Utile", "Statut"]
        return CollapsedTableSection(
            f"Avis des lecteurs ({len(rows)})", headings, rows, "Aucun avis.", tab="Avis des lecteurs"
        )
