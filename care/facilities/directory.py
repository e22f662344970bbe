"""The public data of facilities: dated licences, validated associated sites, tumour boards and their 3C.

It never exposes declared activity, or the cancer care status that staff record on an organisation.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field

from django.db.models import Q, QuerySet

from association.organisations.models import Organisation, TreatmentLicence
from care.boards.models import TumorBoard
from care.care_services.models import CareService
from care.entries.models.contacts import CentreAttachment
from care.facilities import rules
from care.facilities.models import AssociatedSite
from care.facilities.rules import AgeGroup, Organ, Treatment, distance_km
from care.territories import DirectorySearch
from cms.core.query_filters import get_chosen


def get_organisations_with_page() -> QuerySet[Organisation]:
    """Return the organisations that appear in any directory, and therefore have a public facility page."""
    attachments = CentreAttachment.objects.active()
    boards = TumorBoard.objects.public()
    id_querysets = (
        TreatmentLicence.objects.active().values("organisation"),
        AssociatedSite.objects.public().values("organisation"),
        AssociatedSite.objects.public().values("partner"),
        attachments.values("facility"),
        attachments.values("centre"),
        boards.values("organisation"),
        boards.values("centre"),
        boards.values("co_organisers"),
        CareService.objects.public().values("organisation"),
    )
    return Organisation.objects.filter(Q(*(Q(pk__in=ids) for ids in id_querysets), _connector=Q.OR))


@dataclass
class FacilityRow:
    """A row of the facilities directory.

    Attributes:
        codes: The activity codes of its current licences.
        partners: The licensed facilities of which it is an associated site.
        ages: The age groups for which it is licensed to give the treatment searched for.
        distance: Kilometres from the town searched for.
    """

    organisation: Organisation
    codes: set = field(default_factory=set)
    partners: list = field(default_factory=list)
    ages: list[AgeGroup] = field(default_factory=list)
    distance: float | None = None

    @property
    def treatment_labels(self) -> list[str]:
        """The labels of its treatments, such as « Chirurgie (sein) » and « Radiothérapie »."""
        organs = [organ.label for organ, codes in rules.LICENCES_BY_ORGAN.items() if codes & self.codes]
        organ_names = " ; ".join(name if name.startswith("ORL") else name.lower() for name in organs)
        labels = []
        for treatment in rules.get_licensed_treatments(self.codes):
            if treatment == Treatment.SURGERY and organs:
                labels.append(f"{treatment.label} ({organ_names})")
            else:
                labels.append(treatment.label)
        return labels


class FacilitySearch(DirectorySearch):
    """A search for facilities by treatment, organ, age group and nearby town.

    An unknown town is reported to the visitor.
    """

    treatments = tuple(Treatment)
    organs = tuple(Organ)
    ages = tuple(AgeGroup)

    def __init__(self, query: Mapping[str, str]) -> None:
        self.treatment = get_chosen("Traitement", query.get("traitement"), Treatment)
        self.organ = get_chosen("Organe", query.get("organe"), Organ)
        self.age = get_chosen("Âge", query.get("age"), AgeGroup)
        self.separate_organs = rules.SEPARATELY_LICENSED_ORGANS.get(self.organ, ())
        super().__init__(query)

    @property
    def includes_adult_organ_surgery(self) -> bool:
        """Whether an organ is chosen, and the other filters do not rule out surgery for adults."""
        if not self.organ or self.age == AgeGroup.CHILDREN:
            return False
        return not self.treatment or self.treatment == Treatment.SURGERY

    def facilities(self) -> list[FacilityRow]:
        """Return the matching facilities, nearest first if a town is given, else by department and name."""
        organisations = Organisation.objects.open()
        if self.departments:
            organisations = organisations.filter(Q(department__in=self.departments) | Q(department=None))
        licences = list(TreatmentLicence.objects.active().values_list("organisation", "activity__code"))
        sites = AssociatedSite.objects.public().select_related("partner", "organisation")
        associated = [
            site for site in sites.prefetch_related("partner__licences__activity") if not site.is_suspended
        ]
        ids = {organisation_id for organisation_id, _ in licences}
        ids |= {site.organisation_id for site in associated}
        by_id = {
            organisation.pk: FacilityRow(organisation)
            for organisation in organisations.filter(pk__in=ids).order_by("department", "search_text", "pk")
            if not self.territory or self.is_in_territory(organisation.postcode, organisation.city)
        }
        for organisation_id, code in licences:
            if organisation_id in by_id:
                by_id[organisation_id].codes.add(code)
        for site in associated:
            if site.organisation_id in by_id:
                by_id[site.organisation_id].partners.append(site.partner)
        for facility in by_id.values():
            facility.ages = [age for age in AgeGroup if self._matches_filters(facility, age)]
        return self._nearest_first(
            [facility for facility in by_id.values() if self._matches_filters(facility, self.age)]
        )

    def _matches_filters(self, facility: FacilityRow, age: AgeGroup | None) -> bool:
        # An associated site gives the treatments that its partner may prescribe under the adult drug
        # treatment licence.
        codes = set(facility.codes)
        if facility.partners:
            codes.add(rules.ADULT_DRUG_LICENCE)
        return any(
            rules.is_matching_licence(code, treatment=self.treatment, organ=self.organ, age=age)
            for code in codes
        )

    def _nearest_first(self, facilities: list[FacilityRow]) -> list[FacilityRow]:
        if not self.town:
            return facilities
        for facility in facilities:
            if position := facility.organisation.map_position:
                facility.distance = distance_km((self.town.latitude, self.town.longitude), position)
        return sorted(facilities, key=lambda facility: (facility.distance is None, facility.distance))

    @property
    def summary(self) -> str:
        """The search criteria other than the town, as French text."""
        labels = [choice.label for choice in (self.treatment, self.organ, self.age) if choice]
        return ", ".join(filter(None, [*labels, self.territory]))
