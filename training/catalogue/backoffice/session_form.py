"""The session form, with its half-day formset."""

from datetime import date, timedelta

from django import forms
from django.core.exceptions import ValidationError
from wagtail.admin.forms.models import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel, ObjectList

from association.records.working_days import is_public_holiday
from cms.core.dated import today
from cms.core.errors import get_refusal
from cms.core.primary_keys import parse_pk
from training.catalogue import rules
from training.catalogue.backoffice.course_chooser import course_chooser
from training.catalogue.models import CourseTrainer, Trainer
from training.registration.services.attendance import check_can_change_slots, clear_moved_slots

#: The default hours suggested for each day, which suit most sessions.
USUAL_HOURS = [["09:00", "12:30"], ["13:30", "17:00"]]
#: The page receives the public holidays for this many days ahead.
HOLIDAY_LOOKAHEAD_DAYS = 1100


class SlotForm(WagtailAdminModelForm):
    """The form of a half-day. Only the course's `team` may teach it, since their interests are declared."""

    def __init__(self, *args, team, **kwargs):
        super().__init__(*args, **kwargs)
        if len(team) > 1:
            self.fields["trainers"].queryset = team
        else:
            del self.fields["trainers"]


#: Native inputs are used because Wagtail's date picker is started by a script, which the Content Security
#: Policy blocks in a dynamically added row.
SLOT_TIME_PANELS = [
    FieldPanel("day", widget=forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")),
    FieldPanel("start", widget=forms.TimeInput(attrs={"type": "time"}, format="%H:%M")),
    FieldPanel("end", widget=forms.TimeInput(attrs={"type": "time"}, format="%H:%M")),
]


class SlotVenuePanel(MultiFieldPanel):
    """A collapsed panel for a half-day's own venue and trainers, which are usually left empty."""

    class BoundPanel(MultiFieldPanel.BoundPanel):
        template_name = "training/catalogue/backoffice/elsewhere.html"

        @property
        def is_open(self):
            return bool(self.form.errors or self.instance.modality)


class HalfDaysPanel(InlinePanel):
    def __init__(self, **kwargs):
        elsewhere = [
            "modality",
            "place",
            "address",
            FieldRowPanel(["city", "department"]),
            "remote_link",
            FieldPanel("trainers", widget=forms.CheckboxSelectMultiple),
        ]
        panels = [FieldRowPanel(SLOT_TIME_PANELS), SlotVenuePanel(elsewhere)]
        super().__init__(**{"relation_name": "slots", "panels": panels, "label": "créneau"} | kwargs)

    def get_form_options(self):
        options = super().get_form_options()
        options["formsets"][self.relation_name]["form"] = SlotForm
        return options

    class BoundPanel(InlinePanel.BoundPanel):
        template_name = "training/catalogue/backoffice/half_days.html"

        def get_context_data(self, parent_context=None):
            days = [today() + timedelta(days=number) for number in range(HOLIDAY_LOOKAHEAD_DAYS)]
            return super().get_context_data(parent_context) | {
                "usual_hours": USUAL_HOURS,
                "holidays": [day.isoformat() for day in days if is_public_holiday(day)],
            }


class SessionForm(WagtailAdminModelForm):
    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        course = parse_pk(self.data.get("course")) or self.instance.course_id
        team = CourseTrainer.objects.teaching().filter(course=course).values("trainer")
        trainers = Trainer.objects.filter(pk__in=team).select_related("person")
        self.formsets["slots"].form_kwargs["team"] = trainers

    def clean(self):
        """Validate the half-days as a set."""
        data = super().clean()
        if self.data.get("first_day") or self.data.get("last_day"):  # half-days.js empties them once used.
            raise ValidationError(
                "Les dates « Du » et « au » n’ont pas encore de créneaux. Cliquez sur « Générer les "
                "demi-journées », ou effacez-les, puis enregistrez."
            )
        rows = [form.cleaned_data for form in self.formsets["slots"].forms if form.is_valid()]
        slots = [
            rules.Slot(row["day"], row["start"], row["end"])
            for row in rows
            if row.get("day") and not row.get("DELETE")
        ]
        if error := rules.get_slots_error(slots):
            raise ValidationError(error)
        if refusal := get_refusal(check_can_change_slots, self.instance, self.get_new_days()):
            raise ValidationError(refusal)
        return data

    def get_new_days(self) -> dict[int, date | None]:
        """Return the day of each stored half-day that changes, by id, or None if it is deleted."""
        return {
            form.instance.pk: None if form.cleaned_data.get("DELETE") else form.instance.day
            for form in self.formsets["slots"].forms
            if form.instance.pk and form.has_changed()
        }

    def save(self, commit=True):
        clear_moved_slots(self.get_new_days())
        return super().save(commit)


SESSION_FORM_PANELS = [
    MultiFieldPanel([FieldPanel("course", widget=course_chooser.widget_class), "code"], heading="Formation"),
    HalfDaysPanel(heading="Créneaux"),
    MultiFieldPanel(
        [
            "modality",
            "place",
            "address",
            FieldRowPanel(["city", "department"]),
            "remote_link",
        ],
        heading="Lieu",
        help_text="Si un créneau a lieu ailleurs, indiquez son lieu dans « Créneaux ». Un changement de "
        "date, de lieu ou de lien est annoncé par e-mail un quart d’heure après, aux intervenants aussi.",
    ),
    MultiFieldPanel(
        [
            FieldRowPanel(["capacity", "external_seats_taken"]),
            FieldRowPanel(["opens_at", "closes_at"]),
            "registration_url",
        ],
        heading="Inscriptions",
    ),
]

EDIT_HANDLER = ObjectList(SESSION_FORM_PANELS, base_form_class=SessionForm)
