"""The clinical trials that a facility takes part in."""

from django.db.models import Q, QuerySet
from django.urls import reverse

from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.qualifiers import Choices
from association.involvements.registry import Action, Involvement, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties
from care.models import TrialSite
from care.tones import get_recruitment_tone
from care.trials.outcomes import CloseSite, KeepSite, TransferSite
from care.trials.rules import Recruitment
from cms.backoffice.display import link_to_record, status_tag


@register
class Trials(Involvement[TrialSite]):
    code = "trial"
    label = "Essais cliniques"
    noun = "un essai clinique"
    past_values = {"status": [Recruitment.CLOSED]}
    model = TrialSite
    permissions = ("care.view_trial",)
    topic = Topic.CARE
    organisation = ("organisation",)
    position = 60
    outcomes = {
        EventKind.ABSORPTION: [
            TransferSite("organisation", permission="care.change_trial"),
            KeepSite(),
            CloseSite(),
        ]
    }
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (Choices("status", "Recrutement", "status", Recruitment.choices),)
    applies_to_sites = False

    def get_current_filter(self) -> Q:
        return ~Q(status=Recruitment.CLOSED)

    def prepare(self, rows: QuerySet[TrialSite], reading: Reading) -> QuerySet[TrialSite]:
        rows = rows.select_related("trial", "organisation").order_by("-trial", "pk")
        return rows.defer("trial__criteria", "trial__search_text")

    def describe(self, row: TrialSite, reading: Reading) -> Sentence:
        text = add_parties(link_to_record(row.trial), reading, row.organisation)
        return Sentence(text, status=status_tag(row.get_status_display(), get_recruitment_tone(row)))

    def get_actions(self, reading: Reading) -> list[Action]:
        """Lead to the list of trials if it has more to show: those that no longer recruit here."""
        sites = self.filter_by_record(self.get_rows(), reading)
        if not sites.filter(status=Recruitment.CLOSED).exists():
            return []
        keys = sorted(set(sites.values_list("organisation", flat=True)))
        return [Action("Tous ses essais", reverse("trial:index", query={"organisation": keys}))]
