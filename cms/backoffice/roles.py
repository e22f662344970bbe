"""Staff roles: Django groups whose permissions are declared in code.

Each app declares what a role can do in its `permissions` module, which is imported when Django starts:

    grant(Role.MEMBERSHIP_ADMINISTRATOR, "organisations.change_organisation")

`sync_roles()` then makes the groups match the declarations. It removes any permission added by hand.

Only superusers can edit accounts, because anyone who can could become a superuser. Wagtail's screens for
sites, workflows and tasks are theirs too: a mistake there takes the site offline or removes the approval of
pages.
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass

from django.contrib.auth.models import AbstractUser, Group, Permission
from django.core.exceptions import ImproperlyConfigured
from django.db import transaction
from django.db.models import Model, QuerySet, TextChoices
from wagtail.models import (
    Collection,
    GroupApprovalTask,
    GroupCollectionPermission,
    GroupPagePermission,
    Page,
    Workflow,
)

from cms.core.modules import Module, is_enabled, is_permission_available


class Role(TextChoices):
    """A staff function. Its label is the name of its Django group. Being a superuser is not a role."""

    COMMUNICATION_OFFICER = "communication_officer", "Communication"
    EDITOR_IN_CHIEF = "editor_in_chief", "Rédaction en chef"
    MEMBERSHIP_ADMINISTRATOR = "membership_administrator", "Administration des adhésions"
    GOVERNANCE_SECRETARY = "governance_secretary", "Secrétariat des instances"
    TRAINING_MANAGER = "training_manager", "Gestion des formations"
    NEWSLETTER_MANAGER = "newsletter_manager", "Gestion des newsletters"
    DIRECTORY_MANAGER = "directory_manager", "Gestion des annuaires"
    OBSERVATORY_MANAGER = "observatory_manager", "Gestion de l’observatoire"
    ACCOUNTANT = "accountant", "Comptabilité"
    NETWORK_ADMINISTRATOR = "network_administrator", "Administration du réseau"


#: The roles that are only offered while at least one of their modules is on.
ROLE_MODULES = {
    Role.GOVERNANCE_SECRETARY: {Module.GOVERNANCE, Module.PROJECTS, Module.ACKNOWLEDGEMENTS},
    Role.TRAINING_MANAGER: {Module.TRAINING},
    Role.NEWSLETTER_MANAGER: {Module.NEWSLETTERS},
    Role.DIRECTORY_MANAGER: {Module.DIRECTORIES},
    Role.OBSERVATORY_MANAGER: {Module.OBSERVATORY},
    Role.ACCOUNTANT: {Module.BILLING},
}

# Anyone who can edit users or groups can make themselves a superuser, so no role may have these permissions.
SUPERUSER_ONLY_PREFIXES = (
    "auth.",
    "wagtailusers.",
    "people.add_user",
    "people.change_user",
    "people.delete_user",
)

# Wagtail assigns these permissions per page subtree or per collection. Roles receive them on the root.
PAGE_PERMISSIONS = frozenset(
    f"wagtailcore.{codename}_page"
    for codename in ("add", "change", "publish", "bulk_delete", "lock", "unlock", "view")
)
COLLECTION_PREFIXES = (
    "wagtailimages.",
    "wagtaildocs.",
    "wagtailcore.add_collection",
    "wagtailcore.change_collection",
)

#: What each role does, shown after its name wherever it is granted.
ROLE_DESCRIPTIONS = {
    Role.COMMUNICATION_OFFICER: "rédige les pages, les actualités et les événements, et annonce une crise.",
    Role.EDITOR_IN_CHIEF: "rédige, relit et publie les pages du site et les référentiels.",
    Role.MEMBERSHIP_ADMINISTRATOR: "gère les adhérents, les personnes, les cotisations et les groupes.",
    Role.GOVERNANCE_SECRETARY: "organise assemblées et conseils, suit les mandats et les conventions.",
    Role.TRAINING_MANAGER: "gère le catalogue, les inscriptions, les factures et les preuves Qualiopi.",
    Role.NEWSLETTER_MANAGER: "rédige et envoie les newsletters, et gère leurs destinataires.",
    Role.DIRECTORY_MANAGER: "tient à jour les autorisations, les RCP et les offres de soins.",
    Role.OBSERVATORY_MANAGER: "suit l’activité des RCP et les indicateurs, et produit le rapport d’activité.",
    Role.ACCOUNTANT: "suit les factures et les paiements, et exporte le journal comptable.",
    Role.NETWORK_ADMINISTRATOR: (
        "a les droits de tous les autres rôles, et gère l’équipe, les paramètres et les demandes RGPD."
    ),
}

_granted = {role: {"wagtailadmin.access_admin"} for role in Role}
#: For each role, the permissions limited to a page subtree: {(page type, permission)}.
_subtree_grants: dict[Role, set[tuple[type[Page], str]]] = {role: set() for role in Role}
#: (condition, role, permissions) tuples. The role has the permissions while `condition()` is true.
_conditional_grants = []
#: The permissions of add-ons that are assigned per collection, as those of COLLECTION_PREFIXES are.
_collection_permissions: set[str] = set()


def grant(role: Role, *permissions: str) -> None:
    """Give a role permissions, each written "app_label.codename".

    Raises:
        ImproperlyConfigured: A permission is reserved for superusers.
    """
    for permission in permissions:
        if permission.startswith(SUPERUSER_ONLY_PREFIXES):
            raise ImproperlyConfigured(f"{permission} belongs to superusers alone.")
    _granted[role].update(permissions)


def grant_on_collections(role: Role, *permissions: str) -> None:
    """Give a role permissions on every collection, for an add-on whose records are filed in collections."""
    grant(role, *permissions)
    _collection_permissions.update(permissions)


def grant_on_subtree(role: Role, page_type: type[Page], *permissions: str) -> None:
    """Give a role page permissions only on the subtrees whose root is a page of the given type."""
    _subtree_grants[role].update((page_type, permission) for permission in permissions)


def grant_while(condition: Callable[[], bool], role: Role, *permissions: str) -> None:
    """Give a role permissions for as long as `condition()` is true.

    Code that changes the result of the condition must call `sync_roles()`.
    """
    _conditional_grants.append((condition, role, frozenset(permissions)))


def get_available_roles() -> list[Role]:
    """Return the roles that can be granted: all but those whose modules are off."""
    return [role for role in Role if role not in ROLE_MODULES or any(map(is_enabled, ROLE_MODULES[role]))]


def get_role_permissions(role: Role) -> set[str]:
    """Return a role's unconditional permissions. The network administrator has those of every role."""
    if role == Role.NETWORK_ADMINISTRATOR:
        return set().union(*_granted.values())
    return set(_granted[role])


