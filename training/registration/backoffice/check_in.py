"""The screens for the day of a session: check-in list and badges."""

from dataclasses import dataclass
from decimal import Decimal

from django import forms
from django.core.exceptions import PermissionDenied
from django.db import transaction
from django.http import Http404
from django.utils.functional import cached_property

from cms.backoffice.display import Tone
from cms.backoffice.search import search_words
from cms.core.french import euros
from cms.core.modules import is_available
from cms.core.primary_keys import parse_pk
from training.billing.models import Fee
from training.billing.services.door import (
    COLLECT_PERMISSIONS,
    DoorMeans,
    PaymentStatus,
    collect_payment,
    get_payment_statuses,
)
from training.catalogue.event_access import has_permission
from training.catalogue.models import SessionSlot
from training.registration.backoffice.attendance_views import SessionDownloadView
from training.registration.backoffice.seat_assignment import get_check_in_url
from training.registration.backoffice.session_views import CourseSessionActionView
from training.registration.documents import badges_pdf
from training.registration.models import AttendanceMark, Registration
from training.registration.public.attendance_sheet import get_requested_slot
from training.registration.rules.lifecycle import State
from training.registration.services import attendance, replacing

SEARCH_FIELDS = ("person__search_text", "organisation__search_text", "workplace")


class CheckInForm(forms.Form):
    """The button that was pressed: its name is the action, and its value the registration.

    The value of `collect` also gives the means of payment and the amount that the page showed.
    """

    present = forms.ModelChoiceField(queryset=None, required=False)
    absent = forms.ModelChoiceField(queryset=None, required=False)
    collect = forms.RegexField(
        rf"^[0-9]{{1,17}} ({'|'.join(DoorMeans.values)}) [0-9]{{1,8}}\.[0-9]{{2}}$", required=False
    )
    like_morning = forms.BooleanField(required=False)

    def __init__(self, *args, registrations, **kwargs):
        super().__init__(*args, **kwargs)
        self.registrations = registrations
        self.fields["present"].queryset = registrations
        self.fields["absent"].queryset = registrations

    def clean(self):
        data = super().clean()
        if data.get("collect"):
            pk, means, amount = data["collect"].split()
            registration = self.registrations.filter(pk=pk).first()
            data["collect"] = None
            if registration:
                data["collect"] = {"registration": registration, "means": means, "amount": Decimal(amount)}
        if not any(data.values()):
            raise forms.ValidationError("Cette personne n’est pas inscrite à cette session.")
        return data


@dataclass(frozen=True)
class CheckInRow:
    """One person of the check-in list. `payment` is None if the seat is free."""

    registration: Registration
    is_present: bool
    payment: PaymentStatus | None

    @property
    def choices(self) -> list[str]:
        """The ticket, then the workshops and meals."""
        options = [option.label_with_day for option in self.registration.sorted_options]
        choices = [self.registration.ticket_type, *options]
        return [str(choice) for choice in choices if choice]

    @property
    def is_expected(self) -> bool:
        """Whether the person belongs at the door. A remote participant does only once they have turned up."""
        return self.is_present or not self.registration.is_remote

    @property
    def can_be_replaced(self) -> bool:
        return not self.is_present and replacing.can_be_replaced(self.registration)

    @property
    def owed(self) -> Decimal | None:
        return self.payment.owed if self.payment else None

    @property
    def payment_tone(self) -> Tone:
        if self.owed:
            return Tone.WARNING
        return Tone.SUCCESS if self.payment and self.payment.is_paid else Tone.NEUTRAL


