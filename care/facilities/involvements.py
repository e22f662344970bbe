"""What the network follows of a facility: its 3C, its declared activity and its deployment of the DCC."""

from django.db.models import Exists, OuterRef, Q
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, EventKind
from association.involvements.qualifiers import Choices, MergeableRecords, NumberRange, Records, YearRange
from association.involvements.registry import Action, Involvement, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties, describe_period
from association.organisations.models import CancerActivity, Organisation
from care.facilities.actions import offer_creation
from care.facilities.outcomes import EndAttachment, KeepAttachment, TransferAttachment
from care.models import CentreAttachment, DccDeployment, DeclaredActivity
from care.tones import get_threshold_tone
from cms.backoffice.display import link_to_record, status_tag
from cms.core.french import format_count, format_thousands, french_date


@register
class CentreAttachments(Involvement[CentreAttachment]):
    code = "centre_attachment"
    label = "Rattachements aux 3C"
    noun = "un rattachement à un 3C"
    model = CentreAttachment
    permissions = ("care.view_centreattachment",)
    topic = Topic.CARE
    organisation = ("facility", "centre")
    start = "start_on"
    end = "end_on"
    position = 40
    related = ("facility", "centre")
    outcomes = {EventKind.ABSORPTION: [TransferAttachment(), KeepAttachment(), EndAttachment()]}
    unaffected_by = ALL_EVENTS.difference(outcomes)
    qualifiers = (
        MergeableRecords(
            "centre",
            "3C",
            "centre",
            lambda _: Organisation.objects.filter(pk__in=CentreAttachment.objects.values("centre")),
        ),
    )

    def describe(self, row: CentreAttachment, reading: Reading) -> Sentence:
        label = "Rattachement d’un établissement" if row.centre == reading.record else "Rattachement à un 3C"
        text = add_parties(link_to_record(row, label), reading, row.centre, row.facility)
        return Sentence(text, [describe_period(row.start_on, row.last_day)])

    def get_actions(self, reading: Reading) -> list[Action]:
        return offer_creation("Rattacher à un 3C", self.model, reading)


@register
class DeclaredActivities(Involvement[DeclaredActivity]):
    """A record shows the last year declared for each activity, and leads to the others."""

    code = "declared_activity"
    label = "Activité déclarée"
    noun = "une activité déclarée"
    current_words = "pour sa dernière année connue"
    model = DeclaredActivity
    permissions = ("care.view_declaredactivity",)
    topic = Topic.CARE
    organisation = ("organisation",)
    related = ("organisation", "activity")
    unaffected_by = ALL_EVENTS
    qualifiers = (
        Records("activity", "Activité", "activity", lambda _: CancerActivity.objects.all()),
        YearRange("year", "Année", "year"),
        NumberRange("count", "Volume", "count"),
    )
    applies_to_sites = False

    def get_current_filter(self) -> Q:
        later = DeclaredActivity.objects.filter(
            organisation=OuterRef("organisation"), activity=OuterRef("activity"), year__gt=OuterRef("year")
        )
        return Q(~Exists(later))

    def describe(self, row: DeclaredActivity, reading: Reading) -> Sentence:
        activity = link_to_record(row, str(row.activity))
        text = format_html("{} : {} en {}", activity, format_thousands(row.count), row.year)
        status = status_tag(row.threshold_status, get_threshold_tone(row))
        return Sentence(add_parties(text, reading, row.organisation), status=status)

    def get_actions(self, reading: Reading) -> list[Action]:
        actions = offer_creation("Ajouter une activité", self.model, reading)
        rows = self.filter_by_record(self.get_rows(), reading)
        if keys := set(rows.exclude(self.get_current_filter()).values_list("organisation", flat=True)):
            url = reverse("declaredactivity:index", query={"organisation": sorted(keys)})
            actions.append(Action("Toutes les années", url))
        return actions


@register
class DccDeployments(Involvement[DccDeployment]):
    code = "dcc_deployment"
    label = "Déploiement du DCC"
    noun = "un déploiement du DCC"
    can_be_current = False
    model = DccDeployment
    permissions = ("care.view_dccdeployment",)
    topic = Topic.CARE
    organisation = ("organisation",)
    position = 55
    related = ("organisation",)
    unaffected_by = ALL_EVENTS
    qualifiers = (Choices("stage", "Étape", "stage", DccDeployment.Stage.choices),)
    applies_to_sites = False

    def get_current_filter(self) -> Q:
        return Q(organisation__isnull=False)

    def describe(self, row: DccDeployment, reading: Reading) -> Sentence:
        text = format_html("Dossier communicant : {}", link_to_record(row, row.get_stage_display().lower()))
        details = [f"Mise en service le {french_date(row.in_use_on)}"] if row.in_use_on else []
        trained = format_count(row.trained_count, "personne formée")
        details.append(f"{trained}, {format_count(row.accounts, 'compte')}")
        return Sentence(add_parties(text, reading, row.organisation), details)

    def get_actions(self, reading: Reading) -> list[Action]:
        if DccDeployment.objects.filter(organisation=reading.record).exists():
            return []
        return offer_creation("Suivre le déploiement", self.model, reading)
