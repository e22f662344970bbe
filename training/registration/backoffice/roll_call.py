"""The « Noter les présences » page, where staff enter or correct the attendance of a half-day.

The source is a signed paper sheet or a video-conference attendance report. This page is the only way to
correct attendance.
"""

from zoneinfo import ZoneInfo

from django import forms
from django.conf import settings
from django.db import transaction
from django.http import Http404, HttpResponse
from django.utils import timezone
from django.utils.functional import cached_property
from django.utils.text import capfirst

from cms.backoffice.uploaded_documents import DocumentField
from cms.core.errors import BusinessRuleError
from cms.core.french import elide, format_time_zone
from training.catalogue.models import CourseSession, SessionSlot
from training.registration.backoffice.session_views import CourseSessionActionView
from training.registration.connection_log import read_log
from training.registration.models import SlotSignature
from training.registration.public.attendance_sheet import get_requested_slot, get_seen_mark_id
from training.registration.rules.lifecycle import State
from training.registration.rules.signed_documents import SignedDocumentKind
from training.registration.services import attendance, walk_ins
from training.registration.services.session_documents import add_session_document

PRESENCE_BY_CHOICE = {"oui": True, "non": False}
CHOICE_BY_PRESENCE = {True: "oui", False: "non", None: ""}
#: Besides France: the defaults of a platform account whose time zone was never set.
LOG_TIME_ZONES = {
    "Europe/Paris": "Heure de Paris",
    "UTC": "UTC (GMT)",
    "America/Los_Angeles": "Pacifique (San Francisco)",
    # The overseas regions have no summer time. These names have the opposite sign of their offset.
    "Etc/GMT+4": "UTC−4",
    "Etc/GMT+3": "UTC−3",
    "Etc/GMT-3": "UTC+3",
    "Etc/GMT-4": "UTC+4",
}


def get_log_time_zones() -> dict[str, str]:
    """Return the time zones in which a connection log can be read. The first is the network's."""
    return {settings.TIME_ZONE: capfirst(format_time_zone())} | LOG_TIME_ZONES


class RollCallForm(forms.Form):
    """A form with a presence field for each participant and, if remote, their minutes of connection."""

    log = forms.FileField(
        label="Relevé de connexion",
        required=False,
        help_text=(
            "Rapport de présence de Teams, de Zoom ou de Webex (.csv ou .xlsx), sans modification. Il "
            "préremplit la liste, que vous devez ensuite enregistrer."
        ),
        widget=forms.FileInput(attrs={"accept": ".csv,.txt,.tsv,.xlsx"}),
    )
    zone = forms.ChoiceField(
        label="Fuseau horaire du relevé",
        choices=get_log_time_zones,
        required=False,
        help_text="Celui du compte qui l’a téléchargé. Si le fichier indique le sien, ce choix est ignoré.",
    )
    signatory = forms.CharField(
        label="Signée par",
        max_length=150,
        required=False,
        help_text="L’intervenant qui a signé la feuille, ou la personne qui a vérifié le relevé. À indiquer "
        "une fois toutes les présences saisies.",
    )
    sheet = DocumentField(
        label="Feuille signée",
        required=False,
        help_text="Photo ou PDF de la feuille, qui sert de justificatif.",
    )
    reason = forms.CharField(
        label="Motif de la correction",
        max_length=200,
        required=False,
        help_text="Obligatoire pour modifier une présence déjà signée.",
    )

    def __init__(self, *args, rows, presences, remote, on_site, signable, settled, **kwargs):
        super().__init__(*args, **kwargs)
        self.rows = rows
        for row in rows:
            self.fields[f"came_{row.pk}"] = forms.TypedChoiceField(
                label=f"Présence {elide('de', row.person)}",
                choices=[("oui", "Présent"), ("non", "Absent")],
                coerce=PRESENCE_BY_CHOICE.get,
                empty_value=None,
                required=False,
                widget=forms.RadioSelect,
                initial={True: "oui", False: "non"}.get(presences.get(row.pk)),
            )
            if remote:
                self.fields[f"minutes_{row.pk}"] = forms.IntegerField(
                    label=f"Minutes de connexion {elide('de', row.person)}",
                    min_value=0,
                    max_value=1440,
                    required=False,
                )
                # These two are filled in when the log has names that resemble the participant's.
                self.fields[f"similar_{row.pk}"] = forms.CharField(required=False, widget=forms.HiddenInput)
                self.fields[f"certain_{row.pk}"] = forms.IntegerField(
                    min_value=0, max_value=1440, required=False, widget=forms.HiddenInput
                )
        if not remote:
            del self.fields["log"], self.fields["zone"]
        if not on_site:
            del self.fields["sheet"]
        if not signable:
            del self.fields["signatory"]
        if not settled:
            del self.fields["reason"]

    def lines(self):
        """Yield (registration, its bound fields) for each row of the table."""
        for row in self.rows:
            names = (f"came_{row.pk}", f"minutes_{row.pk}", f"similar_{row.pk}", f"certain_{row.pk}")
            yield row, [self[name] for name in names if name in self.fields]

    def clean(self):
        """Add the key "presences": {registration: RollCallEntry} for the rows that were filled in."""
        data = super().clean()
        presences = {}
        for row in self.rows:
            present = data.get(f"came_{row.pk}")
            minutes = data.get(f"minutes_{row.pk}")
            if not present and data.get(f"similar_{row.pk}"):
                minutes = data.get(f"certain_{row.pk}")  # The similar names were somebody else's.
            if present is not None:
                presences[row] = attendance.RollCallEntry(present, minutes)
        return data | {"presences": presences}


