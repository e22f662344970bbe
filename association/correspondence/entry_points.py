"""The base views that open « Écrire » from a list or from a record."""

from collections.abc import Iterable

from association.correspondence.backoffice import WriteView
from cms.backoffice.transitions import TransitionView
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
