"""What the attendance statement of a payer's proof says of each seat."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING, Any

from cms.core.french import ZERO_EUROS, elide, euros, format_count, format_hours
from training.registration.rules.certificate_codes import format_certificate_code
from training.registration.rules.lifecycle import State

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession
    from training.registration.models import Certificate, Registration


HEADINGS = ["Participant", "Présence", "Heures suivies", "Code du certificat", "Montant facturé"]


@dataclass(frozen=True)
class StatementRow:
    """One seat of a payer."""

    seat: Registration
    certificate: Certificate | None
    #: The name on the invoice in force, or "" if there is none.
    invoiced_name: str
    #: The euros that it charges, or None if the seat is on no invoice that the reader may see.
    amount: Decimal | None

    @property
    def name(self) -> str:
        """The name that the payer was given, whatever has become of the person's record since."""
        if self.seat.person_id is None:
            return "Personne effacée"
        if self.invoiced_name and self.seat.replaces_id is None:
            return self.invoiced_name
        if self.certificate and not self.seat.ordered_name:
            return self.certificate.content["person"]
        return self.seat.name_for_payer

    def describe_participant(self) -> str:
        """Return the name, and that of the invoice if the seat has changed hands since."""
        if self.seat.person_id is None or self.invoiced_name in ("", self.name):
            return self.name
        return f"{self.name} (place facturée au nom {elide('de', self.invoiced_name)})"

    def describe_presence(self, session: CourseSession) -> str:
        if self.seat.person_id is None:
            return "Non conservée"
        if self.certificate:
            return "Complète" if self.certificate.hours >= session.hours else "Partielle"
        if self.seat.is_cancelled_late:
            return self.seat.state_on_order
        if self.seat.state in State.withdrawn():
            return "Annulée"
        return "Non saisie" if self.seat.state in State.upcoming() else "Absence"

    def get_cells(self, session: CourseSession) -> list[str]:
        hours = self.certificate.hours if self.certificate else 0
        return [
            self.describe_participant(),
            self.describe_presence(session),
            format_hours(hours) if self.seat.person_id else "",
            format_certificate_code(self.certificate.code) if self.certificate else "",
            "" if self.amount is None else euros(self.amount),
        ]


def summarize(rows: Sequence[StatementRow]) -> str:
    """Return the French sentences that total the attendance, and what the reader's invoices charge."""
    certificates = [row.certificate for row in rows if row.certificate]
    hours = sum((certificate.hours for certificate in certificates), Decimal(0))
    sentences = [f"{format_count(len(certificates), 'présence')}, pour {format_hours(hours)} au total."]
    if amounts := [row.amount for row in rows if row.amount is not None]:
        total = euros(sum(amounts, ZERO_EUROS))
        sentences.append(f"Montant facturé : {total}, pour {format_count(len(amounts), 'place')}.")
    return " ".join(sentences)


def describe_session(session: CourseSession, rows: Sequence[StatementRow]) -> dict[str, Any]:
    """Return the part of the statement that lists a payer's seats at one session."""
    about = f"{session.course.provider.name}, {session.when}. Durée : {format_hours(session.hours)}."
    return {
        "heading": session.course.public_title(),
        "text": f"{about}\n{summarize(rows)}",
        "headings": HEADINGS,
        "rows": [row.get_cells(session) for row in rows],
    }
