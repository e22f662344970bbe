"""The attendance sheet on a trainer's phone, and the page opened by scanning a participant's badge.

The link gives one trainer access to one session until a week after it ends. A badge is a QR code of a plain
URL, so any phone camera can read it. It records attendance only on a phone where the sheet has been opened,
or on which a member of staff is signed in.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from datetime import timedelta
from typing import TYPE_CHECKING

from django.contrib import messages
from django.http import Http404, HttpRequest
from django.shortcuts import redirect
from django.urls import path, reverse
from django.utils import timezone
from django.utils.functional import cached_property
from django.views.generic import TemplateView

from cms.core.audit import PersonalLinkLogContext
from cms.core.errors import BusinessRuleError
from cms.core.unlisted_pages import forbid_caching_and_indexing
from cms.links.views import PersonalLinkMixin
from cms.security import cookies
from training.catalogue.event_access import filter_allowed, has_permission
from training.registration.models import AttendanceMark, Registration
from training.registration.rules.attendance import is_check_in_open
from training.registration.services import attendance
from training.registration.services.attendance_sheet_link import AttendanceSheetLink

if TYPE_CHECKING:
    from training.catalogue.models import CourseSession, SessionSlot


#: This cookie holds the token of the attendance sheet opened on the phone, for use by the badge pages.
SHEET_TOKEN_COOKIE = cookies.add_secure_prefix("sheet")
BADGE_COOKIE_PATH = "/presence/code/"
COOKIE_MAX_AGE = timedelta(days=7)
Method = AttendanceMark.Method


def get_requested_slot(request: HttpRequest, slots: Iterable[SessionSlot]) -> SessionSlot | None:
    """Return the half-day of `slots` named by the POST data or the query string, if any."""
    slot_id = request.POST.get("demi-journee") or request.GET.get("demi-journee", "")
    return next((slot for slot in slots if str(slot.pk) == slot_id), None)


def get_seen_mark_id(data: Mapping[str, str]) -> int | None:
    """Return the id of the latest mark known to the page that submitted the form, if it is given."""
    seen = data.get("seen", "")
    return int(seen) if seen.isdecimal() and len(seen) < 18 else None


class AttendanceSheetView(PersonalLinkMixin, TemplateView):
    """The trainer's attendance sheet. Each tap submits the form, and is saved at once or refused."""

    template_name = "training/registration/attendance_sheet.html"
    link_class = AttendanceSheetLink
    target_name = "session"
    session: CourseSession
    invalid_link_template = "training/registration/invalid_link.html"

    def dispatch(self, request, *args, **kwargs):
        response = super().dispatch(request, *args, **kwargs)
        if self.personal_link:
            response.set_cookie(
                SHEET_TOKEN_COOKIE,
                kwargs["token"],
                max_age=COOKIE_MAX_AGE,
                path=BADGE_COOKIE_PATH,
                **cookies.get_secure_options(),
            )
        return response

    @property
    def slot(self) -> SessionSlot | None:
        """The requested half-day, or else the current one or the first one."""
        slots = list(self.session.slots.all())
        return (
            get_requested_slot(self.request, slots)
            or attendance.get_current_slot(self.session)
            or next(iter(slots), None)
        )

    def get_context_data(self, **kwargs):
        now = timezone.now()
        slot = self.slot
        slots = self.session.slots.all()
        # The last mark id is read first, so that a mark recorded between the two queries counts as unseen.
        seen = attendance.get_last_mark_id(self.session)
        presences = attendance.get_presences(self.session)
        rows = []
        if slot:
            for registration in attendance.get_expected_registrations(self.session):
                rows.append((registration, presences.get((registration.pk, slot.pk))))
        marks = [present for _, present in rows]
        return super().get_context_data(**kwargs) | {
            "session": self.session,
            "slot": slot,
            "slots": slots,
            "rows": rows,
            "seen": seen,
            "present": marks.count(True),
            "to_note": marks.count(None),
            "signed": hasattr(slot, "signature"),
            "open": slot is not None and is_check_in_open(slot.starts_at, slot.ends_at, now),
            "over": slot is not None and slot.ends_at <= now,
            "signatory": self.personal_link.person.formal_name,
        }

    def post(self, request, token):
        try:
            self.perform(request.POST)
        except BusinessRuleError as error:
            return self.render_to_response(self.get_context_data(error_message=str(error)))
        return redirect(request.get_full_path())

    def perform(self, data):
        if "sign" in data:
            return attendance.sign(slot=self.slot, signatory=self.personal_link.person.formal_name)
        expected = attendance.get_expected_registrations(self.session)
        if "all" in data:
            noted = attendance.get_presences(self.session)
            rows = [row for row in expected if (row.pk, self.slot.pk) not in noted]
            return [self.note(row, data, present=True) for row in rows]
        for word in ("present", "absent"):
            key = data.get(word, "")
            if key.isdecimal() and len(key) < 18:
                registration = expected.filter(pk=int(key)).first()
                if registration is None:
                    raise BusinessRuleError("Cette personne n’est pas inscrite à cette session.")
                return self.note(registration, data, present=word == "present")
        raise BusinessRuleError("Choisissez une personne.")

    def note(self, registration, data, *, present):
        return attendance.record_attendance(
            registration=registration,
            slot=self.slot,
            present=present,
            method=Method.LIST,
            last_seen_mark_id=get_seen_mark_id(data),
        )


