"""The action that has a newly elected board meet at once to elect its officers."""

from django.urls import reverse

from association.governance.meetings.backoffice.actions import MeetingActionView
from association.governance.meetings.services import board_after_assembly
from association.governance.models import Meeting


class CallBoardView(MeetingActionView):
    """The console posts to this view directly. It leads to the candidates of the new meeting."""

    slug = "bureau"
    label = "Réunir le conseil pour élire le bureau"
    icon = "group"
    permission_required = "add"
    is_primary = True
    success_message = "indiquez les candidats à chaque fonction."
    consequences = [
        "Le nouveau conseil se réunit tout de suite, avec un seul point : l’élection du bureau.",
        "Aucun e-mail n’est envoyé. Le procès-verbal dira qu’il s’est réuni à l’issue de l’assemblée.",
        "Ses membres restés jusqu’à la fin de l’assemblée sont notés présents. Vous pourrez le corriger.",
    ]

    @classmethod
    def guard(cls, meeting: Meeting) -> None:
        board_after_assembly.check_board_can_meet(meeting)

    def perform(self, data):
        return board_after_assembly.call_board_after_assembly(assembly=self.object, user=self.request.user)

    def get_detail_url(self, record):
        if record == self.object:
            return super().get_detail_url(record)
        return reverse("meeting:election", args=[record.pk])
