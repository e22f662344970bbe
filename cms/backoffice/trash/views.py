"""Views of the trash (« Corbeille »): list deleted records, restore them or delete them permanently."""

from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING

from django.contrib.contenttypes.models import ContentType
from django.db.models import Model, Q
from django.urls import reverse
from django.utils.text import capfirst
from wagtail.admin.admin_url_finder import AdminURLFinder
from wagtail.admin.ui.tables import Column
from wagtail.models import CollectionMember, GroupCollectionPermission, Page
from wagtail.permissions import policy_registry

from cms.backoffice.display import AbsoluteDateColumn
from cms.backoffice.models import DeletedRecord
from cms.backoffice.transitions import TransitionView
from cms.backoffice.trash import page_placement, services
from cms.backoffice.viewsets import RecordViewSet
from cms.core.errors import BusinessRuleError
from cms.core.french import format_count

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def get_type_label(record: DeletedRecord) -> str:
    model = record.content_type.model_class()
    return capfirst(model._meta.verbose_name) if model else record.content_type.name


def can_restore_for_others(user: User, model: type[Model] | None) -> bool:
    """Return whether a user can restore records of a model that someone else deleted.

    This requires the add permission, and for pages it must apply to the tree root. For images and documents,
    it requires the change permission on a collection, which covers other users' files.
    """
    if model is None:
        return False
    policy = policy_registry.get_by_type(model)
    if issubclass(model, Page):
        return policy.user_has_permission_for_instance(user, "add", Page.get_first_root_node())
    if issubclass(model, CollectionMember) and not user.is_superuser:
        change = f"change_{policy.auth_model._meta.model_name}"
        return GroupCollectionPermission.objects.filter(
            group__user=user, permission__codename=change
        ).exists()
    return policy.user_has_permission(user, "add")


def can_add_or_delete(user: User, model: type[Model] | None) -> bool:
    """Return whether a user can still add or delete records of a model: they may have lost their role."""
    if model is None:
        return False
    return policy_registry.get_by_type(model).user_has_any_permission(user, ["add", "delete"])


def get_purge_time(record: DeletedRecord) -> datetime:
    return record.deleted_at + services.TRASH_RETENTION


class RestoreView(TransitionView):
    slug = "remettre"
    label = "Restaurer"
    icon = "rotate"
    permission_required = "view"
    is_primary = True
    allows_bulk = True
    success_message = "restauration effectuée."
    service = staticmethod(services.restore)
    service_argument = "record"

    def perform(self, data):
        return self.service(record=self.object, user=self.request.user)

    def get_consequences(self):
        model = self.object.content_type.model_class()
        if not issubclass(model, Page):
            return ["L’élément sera restauré à l’identique, ainsi que les liens vers lui."]
        try:
            parent = page_placement.find_restore_parent(model, self.object.ancestor_ids)
        except BusinessRuleError as error:
            return [str(error)]
        pages = [row["fields"] for row in self.object.rows if row["model"] == page_placement.PAGE_MODEL_LABEL]
        sentences = [
            f"Restauration dans « {parent} » : {format_count(len(pages), 'page')}, avec l’historique."
        ]
        if published := sum(page["live"] for page in pages):
            stays_live = page_placement.can_restore_as_live(
                parent, self.object.ancestor_ids, self.request.user, self.object.rows
            )
            status_text = "de nouveau sur le site" if stays_live else "en brouillon, à faire publier"
            sentences.append(f"{format_count(published, 'page publiée')} : {status_text}.")
        return sentences

    def get_detail_url(self, record):
        """Return the edit URL of the restored record, or the URL of the trash if it has none."""
        if isinstance(record, DeletedRecord):
            return super().get_detail_url(record)
        return AdminURLFinder(self.request.user).get_edit_url(record) or reverse(self.index_url_name)


class DeletePermanentlyView(TransitionView):
    slug = "oublier"
    label = "Supprimer définitivement"
    icon = "bin"
    permission_required = "delete"
    is_destructive = True
    consequences = [
        "Cet élément ne pourra plus être restauré.",
        "Il restera dans les sauvegardes du site jusqu’à leur remplacement.",
    ]
    allows_bulk = True
    success_message = "suppression définitive effectuée."
    service = staticmethod(services.delete_permanently)
    service_argument = "record"

    def get_detail_url(self, record):
        """Return the item's detail URL, or the URL of the trash once the item is deleted."""
        return super().get_detail_url(record) if record.pk else reverse(self.index_url_name)


class TrashViewSet(RecordViewSet):
    model = DeletedRecord
    name = "trash"
    url_prefix = "corbeille"
    icon = "bin"
    add_enabled = edit_enabled = False
    search_fields = ("title",)
    ordering = ("-deleted_at",)
    transitions = (RestoreView, DeletePermanentlyView)
    list_display = [
        "__str__",
        Column("content_type", label="Nature", accessor=get_type_label, classname="bo-wide"),
        AbsoluteDateColumn("deleted_at", label="Supprimé le", sort_key="deleted_at"),
        Column("deleted_by", label="Par", classname="bo-wide"),
        AbsoluteDateColumn("purged_on", label="Conservé jusqu’au", accessor=get_purge_time),
    ]
    export = [
        ("Élément", "title"),
        ("Nature", get_type_label),
        ("Supprimé le", "deleted_at"),
        ("Par", "deleted_by"),
        ("Conservé jusqu’au", get_purge_time),
    ]
    sections = [
        (
            "Dans la corbeille",
            [("Nature", get_type_label), "deleted_at", "deleted_by", ("Conservé jusqu’au", get_purge_time)],
        ),
    ]

    def get_queryset(self, request):
        """Return the items that the user can restore for anyone, and their own if they still have access."""
        user = request.user
        content_types = ContentType.objects.filter(
            pk__in=DeletedRecord.objects.order_by().values("content_type")
        )
        restorable_types = [
            content_type
            for content_type in content_types
            if can_restore_for_others(user, content_type.model_class())
        ]
        own_types = [
            content_type
            for content_type in content_types
            if can_add_or_delete(user, content_type.model_class())
        ]
        visible = DeletedRecord.objects.filter(
            Q(content_type__in=restorable_types) | Q(deleted_by=user, content_type__in=own_types)
        )
        return visible.select_related("content_type", "deleted_by")


trash_viewset = TrashViewSet()
