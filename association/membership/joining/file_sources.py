"""The founding texts, as users of files."""

from django.db.models import Q, QuerySet

from association.membership.models import FoundingText
from cms.core.dated import today
from cms.site.pages.files.uses import FileSource, register


def get_public_texts() -> QuerySet[FoundingText]:
    """Return the texts that are adopted, or that members have been asked to sign."""
    return FoundingText.objects.filter(Q(adopted_on__lte=today()) | Q(campaigns__opened_at__isnull=False))


register(FileSource(FoundingText, get_public_records=get_public_texts))
