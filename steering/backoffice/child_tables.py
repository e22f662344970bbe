"""Tables of child rows on a detail page. Each row is added, edited or deleted on a separate page."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field

from django import forms
from django.http import Http404
from django.shortcuts import get_object_or_404
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html
from django.views.generic import View
from wagtail.admin.forms.models import formfield_for_dbfield

from cms.backoffice.display import display_value, link
from cms.backoffice.transitions import TransitionView
from cms.backoffice.uploaded_documents import FileForm, document_response
from cms.backoffice.views.base import PermissionCheckedMixin
from cms.backoffice.views.inspection import RecordInspectView, Tab, TableSection
from cms.core.primary_keys import parse_pk
from steering import services
from steering.models import Attachment, Project


@dataclass(frozen=True)
class ChildTable:
    """The definition of one table of child rows.

    Attributes:
        name: The related name through which the parent record reaches the rows.
        form_fields: The form fields, each with its label, or None to use the model's.
        columns: By heading, an attribute name or a function that takes the row.
        related: The relations to pass to select_related().
        initial: The values proposed for a new row.
        required: The fields that a new row needs, although the model lets them be empty.
        outcome: Sentences shown with the form about the effects of saving.
        after_save: A function called with the row after it is saved.
    """

    name: str
    heading: str
    add_label: str
    form_fields: dict
    columns: dict
    related: tuple = ()
    widgets: dict = field(default_factory=dict)
    initial: dict = field(default_factory=dict)
    required: tuple = ()
    outcome: tuple = ()
    after_save: Callable | None = None


def build_attachments_table(heading: str = "Documents", public: bool = False) -> ChildTable:
    """Return the table of a record's attachments. With `public`, each one can be published on the site."""

    def download(attachment):
        if attachment.agreement_id:
            owner = "agreement"
        elif attachment.call_id:
            owner = "call"
        else:
            owner = "project"
        return link(attachment.title, reverse(f"{owner}:attachment", args=[attachment.pk]))

    form_fields = dict.fromkeys(["title", "file"])
    columns = {"Document": download, "Ajouté le": "added_on"}
    if public:
        form_fields["public"] = None
        columns["Sur le site"] = "public"
    return ChildTable(
        "attachments", heading, "Joindre un document", form_fields, columns, widgets={"file": forms.FileInput}
    )


class DetailViewWithChildTables(RecordInspectView):
    """A detail view that also shows the child tables returned by its viewset's `get_child_tables(record)`."""

    def get_sections(self):
        return [
            *super().get_sections(),
            *map(self.build_table_section, self.viewset.get_child_tables(self.object)),
        ]

    def build_table_section(self, table: ChildTable) -> TableSection:
        can_edit = self.user_has_permission("change")
        url = reverse(self.viewset.get_url_name("line"), args=[table.name, self.object.pk])
        children = getattr(self.object, table.name).all()
        if table.related:
            children = children.select_related(*table.related)
        rows = []
        for child in children:
            cells = (
                cell(child) if callable(cell) else getattr(child, cell) for cell in table.columns.values()
            )
            rows.append(["" if cell is None else display_value(cell) for cell in cells])
            if can_edit:
                edit_link = '<a href="{}?ligne={}">Modifier<span class="w-sr-only"> {}</span></a>'
                rows[-1].append(format_html(edit_link, url, child.pk, child))
        headings = list(table.columns)
        if can_edit:
            headings.append("Action")
        return TableSection(
            table.heading, headings, rows, add_link=(table.add_label, url) if can_edit else None
        )


class ChildRowView(TransitionView):
    """The form that adds a child row or, with `?ligne=<pk>`, edits or deletes one."""

    button_label = "Enregistrer"
    edits_record = True

    @cached_property
    def table(self):
        for table in self.viewset.get_child_tables(self.object):
            if table.name == self.kwargs["what"]:
                return table
        raise Http404

    @cached_property
    def child(self):
        rows = getattr(self.object, self.table.name)
        if "ligne" in self.request.GET:
            return get_object_or_404(rows, pk=parse_pk(self.request.GET["ligne"]))
        return rows.model(**{rows.field.name: self.object}, **self.table.initial)

    @property
    def label(self):
        return f"{self.table.heading} : modifier" if self.child.pk else self.table.add_label

    def get_detail_url(self, record):
        return f"{super().get_detail_url(record)}#{Tab(self.table.heading, []).id}"

    def get_consequences(self):
        is_public = (
            isinstance(self.object, Project) and self.object.public and self.table.name != "attachments"
        )
        warning = (
            "Cette fiche est publique : ces informations seront affichées sur le site, sauf les personnes "
            "et les échéances."
        )
        consequences = list(self.table.outcome)
        if is_public:
            consequences.append(warning)
        return consequences

    def get_form(self):
        table = self.table
        form = forms.modelform_factory(
            type(self.child),
            form=FileForm,
            fields=list(table.form_fields),
            labels={name: label for name, label in table.form_fields.items() if label},
            widgets=table.widgets,
            formfield_callback=formfield_for_dbfield,
        )(instance=self.child, **self.get_form_kwargs())
        for name in () if self.child.pk else table.required:
            form.fields[name].required = True
        if self.child.pk:
            help_text = (
                "Le fichier sera supprimé."
                if isinstance(self.child, Attachment)
                else "La suppression sera enregistrée dans l’historique."
            )
            form.fields["removed"] = forms.BooleanField(label="Retirer", required=False, help_text=help_text)
        return form

    def perform(self, data):
        if data.get("removed"):
            services.delete_child_row(record=self.object, line=self.child, user=self.request.user)
        else:
            services.save_child_row(record=self.object, line=self.child, user=self.request.user)
            if self.table.after_save:
                self.table.after_save(self.child)
        return self.object


class AttachmentDownloadView(PermissionCheckedMixin, View):
    """The download of an attachment, which must belong to a record of `model`."""

    model = None
    permission_required = "view"

    def get(self, request, pk):
        attachment = get_object_or_404(
            Attachment.objects.exclude(**{self.model._meta.model_name: None}), pk=pk
        )
        return document_response(attachment.file, attachment.title)


CHILD_ROW_ROUTES = (
    ("ligne/<slug:what>/<int:pk>/", ChildRowView, "line"),
    ("piece/<int:pk>/", AttachmentDownloadView, "attachment"),
)
