"""The site search source for current members, and the status of the founding texts."""

from collections.abc import Collection, Iterable, Iterator

from django.db.models.signals import post_delete, post_save
from django.dispatch import receiver
from django.utils.timezone import localdate

from association.membership.directory import members
from association.membership.directory.models import MembersPage
from association.membership.models import CollegePeriod, FoundingText, Membership, MembershipEvent, Signature
from association.merging.models import Merge
from association.organisations.models import Organisation
from cms.imports.models import ImportBatch
from cms.site.pages.indexing.search_kinds import SearchKind
from cms.site.pages.layout.navigation import filter_public_pages
from cms.site.search import document_source, registry
from cms.site.search.view_source import SearchableView, register_views

MEMBER_SEARCH_KIND = SearchKind(
    "adherents", "Adhérents", order=60, icon="building", weight=0.85, is_directory=True
)


def get_search_entries(ids: Collection[int]) -> Iterator[registry.Entry]:
    """Yield an entry for each active membership among the ids, or nothing unless the directory is public."""
    page = filter_public_pages(MembersPage.objects.all()).first()
    directory_url = page.get_url() if page else None
    if not directory_url:
        return
    memberships = members.get_public_memberships().filter(pk__in=ids).prefetch_related("organisation__sites")
    for membership in memberships:
        organisation = membership.organisation
        sites = [site for site in organisation.sites.all() if site.closed_on is None]
        places = [_format_location(location) for location in (organisation, *sites)]
        kind = str(organisation.type) if organisation.type else ""
        yield registry.Entry(
            membership.pk,
            MEMBER_SEARCH_KIND,
            title=str(organisation),
            url=f"{directory_url}{organisation.slug}/",
            text=" · ".join(part for part in (kind, membership.college_name or "", *places) if part),
            keywords=f"{organisation.short_name} {organisation.finess or ''}",
        )


def _format_location(organisation: Organisation) -> str:
    name = str(organisation) if organisation.parent_id else ""
    return ", ".join(part for part in (name, f"{organisation.postcode} {organisation.town}".strip()) if part)


def get_ids_for_organisation(organisation: Organisation) -> Iterable[int]:
    """Return the membership ids of an organisation and, if it is a site, of its parent."""
    owners = [key for key in (organisation.pk, organisation.parent_id) if key]
    return Membership.objects.filter(organisation__in=owners).values_list("pk", flat=True)


def get_ids_for_related_row(row: CollegePeriod | MembershipEvent | Signature) -> list[int]:
    return [row.membership_id]


def get_ids_for_import(batch: ImportBatch) -> list[int] | None:
    """Return None (reindex all) for a confirmed or undone import, which sends no signal per row."""
    written = batch.status in (ImportBatch.Status.CONFIRMED, ImportBatch.Status.UNDONE)
    return None if written else []


def get_ids_for_merge(merge: Merge) -> None:
    """Return None (reindex all), because a merge or its undoing sends no signal per row."""
    return


def get_founding_text_metadata(documents: list[int]) -> dict[int, document_source.DocumentMetadata]:
    """Return the date of those of these documents that are founding texts, and mark the replaced versions."""
    adopted = list(FoundingText.objects.filter(adopted_on__lte=localdate()).order_by("adopted_on", "pk"))
    in_force = {text.kind: text.document_id for text in adopted}
    return {
        text.document_id: document_source.DocumentMetadata(
            date=text.adopted_on,
            notice="" if text.document_id in in_force.values() else "Version remplacée",
        )
        for text in adopted
        if text.document_id and text.document_id in documents
    }


@receiver([post_save, post_delete], sender=FoundingText)
def _founding_text_changed(instance: FoundingText, raw: bool = False, **kwargs: object) -> None:
    """Reindex every version of the texts, since this one may replace another."""
    if not raw:
        documents = {instance.document_id, *FoundingText.objects.values_list("document", flat=True)}
        document_source.refresh_document_entries([pk for pk in documents if pk])


document_source.register_notice_provider(get_founding_text_metadata)
registry.register(
    registry.Source(
        "members",
        model=Membership,
        kinds=(MEMBER_SEARCH_KIND,),
        entries=get_search_entries,
        dependencies=(
            (Organisation, get_ids_for_organisation),
            (CollegePeriod, get_ids_for_related_row),
            (MembershipEvent, get_ids_for_related_row),
            (Signature, get_ids_for_related_row),
            (ImportBatch, get_ids_for_import),
            (Merge, get_ids_for_merge),
        ),
        page_type=MembersPage,
    )
)
register_views(
    "member_views",
    MembersPage,
    [
        SearchableView(
            "/adherer/",
            "Demander l’adhésion",
            "Établissements, professionnels et associations : demandez en ligne à devenir membre du réseau.",
            keywords="adhérer, rejoindre le réseau, bulletin d’adhésion, candidature",
        ),
        SearchableView(
            "partenaires/",
            "Partenaires",
            "Ces organisations travaillent avec le réseau sans en être adhérentes.",
            keywords="partenariats, tutelles",
        ),
    ],
)
