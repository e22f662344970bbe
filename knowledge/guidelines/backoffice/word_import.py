"""The screens that import a Word document as a new guideline, or as a new version."""

from django import forms
from django.contrib import messages

from cms.backoffice.transitions import ActionView, TransitionView
from knowledge.guidelines.backoffice.guideline_forms import ReviseGuidelineForm
from knowledge.guidelines.services import word_import


class WordFileForm(forms.Form):
    file = forms.FileField(
        label="Document Word (.docx)", help_text="25 Mo au plus.", widget=forms.FileInput({"accept": ".docx"})
    )


class NewGuidelineForm(WordFileForm):
    title = forms.CharField(
        label="Titre",
        max_length=255,
        required=False,
        help_text="Par défaut, la ligne du document qui a le style « Titre », ou le nom du fichier.",
    )


class NewRevisionForm(WordFileForm):
    trigger = ReviseGuidelineForm.base_fields["trigger"]


class WordImportView(ActionView):
    slug = "importer"
    label = "Importer un document Word"
    icon = "upload"
    permission_required = "submit"
    template_name = "knowledge/guidelines/backoffice/word_import.html"
    form_class = NewGuidelineForm
    success_message = "le brouillon est enregistré. Comparez-le au document Word."

    def perform(self, data):
        result = word_import.import_word_file(
            lifecycle=getattr(self, "object", None), user=self.request.user, **data
        )
        for remark in result.remarks:
            messages.warning(self.request, remark)
        return result.lifecycle


class WordVersionImportView(WordImportView, TransitionView):
    slug = "importer-version"
    label = "Importer une nouvelle version Word"
    guard = staticmethod(word_import.check_can_import)

    @property
    def opens_revision(self) -> bool:
        return not self.object.is_in_preparation

    def get_form_class(self) -> type[WordFileForm]:
        return NewRevisionForm if self.opens_revision else WordFileForm