class ScannedBadgeView(TemplateView):
    """The page opened by scanning a badge: a check-in button for the trainer, an explanation for others."""

    template_name = "training/registration/badge.html"

    def dispatch(self, request, *args, **kwargs):
        self.registration = attendance.get_registration_by_badge(kwargs["code"])
        if self.registration is None:
            raise Http404
        return forbid_caching_and_indexing(super().dispatch(request, *args, **kwargs))

    @cached_property
    def sheet_link(self) -> AttendanceSheetLink | None:
        return AttendanceSheetLink.load(self.request.COOKIES.get(SHEET_TOKEN_COOKIE, ""))

    @property
    def sheet_token(self) -> str:
        """The token of the sheet opened on this phone. Empty unless it is valid for the badge's session."""
        is_same_session = self.sheet_link and self.sheet_link.target.pk == self.registration.session_id
        return self.request.COOKIES[SHEET_TOKEN_COOKIE] if is_same_session else ""

    def get(self, request, code):
        """Send staff to the check-in list, where they confirm the arrival."""
        allowed = filter_allowed(Registration.objects.filter(pk=self.registration.pk), request.user)
        if self.sheet_token or not (
            has_permission(request.user, Registration, "change") and allowed.exists()
        ):
            return super().get(request, code=code)
        session_id = self.registration.session_id
        query = {"inscription": self.registration.pk}
        return redirect(reverse("registration:check_in", args=[session_id], query=query))

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            # The name is hidden from anybody who scans a badge without having opened the attendance sheet.
            "person": self.registration.person if self.sheet_token else None,
            "sheet": self.sheet_token,
        }

    def post(self, request, code):
        if not self.sheet_token:
            raise Http404
        user = request.user if request.user.is_authenticated else None
        slot = attendance.get_current_slot(self.registration.session)
        try:
            if slot is None:
                raise BusinessRuleError("Aucun créneau n’est en cours.")
            with PersonalLinkLogContext(user=user, sent_to=self.sheet_link.person):
                attendance.record_attendance(
                    registration=self.registration, slot=slot, present=True, method=Method.BADGE
                )
        except BusinessRuleError as error:
            messages.error(request, str(error))
        else:
            messages.success(request, f"{self.registration.person.formal_name} : présence enregistrée.")
        return redirect("training_attendance_sheet", token=self.sheet_token)


urlpatterns = [
    path("code/<str:code>/", ScannedBadgeView.as_view(), name="training_badge"),
    path("<str:token>/", AttendanceSheetView.as_view(), name="training_attendance_sheet"),
]
