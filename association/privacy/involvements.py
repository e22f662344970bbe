"""The involvement of a person who asked to be erased."""

from django.db.models import Q
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS
from association.involvements.registry import Involvement, Line, Reading, Sentence, register
from association.privacy.models import ErasureRequest
from cms.backoffice.display import link_to_record


@register
class ErasureRequests(Involvement[ErasureRequest]):
    code = "erasure_request"
    label = "Demandes d’effacement"
    noun = "une demande d’effacement"
    model = ErasureRequest
    permissions = ("privacy.view_erasurerequest",)
    person = ("person",)
    start = "requested_at"
    line = Line.OPEN
    position = 10
    #: A request is answered whatever becomes of the person.
    unaffected_by = ALL_EVENTS

    def get_current_filter(self) -> Q:
        return Q(state=ErasureRequest.State.WAITING)

    def describe(self, row: ErasureRequest, reading: Reading) -> Sentence:
        request = link_to_record(row, "Demande d’effacement")
        if row.state == ErasureRequest.State.WAITING:
            return Sentence(format_html("{}, à traiter d’ici le {}", request, f"{row.due_on:%d/%m/%Y}"))
        return Sentence(format_html("{} : {}", request, row.get_state_display().lower()))
