"""The texts of the charter, which may link to files."""

from django.db.models import QuerySet

from cms.core.dated import today
from cms.site.pages.files.uses import FileSource, register
from training.charter.models import CharterText


def get_adopted_texts() -> QuerySet[CharterText]:
    return CharterText.objects.filter(adopted_on__lte=today())


register(FileSource(CharterText, get_public_records=get_adopted_texts, is_listed=False))
