"""The charter part of a course's detail page: whether it is online, why not, and the next step."""

from django.urls import reverse
from django.utils.functional import cached_property

from cms.backoffice.views.inspection import SUMMARY_TAB, Notice, TableSection
from cms.core.french import french_date
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.backoffice.missing_section import get_missing_section_warning
from training.catalogue.event_access import filter_allowed, has_permission
from training.catalogue.models import Course
from training.charter.backoffice import payments
from training.charter.backoffice.missing_items import SEND_AGAIN_WARNING, get_form_url
from training.charter.backoffice.sections import (
    CHANGE_PERMISSION,
    build_checklist_section,
    build_funding_section,
    build_speakers_sections,
)
from training.charter.ledger import SignedLine
from training.charter.models import FundingCharter
from training.charter.points_to_check import get_warnings_since_signature
from training.charter.rules.completeness import CharterRequirement
from training.charter.rules.lifecycle import CharterState
from training.charter.services.content import get_unmet_requirements, latest_charter
from training.charter.services.self_declaration import get_review_reason
from training.charter.services.years import is_premature

FUNDING_TAB = "Financement"


class CharterPart(DetailPart):
    def __init__(self, course, user):
        super().__init__(course, user)
        self.latest = latest_charter(course)
        self.online = FundingCharter.objects.in_force().filter(course=course).first()
        is_unsigned = self.latest is not None and not self.latest.is_signed
        self.review_reason = get_review_reason(self.latest) if is_unsigned else ""
        self.is_sent = is_unsigned and self.latest.state == CharterState.SUBMITTED
        self.must_send_again = is_unsigned and self.latest.is_changed_since_sent
        self.needs_signature = bool(self.review_reason) or self.is_sent
        self.can_self_declare = is_unsigned and not self.needs_signature
        self.unmet_requirements = get_unmet_requirements(self.latest) if self.needs_signature else []

    @cached_property
    def has_page(self) -> bool:
        """Whether the course has a public page, which it keeps after it took place."""
        return self.online is not None or Course.objects.with_page().filter(pk=self.record.pk).exists()

    @cached_property
    def signed_lines(self) -> dict[str, SignedLine]:
        """The signed lines of the latest charter's year, if the user may see them."""
        if self.latest is None or not self.user.has_perm("charter.view_fundingcharter"):
            return {}
        return payments.get_year_signed_lines(self.latest)

    def get_invoice_notices(self) -> list[Notice]:
        if not self.signed_lines:
            return []
        return payments.get_invoice_notices(self.latest, self.signed_lines.values(), self.user)

    def notices(self) -> list[Notice]:
        notices = self._get_state_notices()
        if self.must_send_again:
            notices.insert(0, Notice(SEND_AGAIN_WARNING))
        if self.latest and not self.latest.is_signed and self.latest.review_note:
            notices.append(Notice(f"Remarque du signataire : {self.latest.review_note}"))
        return notices + self.get_invoice_notices()

    def _get_state_notices(self) -> list[Notice]:
        if self.online is None:
            return [self._get_offline_notice()]
        until = french_date(self.online.valid_until)
        if warning := get_missing_section_warning(self.user):
            notices = [Notice(warning)]
        else:
            version = self.online.version
            text = f"En ligne. Le dossier de financement (version {version}) est valable jusqu’au {until}."
            notices = [Notice(text, "info")]
        if self.latest.state in CharterState.unpublished_states():
            reason = self.latest.reason.rstrip(".")
            detail = f" ({reason[:1].lower()}{reason[1:]})" if reason else ""
            progress = (
                f"attend la signature de {self.latest.signatory}" if self.is_sent else "est en préparation"
            )
            notices.append(Notice(f"Un avenant {progress}{detail}. Les inscriptions restent ouvertes."))
        return notices + [Notice(warning) for warning in get_warnings_since_signature(self.online)]

    def _get_offline_notice(self) -> Notice:
        """Say why the course is out of the catalogue. One that is finished asks for nothing."""
        is_finished = Course.objects.finished().filter(pk=self.record.pk).exists()
        if is_finished and self.has_page:
            return Notice("Aucune date n’est à venir. La page reste en ligne, sans inscription.", "info")
        if is_finished and self.latest and self.latest.state == CharterState.PUBLISHED:
            return Notice("Aucune date n’est à venir. La page n’est plus en ligne.", "info")
        status = "La page reste en ligne, sans inscription" if self.has_page else "Pas en ligne"
        return Notice(f"{status} : {self._get_offline_reason()}")

    def _get_offline_reason(self) -> str:
        charter = self.latest
        if charter is None:
            return "le dossier de financement n’est pas créé."
        if charter.state == CharterState.SIGNED:
            return "le dossier de financement est signé, il reste à le mettre en ligne."
        if charter.state == CharterState.PUBLISHED:
            return f"le dossier de financement était valable jusqu’au {french_date(charter.valid_until)}."
        if charter.state in (CharterState.CLOSED, CharterState.AMENDED):
            return "le dossier de financement est clôturé."
        if self.can_self_declare:
            return "si une entreprise y contribue, ajoutez-la aux financeurs. Sinon, publiez tout de suite."
        if self.is_sent:
            return f"le dossier de financement attend la signature de {charter.signatory}."
        return f"le dossier de financement doit être signé, car {self.review_reason}."

    def get_next_step(self) -> tuple[str, str] | None:
        """Return the label and the URL of what the user should do next about funding, if anything."""
        charter = self.latest
        if charter is None:
            return None
        if self.can_self_declare and self._can_change_course():
            return "Publier sans financement industriel", reverse("course:declare", args=[self.record.pk])
        if not self.user.has_perm(CHANGE_PERMISSION):
            return None
        if charter.state == CharterState.SIGNED and not is_premature(charter):
            return "Mettre en ligne", reverse("fundingcharter:publier", args=[charter.pk])
        if not self.needs_signature:
            return None
        if self.is_sent:
            return "Relancer le signataire", get_form_url(charter, "signataire")
        missing = {item.requirement for item in self.unmet_requirements}
        if not missing:
            label = "Renvoyer à la signature" if self.must_send_again else "Envoyer à la signature"
            return label, get_form_url(charter, "signataire")
        if missing == {CharterRequirement.EXAMINATION}:
            return "Examiner les liens d’intérêts", get_form_url(charter, "intervenants")
        if missing - {CharterRequirement.EXAMINATION} == {CharterRequirement.DECLARATION}:
            were_asked = charter.interests.filter(sent_at__isnull=False).exists()
            label = "Relancer les intervenants" if were_asked else "Demander les déclarations manquantes"
            return label, reverse("fundingcharter:demander", args=[charter.pk])
        return "Compléter le financement", get_form_url(charter)

    def get_alternative_step(self) -> tuple[str, str] | None:
        """Return the label and the URL of the choice that stands beside publishing without a company."""
        if not (self.can_self_declare and self.user.has_perm(CHANGE_PERMISSION)):
            return None
        if self.must_send_again:
            return "Renvoyer à la signature", get_form_url(self.latest, "signataire")
        return "Ajouter un financeur", get_form_url(self.latest, "financeurs")

    def _can_change_course(self) -> bool:
        courses = filter_allowed(Course.objects.filter(pk=self.record.pk), self.user)
        return has_permission(self.user, Course, "change") and courses.exists()

    def get_action_buttons(self):
        buttons = []
        if next_step := self.get_next_step():
            label, url = next_step
            buttons.append((url, label, "upload"))
        if self.latest and self.user.has_perm("charter.view_fundingcharter"):
            url = reverse("fundingcharter:inspect", args=[self.latest.pk])
            buttons.append((url, "Voir le dossier de financement", "clipboard-list"))
        if self.has_page and (catalogue_url := get_catalogue_url()):
            button = (f"{catalogue_url}{self.record.slug}/", "Voir sur le site", "link-external")
            buttons.insert(0 if self.online == self.latest else len(buttons), button)
        actions = [
            {"url": url, "label": label, "icon": icon, "is_primary": rank == 0}
            for rank, (url, label, icon) in enumerate(buttons)
        ]
        if next_step and self.can_self_declare:
            actions[0]["alternative"] = self.get_alternative_step()
        return actions

    def sections(self) -> list[TableSection]:
        charter = self.latest
        if charter is None or not self.user.has_perm("charter.view_fundingcharter"):
            return []
        sections = [
            build_funding_section(charter, self.signed_lines, self.user),
            *payments.build_invoices_sections(self.signed_lines.values(), self.user),
            *build_speakers_sections(charter, self.user),
        ]
        for section in sections:
            section.tab = FUNDING_TAB
        if self.needs_signature:
            checklist = build_checklist_section(charter, self.unmet_requirements)
            # Until the course is online, this list is what its page opens on.
            checklist.tab = FUNDING_TAB if self.online else SUMMARY_TAB
            sections.insert(0, checklist)
        return sections
