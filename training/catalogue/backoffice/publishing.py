"""The screens that publish a course or an event in one step, and that duplicate one."""

from datetime import date, timedelta

from django import forms
from django.core.exceptions import ValidationError
from django.db import transaction
from wagtail.admin import messages
from wagtail.admin.forms.models import formfield_for_dbfield

from cms.backoffice import dashboard
from cms.backoffice.fields import DateField, SearchableCheckboxSelect
from cms.backoffice.transitions import ActionView, TransitionView
from cms.core.dated import today
from cms.site.pages.audiences import Audience
from training.catalogue import publishing, rules
from training.catalogue.backoffice.event_scope import EventScopeFormMixin
from training.catalogue.backoffice.missing_section import MissingSectionMixin
from training.catalogue.backoffice.trainers_and_providers import trainer_chooser
from training.catalogue.models import Course, CourseSession, Trainer
from training.charter.services.content import latest_charter
from training.charter.services.self_declaration import DECLARATION, publish_on_declaration, require_review
from training.registration.backoffice.notification_recipients import add_notify_field

DECLARATION_NOTICE = "Votre nom figure avec cette déclaration dans le registre public des financements."
COURSE_FIELDS = (
    "kind",
    "audience",
    "title",
    "summary",
    "price",
    "objectives",
    "contact_email",
    "accessibility_contact",
)
SESSION_FIELDS = ("place", "city", "remote_link", "capacity")
#: How many speakers can be created from the form. Each chooser appears once the previous one is filled.
MAX_NEW_SPEAKERS = 4
MIN_DURATION = timedelta(minutes=15)


class UpcomingDayField(DateField):
    widget = forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")

    def validate(self, day):
        super().validate(day)
        if day and day < today():
            raise ValidationError("Cette date est passée.")


class PublishForm(forms.Form):
    day = UpcomingDayField(label="Date")
    start = forms.TimeField(label="Début", widget=forms.TimeInput(attrs={"type": "time"}))
    end = forms.TimeField(label="Fin", widget=forms.TimeInput(attrs={"type": "time"}))
    second_day = UpcomingDayField(label="Deuxième jour", required=False)
    second_start = forms.TimeField(label="Début du deuxième jour", required=False, widget=start.widget)
    second_end = forms.TimeField(label="Fin du deuxième jour", required=False, widget=end.widget)
    speakers = forms.ModelMultipleChoiceField(
        label="Intervenants",
        queryset=Trainer.objects.filter(in_use=True).select_related("person"),
        required=False,
        widget=SearchableCheckboxSelect,
        help_text="Ceux qui n’ont pas déclaré leurs liens d’intérêts depuis un an y sont invités par e-mail.",
    )
    funding = forms.ChoiceField(
        label="Financement",
        choices=[
            ("none", DECLARATION),
            ("review", "Une entreprise y contribue : enregistrer, puis remplir le dossier de financement."),
        ],
        widget=forms.RadioSelect,
        help_text=DECLARATION_NOTICE,
    )

    def __init__(self, *args, user, **kwargs):
        super().__init__(*args, **kwargs)
        self.fields |= forms.fields_for_model(
            Course,
            [*COURSE_FIELDS, "themes"],
            localized_fields=["price"],
            widgets={"themes": SearchableCheckboxSelect, "objectives": forms.Textarea(attrs={"rows": 3})},
        )
        self.fields |= forms.fields_for_model(
            CourseSession,
            SESSION_FIELDS,
            formfield_callback=formfield_for_dbfield,
            labels={"place": "Lieu (salle, adresse)"},
        )
        self.fields["kind"].help_text = (
            "Un webinaire d’information est un événement. Les autres natures relèvent de Qualiopi et du "
            "bilan pédagogique et financier."
        )
        self.fields["audience"].choices = Audience.choices
        if not self.fields["speakers"].queryset.exists():
            del self.fields["speakers"]
        count = MAX_NEW_SPEAKERS if trainer_chooser.user_can_create(user) else 0
        self.new_speaker_names = [f"new_speaker_{rank}" for rank in range(count)]
        for name in self.new_speaker_names:
            self.fields[name] = forms.ModelChoiceField(
                Trainer.objects.all(),
                label="Nouvel intervenant",
                required=False,
                widget=trainer_chooser.widget_class(
                    choose_one_text="Ajouter une personne absente de la liste"
                ),
            )

    @property
    def new_speaker_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.new_speaker_names]

    @property
    def option_fields(self) -> list[forms.BoundField]:
        """The fields whose default usually suits. They are folded away."""
        names = ("price", "objectives", "themes", "contact_email", "accessibility_contact")
        return [self[name] for name in names]

    @property
    def shows_options(self) -> bool:
        return any(field.errors for field in self.option_fields) or not self["contact_email"].value()

    def clean(self):
        data = super().clean()
        first = rules.Slot(data.get("day", date.min), data.get("start"), data.get("end"))
        periods = {"end": first}
        day = data.get("second_day")
        start = data.get("second_start")
        end = data.get("second_end")
        if day or start or end:
            periods["second_end"] = rules.Slot(day or date.min, start or first.start, end or first.end)
            if periods["second_end"].day <= first.day:
                self.add_error("second_day", "Indiquez une date postérieure au premier jour.")
        for end_field, period in periods.items():
            if all(period) and rules.get_slot_duration(period) < MIN_DURATION:
                self.add_error(end_field, "La fin doit suivre le début d’au moins un quart d’heure.")
        if all(data.get(name) == "" for name in ("place", "city", "remote_link")):
            self.add_error("remote_link", "Indiquez un lieu, un lien de visioconférence, ou les deux.")
        return data | {"periods": list(periods.values())}