class CheckInView(CourseSessionActionView):
    """The list at the entrance, where each arrival is saved at once, so that several desks can share it.

    `?q=` searches names and workplaces. `?inscription=` shows one person, whose badge has been scanned.
    """

    label = "Accueil des participants"
    icon = "group"
    form_class = CheckInForm
    template_name = "training/registration/backoffice/check_in.html"

    @cached_property
    def slot(self) -> SessionSlot:
        """The requested half-day, or else the current one or the first one."""
        slots = list(self.session.slots.all())
        if not slots:
            raise Http404
        return (
            get_requested_slot(self.request, slots) or attendance.get_current_slot(self.session) or slots[0]
        )

    def get_form_kwargs(self):
        registrations = attendance.get_expected_registrations(self.session)
        return super().get_form_kwargs() | {"registrations": registrations}

    def get_rows(self) -> list[CheckInRow]:
        presences = attendance.get_presences(self.session)
        payments = get_payment_statuses(self.session) if is_available(Fee) else {}
        expected = attendance.get_expected_registrations(self.session)
        return [
            CheckInRow(
                registration=registration,
                is_present=presences.get((registration.pk, self.slot.pk), False),
                payment=payments.get(registration.pk),
            )
            for registration in expected.prefetch_related("options__question")
        ]

    def get_context_data(self, **kwargs):
        user = self.request.user
        everybody = self.get_rows()
        rows = everybody
        unseated: list[Registration] = []
        query = self.request.GET.get("q", "")[:100]
        if scanned := parse_pk(self.request.GET.get("inscription")):
            rows = [row for row in everybody if row.registration.pk == scanned]
        elif query:
            matches = search_words(self.session.registrations.all(), SEARCH_FIELDS, query)
            matching_ids = set(matches.values_list("pk", flat=True))
            rows = [row for row in everybody if row.registration.pk in matching_ids]
            if matching_ids and not rows:
                waiting = self.session.registrations.filter(
                    pk__in=matching_ids, state__in=(State.WAITING, State.PENDING), person__isnull=False
                )
                unseated = list(waiting.select_related("person").order_by("person__search_text"))
        is_open = attendance.has_begun(self.slot)
        morning_count = len(attendance.get_morning_attendees(self.slot))
        is_filtered = bool(query or scanned)
        return super().get_context_data(**kwargs) | {
            "session": self.session,
            "slot": self.slot,
            "slots": self.session.slots.all(),
            "is_open": is_open,
            "query": query,
            "is_filtered": is_filtered,
            "rows": [row for row in rows if row.is_expected],
            "remote_rows": [row for row in rows if not row.is_expected],
            "unseated": unseated,
            "result_count": len(rows) + len(unseated),
            "present_count": sum(row.is_present for row in everybody),
            "expected_count": sum(row.is_expected for row in everybody),
            "morning_count": morning_count,
            "can_copy_morning": is_open and morning_count > 0 and not is_filtered,
            "can_add": has_permission(user, Registration, "add"),
            "means": DoorMeans.choices if user.has_perms(COLLECT_PERMISSIONS) else [],
        }

    @transaction.atomic
    def collect(self, registration: Registration, means: str, amount: Decimal) -> None:
        """Take what a person owes and, since they are at the desk, record their arrival."""
        user = self.request.user
        if not user.has_perms(COLLECT_PERMISSIONS):
            raise PermissionDenied
        collect_payment(registration=registration, amount=amount, means=means, user=user)
        self.success_message = f"paiement reçu, {euros(amount)} ({DoorMeans(means).label.lower()})."
        if self.slot == attendance.get_current_slot(self.session):
            entries = {registration: attendance.RollCallEntry(present=True)}
            attendance.record_roll_call(
                slot=self.slot, entries=entries, method=AttendanceMark.Method.LIST, user=user
            )
            self.success_message += " Arrivée enregistrée."

    def perform(self, data):
        if data["collect"]:
            self.collect(**data["collect"])
            return data["collect"]["registration"].person
        if data["like_morning"]:
            attendees = attendance.get_morning_attendees(self.slot)
            entries = dict.fromkeys(attendees, attendance.RollCallEntry(present=True))
            attendance.record_roll_call(
                slot=self.slot, entries=entries, method=AttendanceMark.Method.LIST, user=self.request.user
            )
            self.success_message = "les présences du matin sont reprises."
            return self.session
        registration = data["present"] or data["absent"]
        present = bool(data["present"])
        attendance.record_attendance(
            registration=registration,
            slot=self.slot,
            present=present,
            method=AttendanceMark.Method.LIST,
            user=self.request.user,
        )
        self.success_message = "arrivée enregistrée." if present else "arrivée annulée."
        return registration.person

    def get_detail_url(self, record):
        return get_check_in_url(self.slot)


class BadgesPdfView(SessionDownloadView):
    def build_file(self):
        return f"badges-{self.session.pk}.pdf", "application/pdf", badges_pdf(self.session)
