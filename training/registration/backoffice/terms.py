"""The « Conditions d’inscription » viewset, for courses whose registration settings are not the defaults."""

from functools import partial

from django import forms
from django.db import transaction
from wagtail.admin import messages
from wagtail.admin.forms import WagtailAdminModelForm
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel, MultiFieldPanel, ObjectList

from cms.backoffice.csp import current_request
from cms.core.french import format_count
from cms.mail.counts import describe_email_count
from training.catalogue.backoffice.course_chooser import CreateForCourseView, course_chooser
from training.catalogue.backoffice.event_scope import EventScopeViewSet
from training.charter.services.versions import update_charter
from training.registration.models import SignUpTerms
from training.registration.services.correcting import remove_withdrawn_options

#: Wagtail's time picker is started by a script, which the Content Security Policy blocks in an added row.
TIME_INPUT = forms.TimeInput(attrs={"type": "time"}, format="%H:%M")
OPTION_PANELS = [
    "label",
    FieldRowPanel(["capacity", FieldPanel("price", help_text="Les inscrits gardent le prix convenu.")]),
    FieldRowPanel([FieldPanel("start", widget=TIME_INPUT), FieldPanel("end", widget=TIME_INPUT), "day"]),
    FieldRowPanel(["room", "speakers"]),
    FieldPanel(
        "is_withdrawn",
        heading="Retirer ce choix",
        help_text="Dès l’enregistrement, il n’est plus proposé. Les personnes qui l’avaient pris sont "
        "invitées par e-mail à en choisir un autre, et son prix leur est rendu. « Supprimer » ne vaut "
        "que pour un choix que personne n’a pris.",
    ),
]
TERMS_FORM_PANELS = [
    FieldPanel("course", widget=course_chooser.widget_class),
    MultiFieldPanel(["is_moderated", "asks_diet", "reminders"], heading="Inscription"),
    MultiFieldPanel(
        ["priority", FieldRowPanel(["offer_hours", "offer_to_all_days"])],
        heading="Liste d’attente",
    ),
    FieldPanel(
        "cancellation_notice_days",
        help_text="Passé ce délai, le prix d’un événement reste dû, et seul le réseau peut annuler une place "
        "payante en formation. Une place gratuite s’annule jusqu’au début de la session.",
    ),
    InlinePanel(
        "questions",
        heading="Questions, ateliers et options",
        label="question",
        help_text="Pour des ateliers en parallèle, créez une question « Un choix » par créneau. Les choix "
        "qui ont une heure, une salle ou des intervenants forment le programme publié sur le site.",
        panels=[
            "label",
            FieldRowPanel(["kind", "required"]),
            InlinePanel(
                "options",
                heading="Choix",
                label="choix",
                panels=OPTION_PANELS,
            ),
        ],
    ),
]


class TermsForm(WagtailAdminModelForm):
    """The registration settings. Each question must have the options that its kind needs."""

    def clean(self):
        for question in self.formsets["questions"].forms:
            question.is_valid()  # This cleans the question and its options.
            is_deleted = question.cleaned_data.get("DELETE")
            has_choices = False
            for form in question.formsets["options"].forms:
                option = form.instance
                if not (is_deleted or form.cleaned_data.get("DELETE")):
                    if form.cleaned_data:
                        has_choices = True
                elif option.pk and option.registrations.not_withdrawn().exists():
                    self.add_error(
                        None,
                        f"Des inscrits ont choisi « {option} ». Au lieu de le supprimer, cochez « Retirer ce "
                        "choix » : ils seront prévenus.",
                    )
            if not is_deleted and question.instance.has_options != has_choices:
                message = (
                    "Choisissez « Un choix » ou « Plusieurs choix »." if has_choices else "Ajoutez un choix."
                )
                question.add_error("kind", message)
        return super().clean()

    def save(self, commit=True):
        terms = super().save(commit)
        if commit and (count := remove_withdrawn_options(course=terms.course, user=self.for_user)):
            transaction.on_commit(partial(report_withdrawal, count))
        return terms


def report_withdrawal(count: int) -> None:
    """Tell the user how many people lost an option, whichever screen holds the form."""
    if request := current_request.get():
        messages.info(
            request,
            f"Choix retiré : {format_count(count, 'personne')} à prévenir. {describe_email_count(count)}. "
            "Les auteurs de leurs commandes en reçoivent un aussi.",
        )


class TermsViewSet(EventScopeViewSet):
    model = SignUpTerms
    icon = "cog"
    add_label = "Modifier les conditions d’une formation"
    add_view_class = CreateForCourseView
    edit_handler = ObjectList(TERMS_FORM_PANELS, base_form_class=TermsForm)
    select_related = ("course",)
    search_fields = ("course__search_text",)
    ordering = ("course__search_text",)
    list_display = ["course", "is_moderated", "get_priority_display"]
    export = [
        ("Formation : référence", "course.reference"),
        ("Formation", "course"),
        ("Validation manuelle des inscriptions", "is_moderated"),
        ("Liste d’attente", "get_priority_display"),
        ("Délai de réponse à une place proposée (heures)", "offer_hours"),
        ("Places proposées à tous (jours avant)", "offer_to_all_days"),
        ("Annulation en ligne (jours avant)", "cancellation_notice_days"),
        ("Rappels (jours avant)", "reminders"),
    ]
    sections = (
        ("Inscription", ["course", "is_moderated", "asks_diet", "reminders", "cancellation_notice_days"]),
        ("Liste d’attente", ["priority", "offer_hours", "offer_to_all_days"]),
        (
            "Questions",
            [("Questions posées", lambda terms: [question.label for question in terms.questions.all()])],
        ),
    )

    def after_save(self, terms, user):
        """Open a charter amendment if a question or an option names a company."""
        terms.course.save(update_fields=["updated_at"])  # Changes are e-mailed a while after the last edit.
        update_charter(course=terms.course, user=user)
        return terms


terms = TermsViewSet()