class PublishView(MissingSectionMixin, EventScopeFormMixin, ActionView):
    """The one screen that creates a course or an event with its session, and publishes it."""

    label = "Publier une formation ou un événement"
    button_label = "Publier"
    permission_required = "add"
    form_class = PublishForm
    template_name = "training/catalogue/backoffice/publish.html"
    success_message = "la page est en ligne et les inscriptions sont ouvertes."

    def get_initial(self):
        return publishing.get_course_defaults() | {"kind": Course.Kind.EVENT}

    def get_form_kwargs(self):
        return super().get_form_kwargs() | {"user": self.request.user}

    @transaction.atomic
    def perform(self, data):
        user = self.request.user
        new_speakers = filter(None, (data[name] for name in self.form.new_speaker_names))
        course = publishing.create_course_with_session(
            course=Course(**{name: data[name] for name in COURSE_FIELDS}),
            session=CourseSession(**{name: data[name] for name in SESSION_FIELDS}),
            periods=data["periods"],
            speakers=[*data.get("speakers", ()), *new_speakers],
            themes=data["themes"],
            user=user,
        )
        charter = latest_charter(course)
        if reason := require_review(charter=charter, has_company=data["funding"] != "none", user=user):
            self.shows_success_message = False
            messages.warning(
                self.request,
                f"« {course} » : la fiche est enregistrée, mais pas publiée. Le dossier de financement doit "
                f"être signé, car {reason}.",
            )
        else:
            publish_on_declaration(charter=charter, user=user)
        return course


class DeclarationForm(forms.Form):
    declares = forms.BooleanField(label=DECLARATION, help_text=DECLARATION_NOTICE)


class DeclareNoFundingView(MissingSectionMixin, TransitionView):
    """The action that publishes a saved course, or its latest changes, on the user's declaration."""

    label = "Publier sans financement industriel"
    button_label = "Publier"
    form_class = DeclarationForm
    success_message = "la page est en ligne."
    consequences = [
        "La page paraît aussitôt sur le site.",
        "Les intervenants qui n’ont pas déclaré leurs liens d’intérêts depuis un an y sont invités par "
        "e-mail.",
    ]

    @classmethod
    def is_possible(cls, course):
        charter = latest_charter(course)
        return charter is not None and not charter.is_signed

    def get_form(self, form_class: type[forms.BaseForm] | None = None) -> forms.BaseForm:
        return add_notify_field(super().get_form(form_class), self.object)

    def perform(self, data):
        publish_on_declaration(
            charter=latest_charter(self.object), notify=data.get("notify", False), user=self.request.user
        )
        return self.object


class DuplicateForm(forms.Form):
    title = Course._meta.get_field("title").formfield()
    first_day = UpcomingDayField(label="Date", help_text="Le premier jour, s’il y en a plusieurs.")


class DuplicateCourseView(TransitionView):
    slug = "dupliquer"
    label = "Dupliquer"
    icon = "copy"
    permission_required = "add"
    form_class = DuplicateForm
    success_message = "la copie est créée. Vérifiez-la, puis publiez-la."
    consequences = [
        "Le programme, les intervenants, les conditions d’inscription, ainsi que les horaires et le lieu de "
        "la dernière session sont repris.",
        "Les inscriptions et les financements ne sont pas repris.",
    ]

    def get_initial(self):
        return {"title": self.object.title}

    def perform(self, data):
        return publishing.duplicate_course(course=self.object, user=self.request.user, **data)


dashboard.register_quick_link(
    PublishView.label, "course:publish", icon="plus", permission="catalogue.add_course"
)
