"""What the record of an organisation tells of its contacts, sites, licences and partnerships."""

from collections.abc import Sequence
from typing import Any

from django.apps import apps
from django.db.models import F, Model, Q, QuerySet
from django.db.models.functions import Lower
from django.db.models.lookups import In
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.asking import Asking, Link, Period
from association.involvements.changes import Changes
from association.involvements.events import ORGANISATION_EVENTS, PERSON_EVENTS, Change, EventKind
from association.involvements.qualifiers import Cases, Choices, LastDayRange, Records, Text
from association.involvements.registry import Action, Involvement, Line, Reading, Sentence, Topic, register
from association.involvements.sentences import add_parties, describe_period, join_parts
from association.organisations.criteria import STATES, build_department_qualifier
from association.organisations.models import (
    CancerActivity,
    Organisation,
    OrganisationContact,
    Partnership,
    TreatmentLicence,
)
from association.organisations.outcomes import (
    MAILBOX_OUTCOMES,
    AttachSite,
    EndPartnership,
    KeepLicence,
    KeepSite,
    PassPartnership,
)
from association.organisations.reversals import OrganisationReversal
from cms.backoffice.display import Tone, link_to_record, mailto, phone_link, status_tag
from cms.backoffice.link_permissions import READ_PERMISSIONS

#: Whoever opens the record of an organisation has one of these.
ORGANISATION_READERS = tuple(f"organisations.{verb}_organisation" for verb in READ_PERMISSIONS)


def format_activity(activity: CancerActivity) -> str:
    """Return an activity's label prefixed by its parent's: « Chirurgie oncologique : A6 – Mammaire »."""
    return f"{activity.parent.label} : {activity.label}" if activity.parent else activity.label


class Activities(Records):
    """The activities of licences. One includes its mentions and their practices."""

    def get_choices(self, asking: Asking) -> list[tuple[str, str]]:
        return [(str(activity.pk), format_activity(activity)) for activity in self.get_records(asking)]

    def get_labels(self, values: Sequence[str], asking: Asking) -> dict[str, str]:
        return dict(self.get_choices(asking))

    def filter(self, rows: QuerySet[Any], values: Sequence[str], asking: Asking) -> QuerySet[Any]:
        is_chosen = Q(pk__in=values) | Q(parent__in=values) | Q(parent__parent__in=values)
        return rows.filter(activity__in=CancerActivity.objects.filter(is_chosen))


def get_activities(asking: Asking) -> QuerySet[CancerActivity]:
    """Return the activities, those of the present regulations first."""
    return CancerActivity.objects.select_related("parent").order_by("-regime", "order")


@register
class Contacts(Involvement[OrganisationContact]):
    code = "contact"
    label = "Contacts"
    model = OrganisationContact
    permissions = ORGANISATION_READERS
    topic = Topic.ROLES
    organisation = ("organisation",)
    includes_sites = False
    noun = "un contact"
    can_be_current = False
    qualifiers = (
        Choices("role", "Rôle", "role", OrganisationContact.Role.choices),
        Text("label", "Service ou fonction", "label"),
    )
    line = Line.CALL
    position = 20
    #: Those of a former member still receive its invoices. Its page closes by itself.
    unaffected_by = ORGANISATION_EVENTS

    def get_current_filter(self) -> Q:
        return Q(pk__isnull=False)

    def describe(self, row: OrganisationContact, reading: Reading) -> Sentence:
        ways = join_parts(phone_link(row.phone), mailto(row.email))
        publicity = "Affiché sur le site public" if row.public else ""
        return Sentence(self.format_name(row), details=list(filter(None, [ways, publicity])))

    def summarise(self, rows: Sequence[OrganisationContact], reading: Reading) -> list[str]:
        return [
            join_parts(self.format_name(row), phone_link(row.phone), mailto(row.email))
            for row in rows
            if row.phone or row.email
        ]

    def get_actions(self, reading: Reading) -> list[Action]:
        if not reading.user.has_perm("organisations.change_organisation"):
            return []
        url = reverse("organisation:edit", args=[reading.record.pk], fragment="panel-contacts-section")
        return [Action("Modifier les contacts", url)]

    def format_name(self, row: OrganisationContact) -> str:
        role = row.get_role_display()
        return f"{row} ({role.lower()})" if role and role != str(row) else str(row)


