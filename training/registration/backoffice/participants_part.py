"""The seats and the participants of a session, on its detail page."""

from django.urls import reverse

from cms.backoffice.bars import BarPart, BarsSection, SummaryBar
from cms.backoffice.display import Tone, link
from cms.backoffice.views.inspection import DeferredSections, TableSection
from training.billing.backoffice.detail_sections import get_billing_statuses
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.event_access import MANAGE_EVENTS
from training.catalogue.models import CourseSession
from training.registration.models import Registration
from training.registration.rules.lifecycle import State
from training.registration.services.tickets import count_tickets_taken

PARTICIPANTS_TAB = "Participants"
#: The list of registrations, which has filters and pages, shows those beyond this number.
MAX_ROWS = 400


def build_seats_bar(title: str, taken: int, capacity: int | None, overall: int | None = None) -> SummaryBar:
    """Return the bar of some seats. Without a limit, it is a share of the `overall` one, or is not drawn."""
    if capacity is not None:
        free = max(capacity - taken, 0)
        rest = BarPart("Libres", str(free), free, tone=Tone.NEUTRAL)
    else:
        rest = BarPart("Sans limite", "", max((overall or 0) - taken, 0), tone=Tone.NEUTRAL)
    has_limit = capacity is not None or overall is not None
    weight = taken if has_limit else 0
    is_overbooked = capacity is not None and taken > capacity
    tone = Tone.WARNING if is_overbooked else Tone.SUCCESS
    return SummaryBar(title, [BarPart("Prises", str(taken), weight, tone=tone), rest])


class ParticipantsPart(DetailPart):
    record: CourseSession

    def _can(self, action: str) -> bool:
        manages_event = not self.record.course.is_training and self.user.has_perm(MANAGE_EVENTS)
        return manages_event or self.user.has_perm(f"registration.{action}_registration")

    def sections(self) -> list:
        sections: list = [BarsSection("Places", self._build_bars())]
        if self._can("view"):
            sections.append(DeferredSections(PARTICIPANTS_TAB, lambda: [self._build_table()]))
        return sections

    def _build_bars(self) -> list[SummaryBar]:
        session = self.record
        ticket_types = session.get_ticket_types()
        taken = count_tickets_taken(session) if ticket_types else {}
        bars = [build_seats_bar("Toutes les places", session.taken, session.capacity)]
        for kind in ticket_types:
            bars.append(build_seats_bar(kind.label, taken[kind.pk], kind.capacity, session.capacity))
        return bars[1:] if ticket_types and session.capacity is None else bars

    def _build_table(self) -> TableSection:
        session = self.record
        registrations = session.registrations.not_withdrawn().filter(person__isnull=False)
        ordered = registrations.select_related("person", "ticket_type").order_by("person__search_text", "pk")
        shown = list(ordered[:MAX_ROWS])
        sees_billing = shown and self.user.has_perm("billing.manage_billingdocument")
        statuses = get_billing_statuses(session) if sees_billing else {}
        columns = {"Nom": self._link_to_booking, "Statut": Registration.get_state_display}
        if any(registration.ticket_type for registration in shown):
            columns["Billet"] = lambda registration: str(registration.ticket_type or "")
        if statuses:
            columns["Paiement"] = lambda registration: statuses.get(registration.pk, "")
        if self._can("change"):
            columns["Action"] = self._link_to_correction
        url = reverse("registration:index", query={"session": session.pk})
        empty_message = "Personne n’est inscrit pour l’instant."
        if session.external_seats_taken:
            empty_message = "Les places prises sont réservées hors du site, qui n’en connaît pas les noms."
        return TableSection(
            "Participants",
            list(columns),
            [[get_cell(registration) for get_cell in columns.values()] for registration in shown],
            empty_message,
            tab=PARTICIPANTS_TAB,
            add_link=("Liste complète, avec filtres", url) if shown else None,
        )

    def _link_to_booking(self, registration: Registration) -> str:
        return link(
            registration.participant.formal_name, reverse("registration:inspect", args=[registration.pk])
        )

    def _link_to_correction(self, registration: Registration) -> str:
        if registration.state not in State.upcoming():
            return ""
        return link("Corriger", reverse("registration:correct", args=[registration.pk]))
