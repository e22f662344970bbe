"""The forms of a row about a facility, which are opened from its record and return to it."""

from typing import Any

from django.http import HttpRequest

from association.involvements.backoffice import CURRENT_TAB
from association.organisations.models import Organisation
from care.models import CentreAttachment
from cms.backoffice.views.editing import RecordCreateView, RecordEditView
from cms.backoffice.views.inspection import Tab
from cms.backoffice.viewsets import RecordViewSet
from cms.core.primary_keys import parse_pk


def get_requested_facility(request: HttpRequest) -> Organisation | None:
    """Return the facility that `?etablissement=<pk>` preselects in a form."""
    key = parse_pk(request.GET.get("etablissement"))
    return Organisation.objects.filter(pk=key).first() if key else None


class FacilityRecordFormMixin:
    """Mixin for the forms of a record about a facility, which return to the facility's page."""

    model: Any
    object: Any

    @property
    def facility_field(self) -> str:
        return "facility" if self.model is CentreAttachment else "organisation"

    def get_success_url(self) -> str:
        tab = Tab(CURRENT_TAB, [])
        return f"{getattr(self.object, self.facility_field).get_backoffice_url()}#{tab.id}"


class FacilityRecordCreateView(FacilityRecordFormMixin, RecordCreateView):  # type: ignore[misc]
    def get_initial(self) -> dict[str, Any]:
        return super().get_initial() | {self.facility_field: get_requested_facility(self.request)}


class FacilityRecordEditView(FacilityRecordFormMixin, RecordEditView):  # type: ignore[misc]
    pass


class FacilityRecordViewSet(RecordViewSet):
    add_view_class = FacilityRecordCreateView
    edit_view_class = FacilityRecordEditView