@register
class Sites(Involvement[Organisation]):
    """The sites of a legal entity, closed ones last."""

    code = "site"
    label = "Sites"
    model = Organisation
    permissions = ORGANISATION_READERS
    topic = Topic.CARE
    organisation = ("parent",)
    includes_sites = False
    noun = "un site"
    can_be_current = False
    qualifiers = (
        build_department_qualifier("Département", "department"),
        Cases("state", "Situation", STATES),
    )
    position = 10
    outcomes = {EventKind.ABSORPTION: (AttachSite(), KeepSite())}
    unaffected_by = ORGANISATION_EVENTS - outcomes.keys()

    def get_current_filter(self) -> Q:
        return Q(parent__isnull=False)  # A closed site still belongs to its legal entity.

    def prepare(self, rows: QuerySet[Organisation], reading: Reading) -> QuerySet[Organisation]:
        return rows.defer("notes", "search_text").order_by(
            F("closed_on").desc(nulls_first=True), "display_name"
        )

    def describe(self, row: Organisation, reading: Reading) -> Sentence:
        finess = f"FINESS {row.finess}" if row.finess else ""
        details = join_parts(row.town, finess, phone_link(row.phone))
        return Sentence(
            format_html("Site : {}", link_to_record(row)),
            details=[details] if details else [],
            status=status_tag("Fermé", Tone.NEUTRAL) if row.is_closed else "",
        )


@register
class Switchboard(Involvement[Organisation]):
    """The general telephone and address, and those of a site's legal entity, read on the record itself."""

    code = "switchboard"
    label = "Coordonnées générales"
    model = Organisation
    permissions = ORGANISATION_READERS
    organisation = ("pk",)
    asked_as = "phone"
    includes_sites = False
    line = Line.CALL
    position = 30
    unaffected_by = ORGANISATION_EVENTS

    def describe(self, row: Organisation, reading: Reading) -> Sentence:
        return Sentence(join_parts("Standard", phone_link(row.phone), mailto(row.email)))

    def summarise(self, rows: Sequence[Organisation], reading: Reading) -> list[str]:
        organisation = reading.record
        items = []
        if organisation.phone or organisation.email:
            items.append(self.describe(organisation, reading).text)
        parent = organisation.parent
        if parent and parent.phone:
            name = format_html("Entité juridique : {}", link_to_record(parent))
            items.append(join_parts(name, phone_link(parent.phone)))
        return items


class BorneAddresses[Row: Model](Involvement[Row]):
    """Rows whose `email` is one of a person's addresses. Only an event lists them."""

    person = ("email",)

    def get_links(self, asking: Asking, period: Period) -> list[Link]:
        """Return the addresses that a row bears, rather than the rows: several people may share one."""
        borne = self.filter_readable(self.get_rows(), asking.user).order_by().values(borne=Lower("email"))
        addresses = apps.get_model("people.PersonEmail").objects.trusted()
        return [Link(addresses.filter(address__in=borne), "person")]

    def filter_by_record(self, rows: QuerySet[Row], reading: Reading) -> QuerySet[Row]:
        addresses = reading.record.emails.trusted().values("address")
        return rows.filter(In(Lower("email"), addresses))

    def get_held_filter(self, change: Change) -> Q:
        return ~Q(email="")


@register
class ContactAddresses(BorneAddresses[OrganisationContact]):
    code = "contact_address"
    label = "Contacts à son adresse"
    noun = "une adresse qui est celle d’un contact d’organisation"
    model = OrganisationContact
    permissions = ORGANISATION_READERS
    topic = Topic.ROLES
    position = 20
    related = ("organisation",)
    outcomes = MAILBOX_OUTCOMES
    unaffected_by = PERSON_EVENTS - outcomes.keys()

    def describe(self, row: OrganisationContact, reading: Reading) -> Sentence:
        role = row.get_role_display() or row.label or "Contact"
        return Sentence(format_html("{} : {}", role, link_to_record(row.organisation)), [row.email])


