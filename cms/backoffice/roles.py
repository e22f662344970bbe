"""The roles of the staff: Django groups that hold exactly the permissions the apps grant them.

Each app says, when Django starts (AppConfig.ready), what a role may do with its records:

    grant(Role.MEMBERSHIP_ADMINISTRATOR, "organisations.change_organisation")

sync_roles() then makes the groups exactly that. What somebody added by hand is taken back.
"""

from django.contrib.auth.models import Group, Permission
from django.core.exceptions import ImproperlyConfigured
from django.db import transaction
from django.db.models import TextChoices
from wagtail.models import (
    Collection,
    GroupApprovalTask,
    GroupCollectionPermission,
    GroupPagePermission,
    Page,
    Workflow,
)


class Role(TextChoices):
    """Functions, not people; superusers are not a role."""

    COMMUNICATION_OFFICER = "communication_officer", "Communication"
    EDITOR_IN_CHIEF = "editor_in_chief", "Rédaction en chef"
    MEMBERSHIP_ADMINISTRATOR = "membership_administrator", "Administration des adhésions"
    GOVERNANCE_SECRETARY = "governance_secretary", "Secrétariat des instances"
    TRAINING_MANAGER = "training_manager", "Gestion des formations"
    NEWSLETTER_MANAGER = "newsletter_manager", "Gestion des lettres"
    DIRECTORY_MANAGER = "directory_manager", "Gestion des annuaires"
    OBSERVATORY_MANAGER = "observatory_manager", "Gestion de l’observatoire"
    NETWORK_ADMINISTRATOR = "network_administrator", "Administration du réseau"


# Whoever may change accounts or groups may make themselves superuser: superusers alone do.
RESERVED = ("auth.", "wagtailusers.", "people.add_user", "people.change_user", "people.delete_user")

# Wagtail keeps these per branch of the page tree and per collection: ours hold for all of it.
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

_granted = {role: {"wagtailadmin.access_admin"} for role in Role}
#: role → {what is granted of the pages below one of a type: (type, permission)}.
_granted_below = {role: set() for role in Role}
#: [(condition, role, permissions)]: what a role holds as long as condition() is true.
_granted_while = []


def grant(role, *permissions):
    """Give a role permissions, each "app_label.codename"."""
    for permission in permissions:
        if permission.startswith(RESERVED):
            raise ImproperlyConfigured(f"{permission} belongs to superusers alone.")
    _granted[role].update(permissions)


def grant_below(role, page_type, *permissions):
    """Give a role permissions on the pages below the page of one type, and on no other page."""
    _granted_below[role].update((page_type, permission) for permission in permissions)


def grant_while(condition, role, *permissions):
    """Give a role permissions as long as condition() is true; whoever changes that calls sync_roles()."""
    _granted_while.append((condition, role, frozenset(permissions)))


def permissions_of(role):
    """The permissions a role always has; the network administrator holds those of every role."""
    if role == Role.NETWORK_ADMINISTRATOR:
        return set().union(*_granted.values())
    return set(_granted[role])


def roles_with(permission):
    """How many roles have a permission of their own: what is one role's alone is what it is there for."""
    return sum(permission in granted for granted in _granted.values())


def work_of(user):
    """(the permissions that are this person's own work, those and their colleagues' if they may do it too).

    Whoever may do everything (administrators of the network, superusers) sees to what is theirs alone, and
    to what no colleague has the role for.
    """
    roles = _held_by(user.groups.all())
    everything = user.is_superuser or Role.NETWORK_ADMINISTRATOR in roles
    if everything:
        roles |= {Role.NETWORK_ADMINISTRATOR}
        roles |= set(Role) - _held_by(Group.objects.filter(user__is_active=True))
    own = set().union(*(_granted[role] | _held_for_now(role) for role in roles))
    return own, permissions_of(Role.NETWORK_ADMINISTRATOR) if everything else own


def _held_for_now(role):
    return set().union(
        *(permissions for condition, whose, permissions in _granted_while if whose == role and condition())
    )


def _held_by(groups):
    names = set(groups.values_list("name", flat=True))
    return {role for role in Role if role.label in names}


@transaction.atomic
def sync_roles():
    """Make the groups exactly what the apps granted. Raises LookupError for an unknown permission."""
    known = {
        f"{permission.content_type.app_label}.{permission.codename}": permission
        for permission in Permission.objects.select_related("content_type")
    }
    for role in Role:
        wanted = permissions_of(role) | _held_for_now(role)
        if unknown := sorted(wanted - known.keys()):
            raise LookupError(f"{role.label} is granted unknown permissions: {', '.join(unknown)}")
        group, _ = Group.objects.get_or_create(name=role.label)
        on_pages = {known[name] for name in wanted if name in PAGE_PERMISSIONS}
        on_files = {known[name] for name in wanted if name.startswith(COLLECTION_PREFIXES)}
        group.permissions.set({known[name] for name in wanted} - on_pages - on_files)
        root, files = Page.get_first_root_node(), Collection.get_first_root_node()
        below = {
            (known[name].pk, page)
            for page_type, name in _granted_below[role]
            for page in page_type.objects.values_list("pk", flat=True)
        }
        _sync_branches(GroupPagePermission, group, "page", {(one.pk, root.pk) for one in on_pages} | below)
        _sync_branches(
            GroupCollectionPermission, group, "collection", {(one.pk, files.pk) for one in on_files}
        )
    _retire_wagtail_groups()


def _sync_branches(model, group, tree, wanted):
    """Give the group these permissions on these branches of a tree, {(permission, branch)}, and no other."""
    held = {
        (permission, branch): key
        for key, permission, branch in model.objects.filter(group=group).values_list("pk", "permission", tree)
    }
    model.objects.filter(pk__in=[key for one, key in held.items() if one not in wanted]).delete()
    for permission, branch in wanted - held.keys():
        model.objects.create(group=group, permission_id=permission, **{f"{tree}_id": branch})


def _retire_wagtail_groups():
    """Replace the two groups Wagtail comes with; its approval workflow passes to the editor in chief."""
    editors = Group.objects.get(name=Role.EDITOR_IN_CHIEF.label)
    for task in GroupApprovalTask.objects.filter(name="Moderators approval"):
        task.name = "Relecture avant publication"
        task.save(update_fields=["name"])
        task.groups.set([editors])
    earlier_names = ("Moderators approval", "Relecture avant publication")
    Workflow.objects.filter(name__in=earlier_names).update(name="Comité de rédaction")
    Group.objects.filter(name__in=["Moderators", "Editors"], user__isnull=True).delete()


def table():
    """The permissions as a table: one line each, a cross under each role that holds it."""
    held = {role: permissions_of(role) | _named_below(role) for role in Role}
    lines = [f"{number}  {role.label}" for number, role in enumerate(Role, start=1)]
    width = max(len(name) for names in held.values() for name in names)
    lines += ["", f"{'':{width}}  " + "  ".join(str(number) for number, _ in enumerate(Role, start=1))]
    for name in sorted(set().union(*held.values())):
        marks = "  ".join("x" if name in held[role] else "·" for role in Role)
        lines.append(f"{name:{width}}  {marks}")
    return "\n".join(lines) + "\n"


def _named_below(role):
    """« wagtailcore.publish_page < letters »: on the pages below the main page of this app."""
    return {f"{name} < {page_type._meta.app_label}" for page_type, name in _granted_below[role]}
