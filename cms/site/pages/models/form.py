"""Form pages built by editors, such as the contact form.

Submissions are stored for a limited time and read in the back office.
"""

from __future__ import annotations

import secrets
from typing import TYPE_CHECKING, Any

from django.core.exceptions import ValidationError
from django.db import models, transaction
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect
from django.template.response import TemplateResponse
from django.utils.cache import add_never_cache_headers
from django.utils.datastructures import MultiValueDict
from modelcluster.fields import ParentalKey
from wagtail.admin.panels import FieldPanel, FieldRowPanel, InlinePanel
from wagtail.contrib.forms.models import FORM_FIELD_CHOICES, AbstractFormField, FormMixin, FormSubmission
from wagtail.url_routing import RouteResult

from cms.backoffice.uploaded_documents import CONTENT_TYPES
from cms.security.rate_limits import get_ip_key, is_rate_limited, too_many_requests
from cms.site.pages.fields import BodyField
from cms.site.pages.models.base import IntroducedPage
from cms.site.pages.models.form_attachments import FormAttachment
from cms.site.pages.public_forms.conditions import NO, YES
from cms.site.pages.public_forms.form_fields import (
    HONEYPOT_FIELD,
    RATINGS,
    TIMESTAMP_FIELD,
    AccessibleFormBuilder,
    FormPageForm,
    SentFile,
    SpamGuardForm,
    SpamVerdict,
    parse_formats,
    split_choices,
)
from cms.site.pages.public_forms.form_notification import notify_network, send_confirmation

if TYPE_CHECKING:
    from django.forms import Form
    from django_stubs_ext import StrOrPromise

    from cms.site.pages.public_forms.form_totals import SubmissionsView


#: Wagtail's field types without "hidden", which asks the visitor nothing.
FIELD_TYPE_CHOICES: list[tuple[str, StrOrPromise]] = [
    (name, label) for name, label in FORM_FIELD_CHOICES if name != "hidden"
]
FIELD_TYPE_CHOICES.append(("yesno", "Oui ou non"))
FIELD_TYPE_CHOICES.append(("scale", "Note de 1 à 5"))
FIELD_TYPE_CHOICES.append(("file", "Fichier à joindre"))
#: The types of field whose choices the editor writes.
CHOICE_TYPES = ("radio", "dropdown", "checkboxes", "multiselect")
#: A form with a file is posted to this path below its page, where nginx accepts a large request.
UPLOAD_PATH = "envoi-de-fichier"
RESUBMIT_MESSAGE = (
    "Le formulaire est resté ouvert trop longtemps ou a été envoyé trop vite : envoyez-le de nouveau."
)


CONDITION_PANEL = FieldRowPanel([FieldPanel("condition_answer"), FieldPanel("condition_question")])


class AbstractQuestion(AbstractFormField):
    """A question of the form builder, which may depend on an earlier answer."""

    condition_answer = models.CharField(
        "poser seulement après la réponse",
        max_length=255,
        blank=True,
        help_text="Par exemple « Oui », ou l’un des choix d’une question placée plus haut.",
    )
    condition_question = models.CharField(
        "à la question",
        max_length=255,
        blank=True,
        help_text="Son intitulé. Par défaut : la plus proche qui propose cette réponse.",
    )

    class Meta(AbstractFormField.Meta):
        abstract = True

    @property
    def name(self) -> str:
        """The name of its form field, even before it is saved."""
        return self.clean_name or self.get_field_clean_name()

    def get_possible_answers(self) -> list[str]:
        """Return the answers that it offers, or [] if they are typed."""
        if self.field_type in ("checkbox", "yesno"):
            return [YES, NO]
        if self.field_type == "scale":
            return [value for value, _ in RATINGS]
        return split_choices(self.choices) if self.field_type in CHOICE_TYPES else []


