"""Collections of images and documents that only staff can read."""

from django.contrib.auth.models import Group
from django.db import transaction
from wagtail.models import Collection, CollectionViewRestriction

TEAM_COLLECTION_NAME = "Réservé à l’équipe"


@transaction.atomic
def get_or_create_team_collection(name: str) -> Collection:
    """Return the restricted collection of this name. If there is none, create it for all staff roles."""
    if collection := Collection.objects.filter(name=name, view_restrictions__isnull=False).first():
        return collection
    collection = Collection.get_first_root_node().add_child(name=name)
    restriction = collection.view_restrictions.create(restriction_type=CollectionViewRestriction.GROUPS)
    restriction.groups.set(Group.objects.filter(permissions__codename="access_admin"))
    return collection


def prepare_collections() -> None:
    """Give a site its two usual collections: Wagtail's root, named « Public », and the team's."""
    Collection.objects.filter(depth=1, name="Root").update(name="Public")
    get_or_create_team_collection(TEAM_COLLECTION_NAME)
