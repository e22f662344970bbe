"""Search index data of guidelines, drug sheets and library documents, beyond the text of their page.

A drug sheet is found by the names of its drug and the cancer sites that it treats. A guideline is shown with
its status. A document is classified by its library record (`Resource`). Signal handlers reindex each of them
when that data changes.
"""

from collections.abc import Iterable

from django.db.models.signals import m2m_changed, post_delete, post_save

from cms.site.search import document_source, registry
from cms.site.search.index_updates import refresh_on_commit
from knowledge.guidelines.models.versions import GuidelineLifecycle
from knowledge.models import Drug, DrugSheetPage, Resource


def get_document_metadata(documents: Iterable[int]) -> dict[int, document_source.DocumentMetadata]:
    """Return the search metadata, by document id, of those of these documents that are in the library."""
    resources = Resource.objects.filter(document__in=documents).prefetch_related("themes")
    return {resource.document_id: _build_metadata(resource) for resource in resources}


def _build_metadata(resource: Resource) -> document_source.DocumentMetadata:
    publishers = ", ".join(part for part in (resource.publisher, resource.co_publishers) if part)
    return document_source.DocumentMetadata(
        text="\n".join(part for part in (resource.description, publishers) if part),
        keywords=resource.get_kind_display(),
        audience=resource.audience,
        themes=tuple(theme.pk for theme in resource.themes.all()),
        date=resource.published_on,
    )


def _drug_changed(sender, instance, raw=False, **kwargs):
    if not raw:
        _reindex_drug_sheets(instance)


def _drug_localisations_changed(sender, instance, action, **kwargs):
    if action.startswith("post_"):
        _reindex_drug_sheets(instance)


def _reindex_drug_sheets(drug: Drug) -> None:
    sheets = DrugSheetPage.objects.filter(drug=drug).values_list("pk", flat=True)
    refresh_on_commit(registry.get_source("pages"), sheets)


def _guideline_status_changed(sender, instance, raw=False, **kwargs):
    if not raw:
        refresh_on_commit(registry.get_source("pages"), [instance.page_id])


def _resource_changed(sender, instance, raw=False, **kwargs):
    if not raw:
        document_source.refresh_document_entries([instance.document_id])


def _resource_themes_changed(sender, instance, action, **kwargs):
    if action.startswith("post_"):
        document_source.refresh_document_entries([instance.document_id])


document_source.register_notice_provider(get_document_metadata)
drug_localisations, resource_themes = Drug.localisations.through, Resource.themes.through
post_save.connect(_drug_changed, sender=Drug, dispatch_uid="search sheets of a drug")
m2m_changed.connect(
    _drug_localisations_changed, sender=drug_localisations, dispatch_uid="search sheets of what a drug treats"
)
post_save.connect(
    _guideline_status_changed, sender=GuidelineLifecycle, dispatch_uid="search guidelines that stand"
)
for signal in (post_save, post_delete):
    signal.connect(_resource_changed, sender=Resource, dispatch_uid="search notices of documents")
m2m_changed.connect(
    _resource_themes_changed, sender=resource_themes, dispatch_uid="search themes of documents"
)