class FormField(AbstractQuestion):
    page = ParentalKey("pages.FormPage", on_delete=models.CASCADE, related_name="form_fields")
    field_type = models.CharField("nature", max_length=16, choices=FIELD_TYPE_CHOICES)

    panels = [
        FieldPanel("label"),
        FieldPanel("help_text"),
        FieldPanel("required"),
        # The preview cannot build a field that has no type.
        FieldPanel("field_type", required_on_save=True),
        FieldPanel(
            "choices",
            heading="Choix ou formats acceptés",
            help_text="Un par ligne. Pour une question à un ou plusieurs choix : les réponses "
            "proposées. Pour un fichier : ses formats, par exemple « PDF », ou rien pour les accepter tous.",
        ),
        FieldPanel(
            "default_value", help_text="Pour cocher plusieurs choix d’avance, écrivez-en un par ligne."
        ),
        CONDITION_PANEL,  # type: ignore[list-item]
    ]

    class Meta(AbstractQuestion.Meta):
        verbose_name = "champ"

    def clean(self) -> None:
        super().clean()
        if self.field_type == "file" and set(parse_formats(self.choices)).difference(CONTENT_TYPES):
            known = ", ".join(CONTENT_TYPES).upper()
            raise ValidationError({"choices": f"Choisissez parmi ces formats : {known}."})

    def get_field_clean_name(self) -> str:
        """Return the field's name, with a suffix if it would clash with an anti-spam field."""
        name = super().get_field_clean_name()
        return f"{name}_" if name in (HONEYPOT_FIELD, TIMESTAMP_FIELD) else name


