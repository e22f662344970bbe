"""The campaigns that depend on a saved list, because they will read it again."""

from collections.abc import Iterator

from cms.backoffice.models import SavedList
from cms.backoffice.saved_lists import uses
from newsletter.issues.editor_actions import SEND_PERMISSION
from newsletter.sending.models import Campaign


@uses.register
def find_unfinished_campaigns(saved_list: SavedList) -> Iterator[uses.ListUse]:
    """Yield the campaigns that have not ended. Even one that is sending reads its lists after a pause."""
    campaigns = Campaign.objects.filter(saved_lists__saved_list=saved_list)
    campaigns = campaigns.exclude(state__in=Campaign.State.final()).order_by("subject")
    for subject in campaigns.values_list("subject", flat=True).distinct():
        yield uses.ListUse(f"l’envoi de « {subject} »", SEND_PERMISSION)
