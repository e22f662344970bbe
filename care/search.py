"""The boards and the authorised facilities, in the search of the site, as their directories show them."""

from association.membership.search import all_of_them, of_import
from association.merging.models import Merge
from association.organisations.models import Organisation, TreatmentLicence
from care.facilities.directory import Search
from care.models import AssociatedSite, BoardsPage, FacilitiesPage, TumorBoard
from cms.backoffice.models import ImportBatch
from cms.pages.audiences import Audience
from cms.pages.navigation import open_to_all
from cms.pages.search_kinds import SearchKind
from cms.search import registry

BOARDS = SearchKind("rcp", "RCP", order=55, icon="calendar")
FACILITIES = SearchKind("etablissements", "Établissements autorisés", order=58, icon="building")
IN_BULK = ((ImportBatch, of_import), (Merge, all_of_them))


def _address(model):
    page = open_to_all(model.objects.all()).first()
    return page.get_url() if page else None


def board_entries(ids):
    if not (address := _address(BoardsPage)):
        return
    for board in (
        TumorBoard.objects.public()
        .filter(pk__in=ids)
        .select_related("organisation")
        .prefetch_related("sites")
    ):
        said = (*board.sites.all(), board.get_kind_display(), board.organisation.town, board.rhythm)
        yield registry.Entry(
            board.pk,
            BOARDS,
            title=str(board),
            url=f"{address}{board.slug}/",
            text=" · ".join(map(str, filter(None, said))),
            keywords="RCP",
            audience=Audience.PROFESSIONALS,
        )


def facility_entries(ids):
    if not (address := _address(FacilitiesPage)):
        return
    for facility in Search({}).facilities():
        organisation = facility.organisation
        if organisation.pk in ids:
            associated = ["Site associé pour la chimiothérapie"] if facility.partners else []
            yield registry.Entry(
                organisation.pk,
                FACILITIES,
                title=str(organisation),
                url=f"{address}{organisation.slug}/",
                text=" · ".join(filter(None, (organisation.town, *facility.offer, *associated))),
                keywords=f"{organisation.short_name} {organisation.finess or ''}",
            )


def its_boards(organisation):
    return TumorBoard.objects.filter(organisation=organisation.pk).values_list("pk", flat=True)


def its_organisation(row):
    return [row.organisation_id]


registry.register(
    registry.Source(
        "boards",
        model=TumorBoard,
        kinds=(BOARDS,),
        entries=board_entries,
        follows=((Organisation, its_boards), *IN_BULK),
        shown_by=BoardsPage,
    )
)
registry.register(
    registry.Source(
        "facilities",
        model=Organisation,
        kinds=(FACILITIES,),
        entries=facility_entries,
        follows=((TreatmentLicence, its_organisation), (AssociatedSite, its_organisation), *IN_BULK),
        shown_by=FacilitiesPage,
    )
)
