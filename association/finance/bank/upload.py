"""The upload of a statement and, when something must be checked first, its preview and its columns."""

from __future__ import annotations

from typing import Any

from django import forms
from django.core import signing
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect
from wagtail.admin import messages

from association.finance.bank.statement_import import ImportCounts, examine_statement, import_statement
from association.finance.bank.statements.base import Statement
from cms.backoffice.transitions import ActionView
from cms.backoffice.views.inspection import TableSection
from cms.core.errors import BusinessRuleError
from cms.core.french import agree, euros, format_count
from cms.core.upload_fields import UploadField
from cms.core.upload_limits import MAX_TABLE_BYTES

#: The preview carries the file in its form, so that nothing is stored before the confirmation.
SALT = "finance.bank.statement"
MAX_PREVIEW_ROWS = 10


class StatementForm(forms.Form):
    file = UploadField(
        label="Relevé bancaire",
        max_upload_size=MAX_TABLE_BYTES,
        size_advice="Téléchargez une période plus courte.",
        help_text="Fichier CSV, Excel (.xlsx), OFX, CAMT ou CFONB 120 de votre banque, ou ZIP de relevés.",
        error_messages={"required": "Choisissez un fichier.", "empty": "Ce fichier est vide."},
    )


def column_field(label: str, help_text: str = "", required: bool = False) -> forms.TypedChoiceField:
    return forms.TypedChoiceField(
        label=label, help_text=help_text, required=required, coerce=int, empty_value=None
    )


class ColumnsForm(forms.Form):
    """The columns of a table, named as in `CsvLayout`. It has no field for the other formats."""

    day = column_field("Date", required=True)
    amount = column_field("Montant, ou crédit", required=True)
    debit = column_field("Débit", "Si les débits ont leur propre colonne.")
    direction = column_field("Sens", "Si une colonne indique « D » ou « C ».")
    status = column_field("Statut", "Si une colonne indique « En cours » ou « Annulé ».")
    labels = forms.TypedMultipleChoiceField(label="Libellé", coerce=int, widget=forms.CheckboxSelectMultiple)

    def __init__(self, data: Any, statement: Statement) -> None:
        super().__init__(data, initial=vars(statement.layout) if statement.layout else {})
        columns = [(str(index), f"{index + 1}. {name}") for index, name in enumerate(statement.columns)]
        if not statement.layout:
            self.fields = {}
        for field in self.fields.values():
            if isinstance(field, forms.ChoiceField):
                field.choices = columns if field.required else [("", "Aucune colonne"), *columns]


def describe_import(counts: ImportCounts) -> str:
    parts = [format_count(counts.new, "encaissement importé")]
    if counts.known:
        parts.append(f"{counts.known} déjà {agree(counts.known, 'connu', 'connus')}")
    if counts.returns:
        noun = agree(counts.returns, "retour", "retours")
        parts.append(f"{format_count(counts.returns, 'impayé')} ou {noun} à traiter")
    if counts.fees:
        parts.append(f"{format_count(counts.fees, 'ligne')} de frais")
    if counts.debits:
        parts.append(format_count(counts.debits, "débit ignoré"))
    if counts.unbooked:
        parts.append(f"{format_count(counts.unbooked, 'opération ignorée')} (en cours ou annulation)")
    sentence = ", ".join(parts) + "."
    if counts.doubtful:
        sentence += f" À vérifier : {format_count(counts.doubtful, 'doublon possible')}."
    return sentence


def build_preview_section(statement: Statement) -> TableSection:
    lines = [line for line in statement.transactions if not line.is_cancelled]
    credits = [line.amount for line in lines if line.amount > 0]
    rows = [[f"{row.booked_on:%d/%m/%Y}", row.label, euros(row.amount)] for row in lines[:MAX_PREVIEW_ROWS]]
    heading = (
        f"{format_count(len(lines), 'opération lue')}, dont {format_count(len(credits), 'crédit')} pour "
        f"{euros(sum(credits))}"
    )
    return TableSection(heading, ["Date", "Libellé", "Montant"], rows, "Aucune opération n’a pu être lue.")


class StatementUploadView(ActionView):
    """Imports a statement at once, or shows what was read if there is a doubt or the user asks for it."""

    form_class = StatementForm

    def post(self, request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        form = self.get_form()
        try:
            if "statement" in request.POST:
                content = signing.loads(request.POST["statement"], salt=SALT).encode("latin-1")
                return self.import_or_preview(content, has_previewed=True)
            if form.is_valid():
                return self.import_or_preview(form.cleaned_data["file"].read(), has_previewed=False)
        except BusinessRuleError as error:
            form.add_error(None, str(error))
        except signing.BadSignature:
            form.add_error(None, "Cet aperçu a expiré : choisissez de nouveau le fichier.")
        return self.form_invalid(form)

    def import_or_preview(self, content: bytes, has_previewed: bool) -> HttpResponse:
        """Import a file if it raises no doubt, or if the user has seen it read with these very columns."""
        data: Any = self.request.POST
        examined = examine_statement(content)
        form = ColumnsForm(data if has_previewed else None, examined.statement)
        columns = form.cleaned_data if form.is_valid() else None
        if columns:
            examined = examine_statement(content, columns)
        statement = examined.statement
        doubts = list(examined.doubts)
        is_confirmed = form.is_valid() and data.get("layout") == repr(statement.layout)
        needs_confirmation = bool(doubts) or has_previewed
        if "preview" not in data and (is_confirmed or not needs_confirmation):
            user: Any = self.request.user
            counts = import_statement(content=content, columns=columns, is_confirmed=is_confirmed, user=user)
            messages.success(self.request, describe_import(counts))
            return redirect(self.get_back_url())
        if form.is_valid() and "preview" not in data:
            doubts.insert(0, "Les colonnes ont changé : vérifiez le nouvel aperçu avant d’importer.")
        self.template_name = "association/finance/backoffice/statement_preview.html"
        is_guessed = statement.layout is not None and statement.layout.is_guessed
        context = super().get_context_data(form=form) | {
            "label": "Vérifier le relevé",
            "subject": "Rien n’est encore importé.",
            "doubts": doubts,
            "section": build_preview_section(statement),
            "has_problems": bool(statement.problems),
            "statement": signing.dumps(content.decode("latin-1"), salt=SALT, compress=True),
            "layout": repr(statement.layout),
            "shows_columns": has_previewed or is_guessed or bool(statement.problems),
        }
        return self.render_to_response(context)
