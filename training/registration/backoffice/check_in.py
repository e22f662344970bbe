"""The screens for the day of a session and after it: check-in list, badges and replay link."""

from django import forms
from django.http import Http404
from django.urls import reverse
from django.utils.functional import cached_property

from cms.backoffice.search import search_words
from cms.core.cleaners import MAX_URL_LENGTH
from cms.core.primary_keys import parse_pk
from training.catalogue.models import SessionSlot
from training.registration.backoffice.attendance_views import SessionDownloadView
from training.registration.backoffice.session_views import CourseSessionActionView
from training.registration.documents import badges_pdf
from training.registration.models import AttendanceMark
from training.registration.public.attendance_sheet import get_requested_slot
from training.registration.services import attendance
from training.registration.services.replay import share_replay

SEARCH_FIELDS = ("person__search_text", "organisation__search_text", "workplace")


class CheckInForm(forms.Form):
    """The button that was pressed: its name is the new status, and its value the registration."""

    present = forms.ModelChoiceField(queryset=None, required=False)
    absent = forms.ModelChoiceField(queryset=None, required=False)
    like_morning = forms.BooleanField(required=False)

    def __init__(self, *args, registrations, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields["present"].queryset = registrations
        self.fields["absent"].queryset = registrations

    def clean(self):
        data = super().clean()
        if not any(data.values()):
            raise forms.ValidationError("Cette personne n’est pas inscrite à cette session.")
        return data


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

    def get_context_data(self, **kwargs):
        expected = attendance.get_expected_registrations(self.session)
        presences = attendance.get_presences(self.session)
        is_present = {pk: presences.get((pk, self.slot.pk)) for pk in expected.values_list("pk", flat=True)}
        query = self.request.GET.get("q", "")[:100]
        matches = search_words(expected, SEARCH_FIELDS, query) if query else expected
        if scanned := parse_pk(self.request.GET.get("inscription")):
            matches = expected.filter(pk=scanned)
        is_open = attendance.has_begun(self.slot)
        morning_count = len(attendance.get_morning_attendees(self.slot))
        is_filtered = bool(query or self.request.GET.get("inscription"))
        return super().get_context_data(**kwargs) | {
            "session": self.session,
            "slot": self.slot,
            "slots": self.session.slots.all(),
            "is_open": is_open,
            "query": query,
            "rows": [
                (registration, is_present.get(registration.pk))
                for registration in matches.prefetch_related("options")
            ],
            "present_count": list(is_present.values()).count(True),
            "expected_count": len(is_present),
            "morning_count": morning_count,
            "can_copy_morning": is_open and morning_count > 0 and not is_filtered,
        }

    def perform(self, data):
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
        """Return to the whole list, which follows the clock unless another half-day was chosen."""
        is_current = self.slot == attendance.get_current_slot(self.session)
        query = {} if is_current else {"demi-journee": self.slot.pk}
        return reverse("registration:check_in", args=[self.session.pk], query=query)


class BadgesPdfView(SessionDownloadView):
    def build_file(self):
        return f"badges-{self.session.pk}.pdf", "application/pdf", badges_pdf(self.session)


class ReplayForm(forms.Form):
    replay_url = forms.URLField(
        label="Lien du replay",
        max_length=MAX_URL_LENGTH,
        required=False,
        assume_scheme="https",
        help_text="Adresse de la vidéo. Videz ce champ pour retirer le replay.",
    )


class ShareReplayView(CourseSessionActionView):
    label = "Partager le replay"
    icon = "link"
    form_class = ReplayForm
    consequences = [
        "Les personnes inscrites, présentes ou non, trouvent le lien sur la page de leur inscription.",
        "Elles sont prévenues par e-mail, une seule fois. Le lien n’est pas publié sur le site.",
    ]
    edits_record = True

    def get_initial(self):
        return {"replay_url": self.session.replay_url}

    def perform(self, data):
        share_replay(session=self.session, user=self.request.user, **data)
        self.success_message = (
            "le replay est partagé." if data["replay_url"] else "aucun replay n’est partagé."
        )
        return self.session
