"""The sessions that the people of an organisation attended. Only dates and counts are given."""

from django.db.models import F, OuterRef, Q, QuerySet, Subquery

from training.registration.models import AttendanceMark


def get_present_marks(organisation_id: int | OuterRef) -> QuerySet[AttendanceMark]:
    """Return the marks in force that show somebody from an organisation, or from its sites, as present."""
    marks = AttendanceMark.objects.filter(registration=OuterRef("registration"), slot=OuterRef("slot"))
    return AttendanceMark.objects.filter(
        Q(registration__organisation=organisation_id) | Q(registration__organisation__parent=organisation_id),
        pk=Subquery(marks.order_by("-pk").values("pk")[:1]),
        present=True,
    ).annotate(day=F("slot__day"))
