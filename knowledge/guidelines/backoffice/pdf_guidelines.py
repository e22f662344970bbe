"""The screens that publish validated PDFs: a selection of documents, or a new version of one guideline."""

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
from knowledge.guidelines.backoffice.guideline_actions import GuidelineTransition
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
        get_document_model().objects.all(), label="PDF", widget=AdminDocumentChooser
    )
    field_order = ["document"]


class PublishPdfView(GuidelineTransition):
    slug, label, icon = "publier-un-pdf", "Publier un PDF validé", "doc-full"
    transition = GuidelineAction.PUBLISH_PDF
    form_class = NewVersionForm
    service = staticmethod(publish_pdf)
    success_message = "le PDF est publié."
    consequences = (
        "Ce PDF, relu et validé hors du site, devient tout de suite le texte du référentiel. Il remplace les "
        "recommandations et les arbres. Le reste de la page vient de son dernier brouillon.",
        "La version précédente reste consultable, avec un avertissement.",
        "Pour corriger la version en ligne (date, instance, page), gardez son PDF et son numéro.",
    )

    def get_initial(self):
        return {"number": self.object.next_number}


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
        return (
            None
            if all(form.is_valid() for form in self.forms.values())
            else self.form_invalid(self.cleaned_form)
        )

    def execute_action(self, objects):
        common = {"user": self.request.user, **self.cleaned_form.cleaned_data}
        done, refused = apply_to_each(
            self.forms,
            lambda pdf: create_pdf_guideline(document=pdf, **common, **self.forms[pdf].cleaned_data),
        )
        for document, reason in refused:
            messages.error(self.request, f"« {document} » : {reason}")
        return len(done), 0

    def get_success_message(self, count, child_count):
        return f"Publication terminée : {format_count(count, 'référentiel')} en ligne." if count else None
