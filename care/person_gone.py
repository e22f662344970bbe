"""Who dies or leaves coordinates no board any more: the network is told which need somebody else."""

from association.people.endings import Ending, register
from care.models import TumorBoard


class Boards(Ending):
    code = "boards"

    def vacant(self, person):
        boards = TumorBoard.objects.running().filter(coordinator=person).select_related("organisation")
        return [f"Coordination de «\u00a0{board}\u00a0»" for board in boards]


register(Boards())
