"""What stops if the working groups are switched off."""

from django.db.models import QuerySet
from django.utils import timezone

from association.groups.models import GroupMeeting, JoinRequest
from cms.backoffice import module_effects


@module_effects.register("Réunions convoquées, dont les invités ne pourront plus répondre")
def get_convened_meetings() -> QuerySet[GroupMeeting]:
    return GroupMeeting.objects.filter(state=GroupMeeting.State.CONVENED, ends_at__gt=timezone.now())


@module_effects.register("Demandes pour rejoindre un groupe, qui resteront sans réponse")
def get_pending_join_requests() -> QuerySet[JoinRequest]:
    return JoinRequest.objects.pending().select_related("group")
