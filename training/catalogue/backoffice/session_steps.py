"""The steps of a session of the network, from its publication to its slides."""

from __future__ import annotations

from collections.abc import Iterable

from django.urls import reverse
from django.utils import timezone

from cms.backoffice.steps import Step
from cms.backoffice.views.inspection import ActionButton
from cms.core.french import euros, format_count, french_date
from training.billing.backoffice.detail_sections import SalesPart
from training.catalogue.availability import get_status
from training.catalogue.models import CourseSession
from training.catalogue.rules import SessionStatus
from training.catalogue.timetable import format_sitting_days
from training.charter.backoffice.course_part import CharterPart
from training.registration.backoffice.detail_parts import RegistrationsPart
from training.registration.rules.lifecycle import State

#: What a status says under « Inscriptions », where its own label would not agree.
SIGN_UP_LABELS = {
    SessionStatus.OPENS_LATER: "Pas encore ouvertes",
    SessionStatus.OPEN: "Ouvertes",
    SessionStatus.FULL: "Complet",
    SessionStatus.CLOSED: "Closes",
    SessionStatus.UNDER_WAY: "Closes",
    SessionStatus.PAST: "Closes",
    SessionStatus.CANCELLED: "Closes",
}


def build_button(label: str, url: str, icon: str) -> ActionButton:
    return {"url": url, "label": label, "icon": icon, "is_destructive": False, "is_primary": False}


class SessionSteps:
    """The builder of the steps of a session.

    Args:
        actions: The actions that its page offers to the user.
        public_url: The URL of its public page, or "" if it has none.
    """

    def __init__(
        self,
        session: CourseSession,
        actions: Iterable[ActionButton],
        *,
        funding: CharterPart,
        registrations: RegistrationsPart,
        sales: SalesPart,
        public_url: str,
    ) -> None:
        self.session = session
        self.actions = {action["url"]: action for action in actions}
        self.funding = funding
        self.registrations = registrations
        self.sales = sales
        self.public_url = public_url
        today = timezone.localdate()
        self.is_day_reached = session.starts_on is not None and session.starts_on <= today
        self.is_over = session.has_ended()
        states = registrations.states
        self.expected_count = states[State.CONFIRMED]
        self.is_closed = not self.expected_count and bool(states[State.ATTENDED] or states[State.ABSENT])

    def build(self) -> list[Step]:
        """Return the steps that apply to the session, in their order."""
        steps = [
            self.publication(),
            self.sign_ups(),
            self.check_in(),
            self.attendance(),
            self.invoices(),
            self.materials(),
        ]
        return [step for step in steps if step]

    def get_action(self, url_name: str) -> ActionButton | None:
        return self.actions.get(reverse(url_name, args=[self.session.pk]))

    def publication(self) -> Step:
        next_step = self.funding.get_next_step()
        action = None
        if next_step:
            label, url = next_step
            action = build_button(label, url, "upload")
            action["alternative"] = self.funding.get_alternative_step()
        warning = "À renvoyer à la signature" if self.funding.must_send_again else ""
        if self.session.course.is_online:
            if next_step:
                detail = warning or "La page reste en ligne"
                return Step("Avenant", detail, False, action, can_wait=self.is_day_reached)
            return Step("Publication", "En ligne", True)
        if self.is_over:
            return Step("Publication", "Terminée", True)
        return Step("Publication", warning or "Pas en ligne", False, action)

    def sign_ups(self) -> Step:
        session = self.session
        status = get_status(session)
        label = SIGN_UP_LABELS.get(status, status.label)
        detail = format_count(session.taken, "inscrit") if session.taken else label
        if not (session.course.is_online or session.taken):
            return Step("Inscriptions", "", False)
        action = self.actions.get(reverse("registration:index", query={"session": session.pk}))
        if action is None and self.public_url and not self.is_day_reached:
            action = build_button("Voir sur le site", self.public_url, "link-external")
        return Step("Inscriptions", detail, self.is_day_reached, action)

    def check_in(self) -> Step | None:
        days = self.session.on_site_days
        if not days:
            return None
        next_day = next((day for day in days if day >= timezone.localdate()), days[-1])
        detail = f"Le {french_date(next_day, 'j F')}"
        if self.is_over and len(days) > 1:
            sittings = [sitting for sitting in self.session.sittings if sitting.day in days]
            detail = f"Les {format_sitting_days(sittings)}"
        action = self.get_action("registration:check_in")
        return Step("Accueil", detail, self.is_over, action, can_wait=not self.is_day_reached)

    def attendance(self) -> Step | None:
        if self.session.course.is_for_general_public:
            return None
        label = "Présences et certificats"
        action = self.get_action("registration:roll")
        if self.is_closed:
            return Step(
                label, format_count(self.registrations.states[State.ATTENDED], "présent"), True, action
            )
        return Step(label, "À clôturer" if action and self.is_over else "", False, action)

    def invoices(self) -> Step | None:
        if not self.sales.payers:
            return None
        action = self.get_action("billingdocument:session")
        amounts = self.sales.amounts
        if left := amounts["to_invoice"] + amounts["expected"]:
            detail = f"{euros(left)} à facturer"
            return Step("Factures", detail, False, action, can_wait=not self.is_over)
        detail = f"{euros(amounts['invoiced'])} à encaisser" if amounts["invoiced"] else "À jour"
        return Step("Factures", detail, True, action)

    def materials(self) -> Step:
        session = self.session
        is_shared = bool(session.replay_url) or session.materials.exists()
        action = self.get_action("coursesession:materials")
        detail = "Partagés" if is_shared else ""
        return Step("Supports et replay", detail, is_shared, action, can_wait=not self.is_over)
