"""The actions of working groups, whose link may be that of a file."""

from django.db.models import QuerySet

from association.groups.models import Action
from cms.site.pages.files.uses import FileSource, register


def get_public_actions() -> QuerySet[Action]:
    return Action.objects.filter(is_public=True, group__is_published=True).exclude(done_on=None)


register(FileSource(Action, get_public_records=get_public_actions, is_listed=False))
