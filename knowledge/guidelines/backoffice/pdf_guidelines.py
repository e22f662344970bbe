"""The screens that publish what was validated outside the site: a selection of PDFs, or one version."""

from django import forms
from django.contrib import messages
from django.core.validators import MaxValueValidator
from wagtail.documents import get_document_model
from wagtail.documents.views.bulk_actions.document_bulk_action import DocumentBulkAction
from wagtail.documents.widgets import AdminDocumentChooser

from cms.backoffice.fields import DatePickerField
from cms.core.dated import today
from cms.core.errors import apply_to_each, get_refusal
from cms.core.french import format_count
from cms.core.modules import is_available
from cms.site.pages.models import Theme
from knowledge.following.recipients import describe_mailing
from knowledge.guidelines.backoffice.guideline_actions import PublicationTransition, is_revised_outside
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.guidelines.rules import GuidelineAction
from knowledge.guidelines.services.pdf_publication import check_pdf, create_pdf_guideline, publish_pdf


class ValidatingBodyForm(forms.Form):
    body = forms.CharField(label="Instance de validation", max_length=200, help_text="Affichée sur le site.")


class VersionForm(forms.Form):
    number = forms.IntegerField(label="Version", min_value=1, max_value=9999, initial=1)
    validated_on = DatePickerField(
        "Validée le", validators=[MaxValueValidator(today, "Cette date n’est pas encore passée.")]
    )


class NewGuidelineForm(VersionForm):
    title = forms.CharField(label="Titre", max_length=255)
    localisation = forms.ModelChoiceField(
        Theme.objects.filter(kind=Theme.Kind.LOCALISATION),
        label="Localisation",
        empty_label="Aucune",
        required=False,
    )
    field_order = ["title", "localisation"]


class NewVersionForm(ValidatingBodyForm, VersionForm):
    document = forms.ModelChoiceField(
        get_document_model().objects.all(),
        label="PDF",
        widget=AdminDocumentChooser,
        required=False,
        help_text="Sans PDF, le dernier brouillon est publié tel quel.",
    )
    field_order = ["document"]


class PublishPdfView(PublicationTransition):
    slug = "publier-un-pdf"
    label = "Publier une version validée hors du site"
    icon = "doc-full"
    button_label = "Publier"
    transition = GuidelineAction.PUBLISH_PDF
    form_class = NewVersionForm
    service = staticmethod(publish_pdf)
    success_message = "la version est publiée."
    consequences = (
        "Le dernier brouillon est publié tout de suite, sans relecture ni contrôle des déclarations "
        "d’intérêts sur le site. Sa page indique qu’il a été validé hors du site.",
        "Si vous choisissez un PDF, il remplace les recommandations et les arbres du brouillon.",
        "La version précédente reste consultable, avec un avertissement.",
        "Pour corriger la date ou l’instance de la version en ligne, gardez son numéro et son éventuel PDF.",
    )

    def get_consequences(self) -> list[str]:
        mailing = describe_mailing(self.object.page, "ce qui a changé, si le numéro de version est nouveau")
        return [*self.consequences, *mailing]

    @classmethod
    def is_next_step(cls, lifecycle: GuidelineLifecycle) -> bool:
        return is_revised_outside(lifecycle)

    def get_initial(self) -> dict[str, object]:
        current = self.object.current_version
        return {"number": self.object.next_number, "body": current.validating_body if current else ""}

    def get_form(self, form_class: type[forms.Form] | None = None) -> forms.Form:
        """Ask for the public sentence, unless the version online is only corrected."""
        form = super().get_form(form_class)
        if current := self.object.current_version:
            form.fields["sentence"].required = form.data.get("number") != str(current.number)
        return form


class PublishPdfsBulkAction(DocumentBulkAction):
    display_name = aria_label = "Ces PDF sont des référentiels"
    action_type = "guidelines"
    template_name = "knowledge/guidelines/backoffice/publish_pdfs.html"
    form_class = ValidatingBodyForm

    def check_perm(self, document):
        user = self.request.user
        return (
            is_available(publish_pdf)
            and user.has_perm("knowledge.decide_guidelinelifecycle")
            and self.permission_policy.user_has_permission_for_instance(user, "change", document)
        )

    def object_context(self, document):
        form = NewGuidelineForm(
            self.request.POST or None, prefix=document.pk, initial={"title": document.title}
        )
        return {"item": document, "form": form, "refusal": get_refusal(check_pdf, document)}

    def prepare_action(self, objects, objects_without_access):
        self.forms = {
            row["item"]: row["form"] for row in map(self.object_context, objects) if not row["refusal"]
        }
        if all(form.is_valid() for form in self.forms.values()):
            return None
        return self.form_invalid(self.cleaned_form)

    def execute_action(self, objects):
        common = {"user": self.request.user, **self.cleaned_form.cleaned_data}
        outcome = apply_to_each(
            self.forms,
            lambda pdf: create_pdf_guideline(document=pdf, **common, **self.forms[pdf].cleaned_data),
        )
        for document, reason in outcome.refused:
            messages.error(self.request, f"« {document} » : {reason}")
        return len(outcome.done), 0

    def get_success_message(self, count, child_count):
        return f"Publication terminée : {format_count(count, 'référentiel')} en ligne." if count else None