def get_roles_granted(permission: str) -> list[Role]:
    """Return the roles that are directly granted a permission. The fewer, the more specific it is to them."""
    return [role for role, granted in _granted.items() if permission in granted]


@dataclass(frozen=True)
class Responsibilities:
    """The permissions that a user is responsible for, and those of the whole team."""

    own: set[str]
    #: The same as `own`, unless the user is a network administrator or a superuser.
    team: set[str]


def get_responsibilities(user: AbstractUser) -> Responsibilities:
    """Return the permissions whose tasks appear on a user's dashboard.

    Network administrators and superusers can do everything. They are only responsible for the permissions
    granted directly to the network administrator, and for the roles that no active user has.
    """
    roles = _get_roles(user.groups.all())
    is_administrator = user.is_superuser or Role.NETWORK_ADMINISTRATOR in roles
    if is_administrator:
        roles |= {Role.NETWORK_ADMINISTRATOR}
        roles |= set(Role) - _get_roles(Group.objects.filter(user__is_active=True))
    own = set().union(*(_granted[role] | _get_conditional_permissions(role) for role in roles))
    team = get_role_permissions(Role.NETWORK_ADMINISTRATOR) if is_administrator else own
    return Responsibilities(
        own=set(filter(is_permission_available, own)), team=set(filter(is_permission_available, team))
    )


