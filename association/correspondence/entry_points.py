"""The base views that open « Écrire » from a list or from a record."""

from collections.abc import Iterable
from hashlib import sha256
from typing import Any, cast

from django.db import transaction
from django.http import HttpResponse
from wagtail.admin import messages

from association.correspondence.backoffice import WriteView
from association.correspondence.forms import WriteForm
from association.correspondence.models import Correspondence
from cms.backoffice.list_actions.runs import create_run
from cms.backoffice.models import ListActionRun
from cms.backoffice.transitions import STALE_PREVIEW_MESSAGE, TransitionView
from cms.backoffice.views.bulk import ListActionView
from cms.core.dated import active_on_q
from cms.core.french import format_count


class ListWriteView(WriteView, ListActionView):
    """« Écrire », for the rows of a list: its selection, or else all its pages."""

    #: The field of a row that holds the key which the audience expects.
    key_field = "pk"

    def get_recipient_keys(self) -> Iterable[int]:
        rows = self.get_listed_records().prefetch_related(None).order_by()
        return rows.values_list(self.key_field, flat=True)

    @property
    def digest(self) -> str:
        """A hash of the rows that the page showed, so that the message goes to no others."""
        return sha256(repr(sorted(self.recipient_keys)).encode()).hexdigest()

    @transaction.atomic
    def form_valid(self, form: WriteForm) -> HttpResponse:
        """Send in one transaction with the run that `report()` adds, so that the worker finds it."""
        if self.step != "test" and self.request.POST.get("previewed", self.digest) != self.digest:
            form.add_error(None, STALE_PREVIEW_MESSAGE)
            return self.form_invalid(form)
        return super().form_valid(form)

    def get_report_buttons(self, message: Correspondence) -> list[tuple]:
        """Add the report of who was reached and who was left out, which the worker fills in."""
        token = cast(str, message.key)
        create_run(
            user=self.writer,
            token=token,
            list_name=self.viewset.url_namespace,
            parameters=self.list_parameters,
            label=self.label,
        )
        url = ListActionRun.objects.get(token=token).get_backoffice_url()
        return [*super().get_report_buttons(message), messages.button(url, "Voir les destinataires écartés")]

    def get_context_data(self, **kwargs: Any) -> dict[str, Any]:
        context = super().get_context_data(**kwargs) | {"previewed": self.digest}
        # If the list changed because this very message had left, confirming again must not send it twice.
        return context | {"submission": self.request.POST.get("submission") or context["submission"]}


class TermListWriteView(ListWriteView):
    """« Écrire », for a list of mandates or roles, which also shows those that have ended."""

    key_field = "person"

    def get_warnings(self) -> list[str]:
        current = self.get_listed_records().prefetch_related(None).filter(active_on_q())
        others = set(self.recipient_keys) - set(current.values_list("person", flat=True))
        if not others:
            return []
        return [
            f"La liste comprend {format_count(len(others), 'personne')} dont les fonctions sont terminées "
            "ou à venir. Pour l’éviter, revenez à la liste et choisissez la période « En cours »."
        ]


class RecordWriteView(WriteView, TransitionView):
    """« Écrire », as an action of a record. By default, the audience receives the key of that record."""

    def get_recipient_keys(self) -> Iterable[int]:
        return [self.object.pk]