class RollCallView(CourseSessionActionView):
    label = "Saisir les présences"
    icon = "check"
    form_class = RollCallForm
    template_name = "training/registration/backoffice/roll.html"
    log = None

    @cached_property
    def slots(self) -> list[SessionSlot]:
        return list(self.session.slots.all())

    @cached_property
    def slot(self) -> SessionSlot:
        """The requested half-day, or else the current one, the first unsigned one or the first one."""
        if not self.slots:
            raise Http404
        is_training = self.session.course.is_training  # Nobody signs at an event: marks are enough.
        done = self.signed if is_training else attendance.get_marked_slot_ids(self.session.pk)
        unsigned = next((slot for slot in self.slots if slot.pk not in done), None)
        chosen = get_requested_slot(self.request, self.slots)
        return chosen or attendance.get_current_slot(self.session) or unsigned or self.slots[0]

    @cached_property
    def signed(self) -> set[int]:
        """The ids of the signed half-days."""
        return set(SlotSignature.objects.filter(slot__in=self.slots).values_list("slot", flat=True))

    @property
    def remote(self) -> bool:
        return self.slot.venue.modality != CourseSession.Modality.ON_SITE

    def roll(self) -> dict:
        """Return the keyword arguments of the form for the selected half-day."""
        rows = list(attendance.get_expected_registrations(self.session))
        marks = attendance.get_presences(self.session)
        presences = {row: present for (row, slot), present in marks.items() if slot == self.slot.pk}
        signed = self.slot.pk in self.signed
        is_training = self.session.course.is_training
        has_venue = self.slot.venue.modality != CourseSession.Modality.REMOTE
        has_ended = self.slot.ends_at <= timezone.now()
        return {
            "rows": rows,
            "presences": presences,
            "remote": self.remote,
            "on_site": is_training and has_venue,
            "signable": is_training and has_ended and not signed,
            "settled": signed or any(row.state != State.CONFIRMED for row in rows),
        }

    def get_form_kwargs(self):
        return super().get_form_kwargs() | self.roll()

    def post(self, request, *args, **kwargs):
        wants_prefill = "read" in request.POST and self.remote
        return self.prefill() if wants_prefill else super().post(request, *args, **kwargs)

    def get_merged_form(self) -> RollCallForm:
        """Merge nothing: marks are only ever added, and the service compares them with the newer ones."""
        return self.get_form()

    def prefill(self) -> HttpResponse:
        """Render the form prefilled from the uploaded connection report, for review. Nothing is saved."""
        roll = self.roll()
        form = RollCallForm(**roll)
        zone = self.request.POST.get("zone", "")
        try:
            if "log" not in self.request.FILES:
                raise BusinessRuleError("Choisissez le fichier du relevé.")
            people = [
                member.trainer.person for member in self.session.course.team.select_related("trainer__person")
            ]
            trainer_names = [f"{person.first_name} {person.last_name}" for person in people]
            log_zone = ZoneInfo(zone) if zone in get_log_time_zones() else None
            self.log = read_log(self.request.FILES["log"], roll["rows"], self.slot, trainer_names, log_zone)
        except BusinessRuleError as error:
            form = RollCallForm({"zone": zone}, **roll)
            form.add_error("log", str(error))
        else:
            form.initial = self.proposed(roll) | {"zone": zone}
        return self.render_to_response(self.get_context_data(form=form))

    def proposed(self, form_kwargs: dict) -> dict[str, str | int | None]:
        """Return the initial values of the form according to the connection report.

        A person missing from a conclusive report is proposed as absent, unless the half-day is hybrid.
        A person whose name resembles one in the report is left for the user to decide.
        """
        hybrid = self.slot.venue.modality == CourseSession.Modality.HYBRID
        values: dict[str, str | int | None] = {} if hybrid else {"signatory": str(self.request.user)}
        for registration in form_kwargs["rows"]:
            minutes = self.log.minutes.get(registration)
            present = self.log.present.get(registration, form_kwargs["presences"].get(registration.pk))
            if match := self.log.possible_matches.get(registration):
                values[f"similar_{registration.pk}"] = ", ".join(f"« {name} »" for name in match.names)
                values[f"certain_{registration.pk}"] = minutes or 0
                minutes = match.minutes
            elif present is None and minutes is None and not hybrid and self.log.proves_absence:
                present = False
            values |= {
                f"came_{registration.pk}": CHOICE_BY_PRESENCE[present],
                f"minutes_{registration.pk}": minutes if hybrid else minutes or 0,
            }
        return values

    def form_invalid(self, form):
        """Redisplay the form with the marks recorded meanwhile, so that resubmitting it keeps them."""
        seen = get_seen_mark_id(form.data)
        if seen is not None:
            newer_marks = self.slot.marks.filter(pk__gt=seen).order_by("pk")
            newer_values = {
                f"came_{mark.registration_id}": CHOICE_BY_PRESENCE[mark.present] for mark in newer_marks
            }
            form.data = form.data.dict() | newer_values
        return super().form_invalid(form)

    def get_context_data(self, **kwargs):
        return super().get_context_data(**kwargs) | {
            "seen": attendance.get_last_mark_id(self.session),
            "slots": self.slots,
            "slot": self.slot,
            "remote": self.remote,
            "read": self.log,
            "begun": walk_ins.get_started_slots(self.session),
        }

    @transaction.atomic
    def perform(self, data):
        if not data["presences"]:
            raise BusinessRuleError("Indiquez la présence ou l’absence d’au moins une personne.")
        number = attendance.record_roll_call(
            slot=self.slot,
            entries=data["presences"],
            reason=data.get("reason", ""),
            last_seen_mark_id=get_seen_mark_id(self.form.data),
            user=self.request.user,
        )
        if signatory := data.get("signatory", ""):
            attendance.sign(slot=self.slot, signatory=signatory, user=self.request.user)
        if sheet := data.get("sheet"):
            add_session_document(
                session=self.session, kind=SignedDocumentKind.ATTENDANCE, file=sheet, user=self.request.user
            )
        plural = "s" if number > 1 else ""
        done = []
        if number:
            done.append(f"{number} présence{plural} enregistrée{plural}")
        if signatory:
            done.append("signature enregistrée")
        if sheet:
            done.append("feuille jointe")
        self.success_message = f"{', '.join(done) or 'aucune modification'}."
        return self.session