@register
class GeneralAddresses(BorneAddresses[Organisation]):
    code = "general_address"
    label = "Organisations à son adresse"
    noun = "une adresse qui est l’adresse générale d’une organisation"
    model = Organisation
    permissions = ORGANISATION_READERS
    topic = Topic.ROLES
    position = 30
    outcomes = MAILBOX_OUTCOMES
    unaffected_by = PERSON_EVENTS - outcomes.keys()

    def describe(self, row: Organisation, reading: Reading) -> Sentence:
        return Sentence(format_html("Adresse générale : {}", link_to_record(row)), [row.email])


@register
class Licences(Involvement[TreatmentLicence]):
    code = "licence"
    label = "Autorisations en cancérologie"
    model = TreatmentLicence
    permissions = ORGANISATION_READERS
    topic = Topic.CARE
    organisation = ("organisation",)
    start = "start_on"
    end = "end_on"
    position = 20
    noun = "une autorisation en cancérologie"
    #: It is granted to one site.
    applies_to_sites = False
    qualifiers = (
        Activities("activity", "Activité", "activity", get_activities),
        LastDayRange("last_day", "Dernier jour", "end_on"),
    )
    related = ("activity__parent", "organisation")
    outcomes = {EventKind.ABSORPTION: (KeepLicence("Reste à son nom, jusqu’à ce que FINESS la transfère"),)}
    unaffected_by = ORGANISATION_EVENTS - outcomes.keys()

    def describe(self, row: TreatmentLicence, reading: Reading) -> Sentence:
        number = f"n° {row.number}" if row.number else ""
        source = f"source : {row.source}" if row.source else ""
        text = format_html("Autorisation : {}", self.format_subject(row, reading))
        return Sentence(
            text, details=[join_parts(describe_period(row.start_on, row.last_day), number, source)]
        )

    def describe_end(self, row: TreatmentLicence, reading: Reading) -> Sentence:
        return Sentence(format_html("Fin d’autorisation : {}", self.format_subject(row, reading)))

    def format_subject(self, row: TreatmentLicence, reading: Reading) -> str:
        return add_parties(format_activity(row.activity), reading, row.organisation)


@register
class Partnerships(Involvement[Partnership]):
    code = "partnership"
    label = "Partenariats"
    model = Partnership
    permissions = ORGANISATION_READERS
    topic = Topic.MEMBERSHIP
    organisation = ("organisation",)
    start = "start_on"
    end = "end_on"
    position = 80
    noun = "un partenariat"
    qualifiers = (
        Choices("kind", "Nature", "kind", Partnership.Kind.choices),
        Text("subject", "Objet", "subject"),
    )
    related = ("organisation",)
    outcomes = {EventKind.ABSORPTION: (EndPartnership(), PassPartnership())}
    unaffected_by = ORGANISATION_EVENTS - outcomes.keys()

    def describe(self, row: Partnership, reading: Reading) -> Sentence:
        text = format_html("Partenariat : {}", self.format_subject(row, reading))
        return Sentence(
            text, details=list(filter(None, [row.subject, describe_period(row.start_on, row.last_day)]))
        )

    def describe_end(self, row: Partnership, reading: Reading) -> Sentence:
        return Sentence(format_html("Fin de partenariat : {}", self.format_subject(row, reading)))

    def format_subject(self, row: Partnership, reading: Reading) -> str:
        return add_parties(link_to_record(row, row.get_kind_display()), reading, row.organisation)


@register
class OrganisationChanges(Changes):
    code = "organisation_change"
    permissions = tuple(f"organisations.{verb}_organisation" for verb in ("add", "change", "delete"))
    organisation = ("object_id",)
    logged_relations = ("memberships", "representatives")
    reversal_class = OrganisationReversal
    unaffected_by = ORGANISATION_EVENTS
