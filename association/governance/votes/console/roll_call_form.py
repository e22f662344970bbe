"""The console form for the roll call of a recorded vote. Each answer is saved as it is given."""

from django.http import HttpResponseRedirect
from django.template.response import TemplateResponse

from association.governance.meetings.convocation_document import format_participant
from association.governance.votes.console.count_forms import BallotConsoleView
from association.governance.votes.result_wording import describe_ballot_result
from association.governance.votes.services import roll_call
from association.governance.votes.services.roll_call_answers import get_elector_answer
from cms.core.errors import BusinessRuleError
from cms.core.primary_keys import parse_pk

#: The button label and the keyboard shortcut of each answer.
ANSWER_BUTTONS = {
    "pour": ("Pour", "p"),
    "contre": ("Contre", "c"),
    "abstention": ("Abstention", "a"),
    "absent": ("Ne vote pas", "n"),
}


class RollCallView(BallotConsoleView):
    """The roll-call form.

    The POST parameters `pour`, `contre`, `abstention` and `absent` carry an elector ID. `autres` records all
    the remaining electors as in favour, and `fin` closes the vote.
    """

    page_title = "Appel nominal"
    form_template = "association/governance/votes/backoffice/console/roll_call.html"
    ended = False

    def get_context_data(self, **kwargs):
        lines = self.lines()
        waiting = list(roll_call.get_electors_to_call(self.subject).values_list("pk", flat=True))
        colleges = {}
        for line in lines:
            colleges.setdefault(line["college"], []).append(line)
        answers = [line["answer"] for line in lines]
        totals = [(label, answers.count(answer)) for answer, (label, _) in ANSWER_BUTTONS.items()]
        return super().get_context_data(**kwargs) | {
            "colleges": colleges,
            "buttons": [(answer, label, key) for answer, (label, key) in ANSWER_BUTTONS.items()],
            "totals": totals,
            "waiting": len(waiting),
            "next": waiting[0] if waiting else None,
            "calling": self.subject.by_name and self.subject.running and not self.ended,
        }

    def lines(self) -> list[dict]:
        """Return a row for each elector, in roll order: the member, who casts its vote, and the answer."""
        related = [
            f"{side}__{field}"
            for side in ("participant", "caster")
            for field in ("organisation", "person", "seat")
        ]
        rows = self.subject.electors.select_related("participant__college", *related)
        by_phone = set(roll_call.get_phone_voters(self.subject).values_list("pk", flat=True))
        departed = set(roll_call.get_departed_electors(self.subject).values_list("pk", flat=True))
        lines = []
        for elector in rows:
            is_by_proxy = elector.caster_id != elector.participant_id
            line = {
                "pk": elector.pk,
                "name": format_participant(elector.participant),
                "college": str(elector.participant.college or ""),
                "cast_by": format_participant(elector.caster) if is_by_proxy else "",
                "answer": get_elector_answer(elector),
                "by_phone": elector.pk in by_phone,
                "has_left": elector.pk in departed,
            }
            lines.append(line)
        return lines

    def perform(self):
        data = self.request.POST
        user = self.request.user
        if "fin" in data:
            ballot = roll_call.end_roll_call(ballot=self.subject, user=user)
            self.ended = True
            return f"{describe_ballot_result(ballot)}."
        if "autres" in data:
            number = roll_call.record_roll_call_answer(ballot=self.subject, answer="pour", user=user)
            return f"{number} votes pour sont enregistrés."
        for answer in ANSWER_BUTTONS:
            if elector := parse_pk(data.get(answer)):
                roll_call.record_roll_call_answer(
                    ballot=self.subject, answer=answer, elector=elector, user=user
                )
                return "Le vote est enregistré."
        raise BusinessRuleError("Aucune action n’a été sélectionnée.")

    def render_fragment(self, message, level):
        """Redisplay the list for the next name, or the console once the vote is closed."""
        if self.ended:
            response = super().render_fragment(message, level)
            response.headers["HX-Retarget"] = "#console-live"
            return response
        self.error = message if level == "error" else ""
        return TemplateResponse(self.request, self.get_template_names(), self.get_context_data())

    def respond_with_page(self, message, level):
        if self.ended or level == "error":
            return super().respond_with_page(message, level)
        return HttpResponseRedirect(self.request.get_full_path())