def _get_conditional_permissions(role: Role) -> set[str]:
    return set().union(
        *(
            permissions
            for condition, granted_role, permissions in _conditional_grants
            if granted_role == role and condition()
        )
    )


def _get_roles(groups: QuerySet[Group]) -> set[Role]:
    names = set(groups.values_list("name", flat=True))
    return {role for role in Role if role.label in names}


@transaction.atomic
def sync_roles() -> None:
    """Create or update the group of each role so that it has exactly the declared permissions.

    Raises:
        LookupError: A declared permission does not exist.
    """
    known = {
        f"{permission.content_type.app_label}.{permission.codename}": permission
        for permission in Permission.objects.select_related("content_type")
    }
    for role in Role:
        wanted = get_role_permissions(role) | _get_conditional_permissions(role)
        if unknown := sorted(wanted - known.keys()):
            raise LookupError(f"{role.label} is granted unknown permissions: {', '.join(unknown)}")
        group, _ = Group.objects.get_or_create(name=role.label)
        page_permissions = {known[name] for name in wanted if name in PAGE_PERMISSIONS}
        collection_permissions = {
            known[name]
            for name in wanted
            if name.startswith(COLLECTION_PREFIXES) or name in _collection_permissions
        }
        group.permissions.set({known[name] for name in wanted} - page_permissions - collection_permissions)
        root = Page.get_first_root_node()
        root_collection = Collection.get_first_root_node()
        subtree_grants = {
            (known[name].pk, page)
            for page_type, name in _subtree_grants[role]
            for page in page_type.objects.values_list("pk", flat=True)
        }
        _sync_tree_permissions(
            GroupPagePermission,
            group,
            "page",
            {(perm.pk, root.pk) for perm in page_permissions} | subtree_grants,
        )
        _sync_tree_permissions(
            GroupCollectionPermission,
            group,
            "collection",
            {(perm.pk, root_collection.pk) for perm in collection_permissions},
        )
    _replace_default_groups()


def _sync_tree_permissions(
    model: type[Model], group: Group, node_field: str, wanted: set[tuple[int, int]]
) -> None:
    """Make a group's page or collection permissions exactly `wanted`, a set of (permission id, node id)."""
    existing = {
        (permission, node): key
        for key, permission, node in model.objects.filter(group=group).values_list(
            "pk", "permission", node_field
        )
    }
    model.objects.filter(pk__in=[key for pair, key in existing.items() if pair not in wanted]).delete()
    for permission, node in wanted - existing.keys():
        model.objects.create(group=group, permission_id=permission, **{f"{node_field}_id": node})


def _replace_default_groups() -> None:
    """Delete Wagtail's two default groups if empty, and give its approval task to the editor in chief."""
    editors = Group.objects.get(name=Role.EDITOR_IN_CHIEF.label)
    for task in GroupApprovalTask.objects.filter(name="Moderators approval"):
        task.name = "Relecture avant publication"
        task.save(update_fields=["name"])
        task.groups.set([editors])
    earlier_names = ("Moderators approval", "Relecture avant publication")
    Workflow.objects.filter(name__in=earlier_names).update(name="Comité de rédaction")
    Group.objects.filter(name__in=["Moderators", "Editors"], user__isnull=True).delete()


def format_permission_table() -> str:
    """Return a text table with one line per permission and an "x" under each role that has it."""
    held = {role: get_role_permissions(role) | _get_subtree_labels(role) for role in Role}
    lines = [f"{number}  {role.label}" for number, role in enumerate(Role, start=1)]
    width = max(len(name) for names in held.values() for name in names)
    lines += ["", f"{'':{width}}  " + "  ".join(str(number) for number, _ in enumerate(Role, start=1))]
    for name in sorted(set().union(*held.values())):
        marks = "  ".join("x" if name in held[role] else "·" for role in Role)
        lines.append(f"{name:{width}}  {marks}")
    return "\n".join(lines) + "\n"


def _get_subtree_labels(role: Role) -> set[str]:
    """Return a role's subtree permissions as "permission < app label of the subtree's root page"."""
    return {f"{name} < {page_type._meta.app_label}" for page_type, name in _subtree_grants[role]}
