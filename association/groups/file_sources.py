"""The deliverables of working groups, whose link may be that of a file."""

from django.db.models import QuerySet

from association.groups.models import Deliverable
from cms.site.pages.files.uses import FileSource, register


def get_public_deliverables() -> QuerySet[Deliverable]:
    return Deliverable.objects.filter(is_public=True, group__is_published=True).exclude(delivered_on=None)


register(FileSource(Deliverable, get_public_records=get_public_deliverables, is_listed=False))