class FormPage(FormMixin, IntroducedPage):
    """A page with one form, protected against spam.

    With ?merci, the page shows the confirmation, so that reloading it does not submit again. With
    ?formulaire, it returns only the form, for FormBlock to embed in another page
    (cms.site.pages.blocks.forms).
    """

    button = models.CharField("texte du bouton", max_length=40, default="Envoyer")
    thank_you_text = models.TextField(
        "confirmation",
        max_length=400,
        default="Votre message a bien été envoyé. Nous vous répondrons dès que possible.",
    )
    sends_confirmation = models.BooleanField(
        "envoyer aussi la confirmation par e-mail",
        default=True,
        help_text="À l’adresse saisie dans le premier champ de nature « e-mail ». Les réponses n’y figurent "
        "pas.",
    )
    body = BodyField(
        verbose_name="texte sous le formulaire",
        blank=True,
        help_text="Adresses, plan, autres moyens de contact.",
    )
    to_address = models.EmailField(
        "adresse e-mail de notification",
        blank=True,
        help_text="Reçoit un e-mail à chaque réponse, sans son contenu. Par défaut : l’adresse du réseau.",
    )

    template = "cms/site/pages/form_page.html"
    page_description = "Des questions posées aux visiteurs. Vous lisez les réponses ici."
    landing_page_template = "cms/site/pages/form_page_landing.html"
    base_form_class = FormPageForm
    form_builder = AccessibleFormBuilder
    subpage_types = []
    content_panels = [
        *IntroducedPage.content_panels,
        InlinePanel("form_fields", label="champ", heading="Champs"),
        "button",
        "thank_you_text",
        "sends_confirmation",
        "to_address",
        "body",
    ]

    class Meta:
        verbose_name = "formulaire"

    def route(self, request: HttpRequest, path_components: list[str]) -> RouteResult:
        if path_components == [UPLOAD_PATH]:
            return super().route(request, [])
        return super().route(request, path_components)

    @property
    def upload_url(self) -> str:
        return f"{self.get_url()}{UPLOAD_PATH}/"

    def allows_newsletter_in_footer(self) -> bool:
        return False

    def serve(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if request.method == "POST":
            response = self.handle_post(request)
        elif "merci" in request.GET:
            response = self.render_landing_page(request)
        elif "formulaire" in request.GET:
            response = self.render_embedded_form(request)
        else:
            response = self.render_form(request, self.get_form(page=self, user=request.user), self.guard())
        add_never_cache_headers(response)
        return response

    def guard(self, *data: MultiValueDict, **options: Any) -> SpamGuardForm:
        """Build this page's anti-spam form (honeypot field and signed timestamp)."""
        return SpamGuardForm(*data, page_key=self.pk, **options)

    def render_form(
        self,
        request: HttpRequest,
        form: Form,
        guard: SpamGuardForm,
        *,
        status: int = 200,
        **extra_context: str,
    ) -> TemplateResponse:
        context = self.get_context(request) | {
            "form": form,
            "guard": guard,
            "error_message": "",
            **extra_context,
        }
        return TemplateResponse(request, self.get_template(request), context, status=status)

    def render_embedded_form(self, request: HttpRequest) -> TemplateResponse:
        """Render only the form, with random HTML ids so that several copies can share a page."""
        id_format = f"id_{secrets.token_hex(4)}_%s"
        context = self.get_context(request) | {
            "form": self.get_form(page=self, user=request.user, auto_id=id_format),
            "guard": self.guard(auto_id=id_format),
            "error_message": "",
        }
        return TemplateResponse(request, "cms/site/pages/includes/public_form.html", context)

    def handle_post(self, request: HttpRequest) -> HttpResponse:
        """Validate and save a submission. Bots and duplicates get the confirmation, but are not saved."""
        guard = self.guard(request.POST, request.FILES)
        verdict = guard.verdict()
        if verdict is SpamVerdict.BOT:
            return self.redirect_to_confirmation()
        if is_rate_limited(request, "public_form", key=get_ip_key(request)):
            return too_many_requests(request)
        if request.FILES and is_rate_limited(request, "public_form_file", key=get_ip_key(request)):
            return too_many_requests(request)
        form = self.get_form(request.POST, request.FILES, page=self, user=request.user)
        if not form.is_valid():
            return self.render_form(request, form, guard)
        if verdict is SpamVerdict.RESUBMIT:
            return self.render_form(request, form, guard.with_new_timestamp(), error_message=RESUBMIT_MESSAGE)
        if guard.mark_processed():
            self.save_and_notify(form, guard)
        return self.redirect_to_confirmation()

    def save_and_notify(self, form: Form, guard: SpamGuardForm) -> None:
        """Save the submission and queue its e-mails atomically. After a failure, it can be sent again."""
        try:
            with transaction.atomic():
                submission = self.process_form_submission(form)
                notify_network(page=self, submission=submission)
                send_confirmation(page=self, form=form)
        except BaseException:
            guard.give_back()
            raise

    def process_form_submission(self, form: Form) -> FormSubmission:
        """Store each answer under the text of its question, so that editing the form never relabels it.

        The answer to a file field is the name of the file, which is stored as a FormAttachment.
        """
        questions = self.get_questions()
        answers = {questions[name]: answer for name, answer in form.cleaned_data.items()}
        files = {question: answer for question, answer in answers.items() if isinstance(answer, SentFile)}
        file_names = {question: sent.name for question, sent in files.items()}
        submission = self.get_submission_class().objects.create(page=self, form_data=answers | file_names)
        for question, sent in files.items():
            FormAttachment.objects.create(
                submission=submission, question=question, name=sent.name, file=sent.upload
            )
        return submission

    def get_questions(self) -> dict[str, str]:
        """Map the name of each field to its label, numbered if several fields have the same one."""
        questions: dict[str, str] = {}
        for field in self.get_form_fields():
            label = field.label
            number = 1
            while label in questions.values():
                number += 1
                label = f"{field.label} ({number})"
            questions[field.clean_name] = label
        return questions

    def get_data_fields(self) -> list[tuple[str, str]]:
        """List the columns of the submissions: the current questions, then former ones that have answers."""
        columns = {question: question for question in self.get_questions().values()}
        for answers in self.get_submissions().order_by("pk").values_list("form_data", flat=True).iterator():
            for question in answers:
                columns.setdefault(question, f"{question} (ancienne question)")
        return [("submit_time", "Date d’envoi"), *columns.items()]

    def get_submissions_list_view_class(self) -> type[SubmissionsView]:
        from cms.site.pages.public_forms.form_totals import (
            SubmissionsView,  # Wagtail's views need all the models loaded.
        )

        return SubmissionsView

    def redirect_to_confirmation(self) -> HttpResponseRedirect:
        return HttpResponseRedirect(f"{self.get_url()}?merci")

    def get_preview_context(self, request: HttpRequest, mode_name: str) -> dict[str, Any]:
        return super().get_preview_context(request, mode_name) | {"guard": self.guard(), "error_message": ""}
