"""One-click actions on a vote in the meeting console."""

from __future__ import annotations

from collections.abc import Callable

from django.urls import reverse

from association.governance.meetings.console.actions import ConsoleActionView
from association.governance.models import AgendaItem, Ballot, Interest, Meeting, Resolution
from association.governance.votes.console.votes import ItemVotes
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.services import ballots, counting, interests
from association.governance.votes.services.show_of_hands import record_unanimous_vote
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count
from cms.core.primary_keys import get_submitted_record, parse_pk

REOPENED_MESSAGE = "Le vote électronique est rouvert."


def describe_remaining_voters(number: int, verb: str) -> str:
    remain = "restent" if number > 1 else "reste"
    pronoun = "les" if number > 1 else "le"
    return (
        f"Le vote électronique est clos. {format_count(number, 'votant')} {remain} : "
        f"{verb}-{pronoun}, ou rouvrez le vote."
    )


def get_submitted_ballot(meeting: Meeting, ballot_id: str | None) -> Ballot:
    """Return the meeting's ballot whose ID a form submitted, or raise BusinessRuleError if there is none."""
    meeting_ballots = Ballot.objects.filter(resolution__item__meeting=meeting)
    meeting_ballots = meeting_ballots.select_related("resolution__item__meeting")
    return get_submitted_record(meeting_ballots, ballot_id, "Ce vote ne fait pas partie de cette séance.")


def get_proclamation_url(item: AgendaItem) -> str:
    """Return the URL of the proclamation form if nothing else remains to be done for an item, or ""."""
    votes = ItemVotes(item)
    if votes.elections_to_open or not votes.elections_to_proclaim:
        return ""
    return reverse("console:proclaim", args=[item.meeting_id], query={"point": item.pk})


class VoteActionsView(ConsoleActionView):
    """The view that performs the vote action named by a POST parameter.

    The value of "adopter" comes from `format_unanimous_vote()`. That of "clore", "rouvrir" and "terminer" is
    a list of ballot IDs, separated by commas; of "retire" and "reste", an Interest ID; of "pour" and
    "contre", the ID of a tied ballot that the chair decides.
    """

    clears_side_panel = True

    def perform(self) -> str:
        data = self.request.POST
        user = self.request.user
        if "adopter" in data:
            return self.adopt(data["adopter"])
        for name, action in (("clore", self.close), ("rouvrir", self.reopen), ("terminer", self.finish)):
            if name in data:
                return self.apply_to_ballots(action, data[name])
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

    def adopt(self, value: str) -> str:
        ids, _, fingerprint = value.partition(":")
        rows = Resolution.objects.filter(item__meeting=self.meeting).select_related("item__meeting")
        resolutions = list(rows.filter(pk__in=[parse_pk(pk) for pk in ids.split(",")]))
        if not resolutions:
            raise BusinessRuleError("Ce texte n’est pas à l’ordre du jour de cette séance.")
        ballot, *_ = record_unanimous_vote(
            resolutions=resolutions, fingerprint=fingerprint, user=self.request.user
        )
        if not ballot.resolution.is_election:
            return f"{describe_ballot_result(ballot)}."
        self.next_form = get_proclamation_url(ballot.resolution.item)
        return "L’élection est acquise à l’unanimité."

    def apply_to_ballots(self, action: Callable[[Ballot], str], ballot_ids: str) -> str:
        """Apply an action to each ballot. A refusal for one college does not hold back the others."""
        chosen = [get_submitted_ballot(self.meeting, ballot_id) for ballot_id in ballot_ids.split(",")]
        message = action(chosen[0]) if len(chosen) == 1 else self.apply_to_several(action, chosen)
        self.next_form = get_proclamation_url(chosen[0].resolution.item)
        return message

    def apply_to_several(self, action: Callable[[Ballot], str], chosen: list[Ballot]) -> str:
        refusals = []
        for ballot in chosen:
            try:
                action(ballot)
            except BusinessRuleError as error:
                refusals.append(f"{ballot.resolution.college or ballot.resolution}. {error}")
        if refusals:
            raise BusinessRuleError(" ".join(refusals))
        running = list(Ballot.objects.running().with_turnout().filter(pk__in=[row.pk for row in chosen]))
        if not running:
            return "Le vote est clos et dépouillé."
        if running[0].state == Ballot.State.OPEN:
            return REOPENED_MESSAGE
        return describe_remaining_voters(sum(ballot.pending_count for ballot in running), "comptez")

    def close(self, ballot: Ballot) -> str:
        """End electronic voting, and close the ballot if nobody remains to be counted."""
        ballot = ballots.close_phone_voting(ballot=ballot, user=self.request.user)
        if remaining := ballot.electors.filter(voted=False, has_declined=False).count():
            return describe_remaining_voters(remaining, "appelez" if ballot.by_name else "comptez")
        return self.finish(ballot)

    def reopen(self, ballot: Ballot) -> str:
        ballots.reopen_phone_voting(ballot=ballot, user=self.request.user)
        return REOPENED_MESSAGE

    def finish(self, ballot: Ballot) -> str:
        ballot = counting.close_without_manual_count(ballot=ballot, user=self.request.user)
        return f"{describe_ballot_result(ballot)}."

    def interest(self, interest_id: str) -> Interest:
        meeting_interests = Interest.objects.select_related("item__meeting").filter(
            item__meeting=self.meeting
        )
        return get_submitted_record(
            meeting_interests, interest_id, "Ce lien d’intérêts n’est pas déclaré à cette séance."
        )
