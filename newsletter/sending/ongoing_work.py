"""What stops if the newsletters are switched off."""

from django.db.models import QuerySet

from cms.backoffice import module_effects
from newsletter.sending.models import Campaign


@module_effects.register("Newsletters programmées ou en cours d’envoi, qui seront mises en pause")
def get_approved_campaigns() -> QuerySet[Campaign]:
    return Campaign.objects.filter(state__in=(Campaign.State.SCHEDULED, Campaign.State.SENDING))
