"""The export of a list that is too long for a request. A shorter one is downloaded at once by its list."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from copy import copy
from itertools import batched

from django import forms
from django.db.models import Model, QuerySet

from cms.backoffice.list_actions.registry import NO_EMAIL, ActionFile, ListAction, Target
from cms.backoffice.views.bulk import SHOWN_PARAM
from cms.documents import exports

#: The most rows that a request exports, on a list that has this action. They take a few seconds.
MAX_DIRECT_EXPORT_ROWS = 2000
BATCH_SIZE = 1000


class ExportForm(forms.Form):
    format = forms.ChoiceField(
        label="Format", choices={"xlsx": "Excel", "csv": "CSV"}, initial="xlsx", widget=forms.RadioSelect
    )
    shown = forms.BooleanField(label="Seulement les colonnes affichées", required=False)


class Export(ListAction):
    """Register it for a list that may hold tens of thousands of rows. The list's own buttons lead here."""

    slug = "exporter"
    label = "Exporter"
    button_label = "Préparer le fichier"
    is_in_menu = False
    form_class = ExportForm
    consequences = ["Le fichier vous attend sept jours. Son téléchargement est noté au journal de sécurité."]

    def describe_emails(self, targets: Sequence[Target]) -> str:
        return NO_EMAIL

    def build_file(self, keys: Sequence[int]) -> ActionFile:
        file_format = self.data["format"]
        request = copy(self.index.request)
        request.GET = self.index.parameters.copy()
        request.GET["export"] = file_format
        if self.data["shown"]:
            request.GET[SHOWN_PARAM] = "1"
        index = self.index.viewset.build_index_view(request)
        name, headings, rows = index.build_export(_iter_records(index.get_base_queryset(), keys))
        write = exports.write_csv if file_format == "csv" else exports.write_xlsx
        return ActionFile(f"{name}.{file_format}", write(headings, rows))


def _iter_records(queryset: QuerySet, keys: Sequence[int]) -> Iterator[Model]:
    for batch in batched(keys, BATCH_SIZE, strict=False):
        records = queryset.in_bulk(batch)
        yield from (records[key] for key in batch if key in records)
