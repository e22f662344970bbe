"""Site search sources for the tumour boards, authorised facilities and care services that are public."""

from collections.abc import Collection, Iterable, Iterator

from association.membership.search import get_ids_for_import, get_ids_for_merge
from association.merging.models import Merge
from association.organisations.models import Organisation, TreatmentLicence
from care.care_services.search import get_public_services
from care.facilities.directory import FacilitySearch
from care.models import AssociatedSite, BoardsPage, CareService, Entry, FacilitiesPage, HelpPage, TumorBoard
from care.page_urls import get_public_page_url
from cms.imports.models import ImportBatch
from cms.site.pages.audiences import Audience
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.search import registry

BOARD_SEARCH_KIND = SearchKind("rcp", "RCP", order=55, icon="calendar")
FACILITY_SEARCH_KIND = SearchKind("etablissements", "Établissements autorisés", order=58, icon="building")
SERVICE_SEARCH_KIND = SearchKind("aide", "Aide et soins", order=56, icon="pin")
BULK_WRITE_TRIGGERS = ((ImportBatch, get_ids_for_import), (Merge, get_ids_for_merge))


def board_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    if not (page_url := get_public_page_url(BoardsPage)):
        return
    for board in (
        TumorBoard.objects.public()
        .filter(pk__in=ids)
        .select_related("organisation")
        .prefetch_related("sites")
    ):
        parts = (*board.sites.all(), board.get_kind_display(), board.organisation.town, board.schedule)
        yield registry.Entry(
            board.pk,
            BOARD_SEARCH_KIND,
            title=str(board),
            url=f"{page_url}{board.slug}/",
            text=" · ".join(map(str, filter(None, parts))),
            keywords="RCP",
            audience=Audience.PROFESSIONALS,
            notice="Suspendue" if board.is_suspended else "",
        )


def facility_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    if not (page_url := get_public_page_url(FacilitiesPage)):
        return
    for facility in FacilitySearch({}).facilities():
        organisation = facility.organisation
        if organisation.pk in ids:
            associated = ["Site associé pour la chimiothérapie"] if facility.partners else []
            yield registry.Entry(
                organisation.pk,
                FACILITY_SEARCH_KIND,
                title=str(organisation),
                url=f"{page_url}{organisation.slug}/",
                text=" · ".join(filter(None, (organisation.town, *facility.treatment_labels, *associated))),
                keywords=f"{organisation.short_name} {organisation.finess or ''}",
                notice="Activité suspendue" if organisation.is_suspended else "",
            )


def service_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    if not (page_url := get_public_page_url(HelpPage)):
        return
    for service in get_public_services().filter(pk__in=ids).prefetch_related("care_types"):
        parts = (service.town, service.kind_definition.label, *service.care_types.all(), service.summary)
        yield registry.Entry(
            service.pk,
            SERVICE_SEARCH_KIND,
            title=str(service),
            url=f"{page_url}{service.slug}/",
            text=" · ".join(map(str, filter(None, parts))),
            keywords=service.trial_number,
            notice="Suspendue" if service.is_suspended else "",
        )


def get_entry_ids(organisation: Organisation) -> Iterable[int]:
    """Return the ids of an organisation's entries. Each source ignores those of the other directories."""
    return Entry.objects.filter(organisation=organisation.pk).values_list("pk", flat=True)


def get_associated_facilities(partner_id: int) -> list[int]:
    return list(AssociatedSite.objects.filter(partner=partner_id).values_list("organisation", flat=True))


registry.register(
    registry.Source(
        "boards",
        model=TumorBoard,
        kinds=(BOARD_SEARCH_KIND,),
        entries=board_entries,
        dependencies=((Organisation, get_entry_ids), *BULK_WRITE_TRIGGERS),
        page_type=BoardsPage,
    )
)
registry.register(
    registry.Source(
        "facilities",
        model=Organisation,
        kinds=(FACILITY_SEARCH_KIND,),
        entries=facility_entries,
        dependencies=(
            (Organisation, lambda organisation: get_associated_facilities(organisation.pk)),
            (
                TreatmentLicence,
                lambda licence: [
                    licence.organisation_id,
                    *get_associated_facilities(licence.organisation_id),
                ],
            ),
            (AssociatedSite, lambda site: [site.organisation_id]),
            *BULK_WRITE_TRIGGERS,
        ),
        page_type=FacilitiesPage,
    )
)
registry.register(
    registry.Source(
        "services",
        model=CareService,
        kinds=(SERVICE_SEARCH_KIND,),
        entries=service_entries,
        dependencies=((Organisation, get_entry_ids), *BULK_WRITE_TRIGGERS),
        page_type=HelpPage,
    )
)
