"""What training adds to a change of address, beside the e-mail of each registration."""

from typing import Any

from django.db.models import QuerySet

from association.involvements.events import Change, EventKind, Outcome
from association.involvements.resending import Resend
from association.life_events.registry import add_action
from association.people.addresses.event_types import get_addresses
from association.people.models import Person
from cms.mail.models import Message
from training.billing.models import Fee
from training.catalogue.models import CourseSession
from training.registration.models import Registration, SignUpRequest
from training.registration.services import attendance_sheet_link as sheet_links
from training.registration.services.addresses import move_order


def _find_open_sheets(person: Person) -> list[CourseSession]:
    keys = Message.objects.sent_to(person).filter(kind=sheet_links.EMAIL_KIND).values_list("key", flat=True)
    session_ids = {key.split(":")[1] for key in keys if key}
    links = [sheet_links.AttendanceSheetLink(row) for row in CourseSession.objects.filter(pk__in=session_ids)]
    return [link.target for link in links if link.is_valid() and person in link.get_allowed_recipients()]


class ResendAttendanceSheets(Resend[Person]):
    code = "resend_attendance_sheets"
    subject = "son lien vers la feuille d’émargement"

    def is_due(self, row: Person, person: Person) -> bool:
        return bool(_find_open_sheets(person))

    def send(self, row: Person, person: Person, user: Any) -> None:
        for session in _find_open_sheets(person):
            sheet_links.send_attendance_sheet_link(session, person)


def _get_own_orders(person: Person, address: str) -> QuerySet[SignUpRequest]:
    """Return the orders placed from an address for this person alone. Any other may be the employer's."""
    lines = Registration.objects.exclude(order=None)
    orders = SignUpRequest.objects.filter(pk__in=lines.filter(person=person).values("order"))
    for_others = lines.filter(order__in=orders).exclude(person=person).values("order")
    own_names = (str(person), person.formal_name)
    return orders.filter(email=address, ordered_by__in=own_names).exclude(pk__in=for_others)


class MoveOwnOrders(Outcome[Person]):
    code = "move_orders"
    label = "Les commandes passées pour sa propre place suivent sa nouvelle adresse"

    def is_possible(self, row: Person, change: Change) -> bool:
        former, _ = get_addresses(change)
        return bool(former) and _get_own_orders(row, former).exists()

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        orders = _get_own_orders(row, get_addresses(change)[0])
        return [orders, Fee.objects.filter(registration__order__in=orders)]

    def apply(self, row: Person, change: Change, user: Any) -> None:
        former, address = get_addresses(change)
        for order in _get_own_orders(row, former):
            move_order(order, address, user)


add_action([EventKind.EMAIL], ResendAttendanceSheets())
add_action([EventKind.EMAIL], MoveOwnOrders())
