"""What training adds to a change of address, beside the e-mail of each registration."""

from datetime import timedelta
from typing import Any

from django.db.models import Q, QuerySet
from django.utils import timezone

from association.involvements.events import Change, EventKind, Outcome
from association.involvements.outcomes import Keep
from association.involvements.resending import Resend
from association.life_events.registry import add_action
from association.people.addresses.event_types import get_addresses
from association.people.models import Person
from cms.core.dated import ends_after_q
from cms.mail.models import Message
from training.billing.models import Fee
from training.catalogue.models import CourseSession
from training.registration.models import Registration, SignUpRequest
from training.registration.services import attendance_sheet_link as sheet_links
from training.registration.services.addresses import ORDER_MOVED_NEWS, move_order
from training.registration.services.order_notifications import send_order_summary

#: After a session, its order still gives the invoice and the proof of attendance.
ORDER_LINK_NEEDED_FOR = timedelta(days=90)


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


def _get_orders(change: Change) -> QuerySet[SignUpRequest]:
    """Return the orders that were placed from the former address."""
    former, _ = get_addresses(change)
    return SignUpRequest.objects.exclude(email="").exclude(confirmed_at=None).filter(email=former)


def _is_signed_by(person: Person) -> Q:
    """Match the orders placed under the person's name. The mailbox may be shared with colleagues."""
    return Q(ordered_by__in=(str(person), person.formal_name))


def _get_own_orders(change: Change) -> QuerySet[SignUpRequest]:
    """Return the orders for the person's own seat alone. Any other may be the employer's."""
    lines = Registration.objects.filter(order__in=_get_orders(change))
    for_others = lines.exclude(person=change.record).values("order")
    signed = _get_orders(change).filter(_is_signed_by(change.record))
    return signed.filter(pk__in=lines.values("order")).exclude(pk__in=for_others)


def _get_orders_for_others(change: Change) -> QuerySet[SignUpRequest]:
    return _get_orders(change).exclude(pk__in=_get_own_orders(change).values("pk"))


def _can_take_orders_for_others(change: Change) -> bool:
    """Return whether the mailbox is known to be the person's, and they have left no employer since."""
    person = change.record
    first = _get_orders_for_others(change).order_by("created_at").first()
    if first is None or change.new_organisation or not person.emails.reliable().filter(address=first.email):
        return False
    if _get_orders_for_others(change).exclude(_is_signed_by(person)).exists():
        return False
    employers = person.affiliations.filter(ends_after_q(change.on)).values("organisation")
    ended = person.affiliations.filter(end_on__gte=timezone.localdate(first.created_at))
    return not ended.exclude(organisation__in=employers).exists()


class MoveOwnOrders(Outcome[Person]):
    code = "move_orders"
    label = "Les commandes passées pour sa propre place suivent sa nouvelle adresse"

    def get_orders(self, change: Change) -> QuerySet[SignUpRequest]:
        return _get_own_orders(change)

    def get_recent_orders(self, change: Change) -> QuerySet[SignUpRequest]:
        """Return the orders whose link is sent to the new address."""
        return self.get_orders(change).exclude(session__ends_at__lt=timezone.now() - ORDER_LINK_NEEDED_FOR)

    def is_possible(self, row: Person, change: Change) -> bool:
        return self.get_orders(change).exists()

    def get_told(self, row: Person, change: Change) -> list[str]:
        return [get_addresses(change)[1]] if self.get_recent_orders(change).exists() else []

    def get_watched_rows(self, row: Person, change: Change) -> list[QuerySet]:
        orders = self.get_orders(change)
        return [orders, Fee.objects.filter(registration__order__in=orders)]

    def apply(self, row: Person, change: Change, user: Any) -> None:
        recent = set(self.get_recent_orders(change))
        for order in self.get_orders(change):
            move_order(order, get_addresses(change)[1], user)
            if order in recent:
                send_order_summary(order, ORDER_MOVED_NEWS)


class MoveOrdersForOthers(MoveOwnOrders):
    code = "move_orders_for_others"
    label = "Les commandes passées pour ses collègues suivent sa nouvelle adresse"

    def get_orders(self, change: Change) -> QuerySet[SignUpRequest]:
        return _get_orders_for_others(change)

    def is_possible(self, row: Person, change: Change) -> bool:
        return _can_take_orders_for_others(change)


class KeepOrdersForOthers(Keep):
    code = "keep_orders"
    label = "Les commandes passées pour ses collègues, ou sous un autre nom, restent à l’ancienne adresse"

    def is_possible(self, row: Person, change: Change) -> bool:
        return _get_orders_for_others(change).exists() and not _can_take_orders_for_others(change)

    def get_details(self, row: Person, change: Change) -> list[str]:
        return [
            "Elles peuvent être à un employeur ou à un collègue. La personne chargée de la formation peut "
            "les confier à quelqu’un d’autre, avec « Remplacer l’adresse de qui a commandé »."
        ]


for action in (ResendAttendanceSheets(), MoveOwnOrders(), MoveOrdersForOthers(), KeepOrdersForOthers()):
    add_action([EventKind.EMAIL], action)
