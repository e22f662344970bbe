"""The charter part of a course's detail page: whether it is online, why not, and the next step."""

from django.urls import reverse

from cms.backoffice.views.inspection import Notice, TableSection
from cms.core.french import format_count, french_date
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.backoffice.missing_section import get_missing_section_warning
from training.catalogue.event_access import filter_allowed, has_permission
from training.catalogue.models import Course
from training.charter.backoffice.missing_items import render_missing_item_link
from training.charter.backoffice.points_to_check import get_warnings_since_signature
from training.charter.models import FundingCharter
from training.charter.rules.lifecycle import CharterState
from training.charter.services.content import get_unmet_requirements, latest_charter
from training.charter.services.self_declaration import get_review_reason


class CharterPart(DetailPart):
    def __init__(self, course, user):
        super().__init__(course, user)
        self.latest = latest_charter(course)
        self.online = FundingCharter.objects.in_force().filter(course=course).first()
        is_unsigned = self.latest is not None and not self.latest.is_signed
        self.unmet_requirements = get_unmet_requirements(self.latest) if is_unsigned else []
        self.can_self_declare = is_unsigned and not get_review_reason(self.latest)

    def notices(self) -> list[Notice]:
        if self.online is None:
            return [Notice(f"Pas en ligne : {self._get_offline_reason()}")]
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
            notices.append(
                Notice(f"Un avenant est en préparation{detail}. Le site affiche la version signée.")
            )
        return notices + [Notice(warning) for warning in get_warnings_since_signature(self.online)]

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
            return (
                "le dossier de financement n’est pas signé. Si aucune entreprise n’y contribue, "
                "vous pouvez publier sans relecture."
            )
        if self.unmet_requirements:
            missing = format_count(len(self.unmet_requirements), "élément")
            return f"le dossier de financement n’est pas signé. Il manque {missing} (voir ci-dessous)."
        return f"le dossier de financement n’est pas signé (statut : {charter.get_state_display().lower()})."

    def get_next_step(self) -> tuple[str, str] | None:
        """Return the label and the URL of what the user should do next about funding, if anything."""
        if self.latest is None or self.latest.is_signed:
            return None
        button = next(iter(self.get_action_buttons()), None)
        return (button["label"], button["url"]) if button else None

    def _can_change_course(self) -> bool:
        courses = filter_allowed(Course.objects.filter(pk=self.record.pk), self.user)
        return has_permission(self.user, Course, "change") and courses.exists()

    def get_action_buttons(self):
        buttons = []
        if self.can_self_declare and self._can_change_course():
            url = reverse("course:declare", args=[self.record.pk])
            buttons.append((url, "Publier sans financement industriel", "upload"))
        if self.latest and self.user.has_perm("charter.view_fundingcharter"):
            url = reverse("fundingcharter:inspect", args=[self.latest.pk])
            buttons.append((url, "Voir le dossier de financement", "clipboard-list"))
        if self.online and (catalogue_url := get_catalogue_url()):
            button = (f"{catalogue_url}{self.record.slug}/", "Voir sur le site", "link-external")
            buttons.insert(0 if self.online == self.latest else len(buttons), button)
        return [
            {"url": url, "label": label, "icon": icon, "is_primary": rank == 0}
            for rank, (url, label, icon) in enumerate(buttons)
        ]

    def sections(self) -> list[TableSection]:
        if (
            self.latest is None
            or self.latest.is_signed
            or not self.user.has_perm("charter.change_fundingcharter")
        ):
            return []
        rows = [[render_missing_item_link(item, self.latest)] for item in self.unmet_requirements]
        empty = "Aucun élément manquant."
        if self.can_self_declare:
            title = "À compléter si une entreprise y contribue"
        else:
            title = "À compléter avant la mise en ligne"
        return [TableSection(title, ["À faire"], rows, empty)]
