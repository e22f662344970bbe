"""One-click actions on a vote in the meeting console."""

from __future__ import annotations

from typing import TYPE_CHECKING

from association.governance.meetings.console.actions import ConsoleActionView
from association.governance.models import Ballot, Interest, Meeting
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.services import ballots, counting, interests
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.core.primary_keys import get_submitted_record

if TYPE_CHECKING:
    from association.people.models import User


def get_submitted_ballot(meeting: Meeting, ballot_id: str | None) -> Ballot:
    """Return the meeting's ballot whose ID a form submitted, or raise BusinessRuleError if there is none."""
    meeting_ballots = Ballot.objects.filter(resolution__item__meeting=meeting)
    meeting_ballots = meeting_ballots.select_related("resolution__item__meeting")
    return get_submitted_record(meeting_ballots, ballot_id, "Ce vote ne fait pas partie de cette séance.")


class VoteActionsView(ConsoleActionView):
    """The view that performs the vote action named by a POST parameter.

    The value of "unanimite", "clore", "rouvrir" and "terminer" is a ballot ID; of "retire" and "reste", an
    Interest ID; of "pour" and "contre", the ID of a tied ballot that the chair decides.
    """

    clears_side_panel = True

    def perform(self) -> str:
        data = self.request.POST
        user = self.request.user
        if "unanimite" in data:
            ballot = counting.adopt_unanimously(
                ballot=get_submitted_ballot(self.meeting, data["unanimite"]), user=user
            )
            return f"{describe_ballot_result(ballot)}."
        if "clore" in data:
            return self.close(get_submitted_ballot(self.meeting, data["clore"]), user)
        if "rouvrir" in data:
            ballots.reopen_phone_voting(ballot=get_submitted_ballot(self.meeting, data["rouvrir"]), user=user)
            return "Le vote par téléphone est rouvert."
        if "terminer" in data:
            ballot = counting.close_without_manual_count(
                ballot=get_submitted_ballot(self.meeting, data["terminer"]), user=user
            )
            return f"{describe_ballot_result(ballot)}."
        for name, withdraws in (("retire", True), ("reste", False)):
            if name in data:
                interest = interests.settle_interest(
                    interest=self.interest(data[name]), withdraws=withdraws, user=user
                )
                decision_label = "se retire de ce point" if withdraws else "participe au vote"
                return f"{interest.participant} {decision_label}."
        for name, in_favour in (("pour", True), ("contre", False)):
            if name in data:
                ballot = get_submitted_ballot(self.meeting, data[name])
                ballot = counting.cast_deciding_vote(ballot=ballot, in_favour=in_favour, user=user)
                return f"{describe_ballot_result(ballot)}."
        raise BusinessRuleError("Aucune action n’a été sélectionnée.")

    @staticmethod
    def close(ballot: Ballot, user: User) -> str:
        """End phone voting, close the ballot if nobody remains to be counted, and return a message."""
        ballot = ballots.close_phone_voting(ballot=ballot, user=user)
        if remaining := ballot.electors.filter(voted=False, has_declined=False).count():
            return (
                f"Le vote par téléphone est clos. {format_count(remaining, 'votant')} "
                f"{'restent' if remaining > 1 else 'reste'} : "
                f"{'appelez' if ballot.by_name else 'comptez'}-les, ou rouvrez le vote."
            )
        return f"{describe_ballot_result(counting.close_without_manual_count(ballot=ballot, user=user))}."

    def interest(self, interest_id: str) -> Interest:
        meeting_interests = Interest.objects.select_related("item__meeting").filter(
            item__meeting=self.meeting
        )
        return get_submitted_record(
            meeting_interests, interest_id, "Ce lien d’intérêts n’est pas déclaré à cette séance."
        )
