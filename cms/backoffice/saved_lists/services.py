"""Save, rename, share and delete lists. Whoever opens a screen may change the team's lists of that screen."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.db import IntegrityError, transaction

from cms.backoffice.models import SavedList
from cms.backoffice.saved_lists.opening import build_list_view, open_list
from cms.backoffice.saved_lists.uses import get_uses
from cms.core.errors import BusinessRuleError
from cms.core.french import format_list
from cms.core.locks import lock_record

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User


def find_namesake(list_name: str, name: str, user: User) -> SavedList | None:
    """Return the list that has this name among those that a user sees, their own first."""
    namesakes = SavedList.objects.visible_to(user).filter(list_name=list_name, name=name)
    return namesakes.filter(user=user).first() or namesakes.first()


@transaction.atomic
def create_list(
    *, list_name: str, name: str, parameters: dict[str, list[str]], is_shared: bool, user: User
) -> SavedList:
    """Save the parameters of a list under a name.

    Raises:
        BusinessRuleError: The user cannot open that list, or the name is taken.
    """
    owner = None if is_shared else user
    saved_list = SavedList(user=owner, list_name=list_name, name=name, parameters=parameters)
    open_list(saved_list, user)
    return _save(saved_list, user)


@transaction.atomic
def replace_list(*, saved_list: SavedList, parameters: dict[str, list[str]], user: User) -> SavedList:
    """Give a saved list other parameters. What uses it then reads these.

    Raises:
        BusinessRuleError: The user may not change it, or cannot open it with these parameters.
    """
    saved_list = _lock(saved_list, user)
    saved_list.parameters = parameters
    open_list(saved_list, user)
    return _save(saved_list, user)


@transaction.atomic
def edit_list(*, saved_list: SavedList, name: str, is_shared: bool, user: User) -> SavedList:
    """Rename a list, and give it to the team or keep it for the user.

    Raises:
        BusinessRuleError: The user may not change it, the name is taken, or a use keeps it shared.
    """
    saved_list = _lock(saved_list, user)
    if saved_list.user_id is None and not is_shared:
        check_unused(saved_list)
    saved_list.name = name
    saved_list.user = None if is_shared else user
    return _save(saved_list, user)


@transaction.atomic
def delete_list(*, saved_list: SavedList, user: User) -> None:
    """Delete a saved list, and none of its records.

    Raises:
        BusinessRuleError: The user may not change it, or it is in use.
    """
    saved_list = _lock(saved_list, user)
    check_unused(saved_list)
    saved_list.delete()


def check_unused(saved_list: SavedList) -> None:
    if names := [use.name for use in get_uses(saved_list)]:
        raise BusinessRuleError(f"Modifiez d’abord ce qui utilise « {saved_list} » : {format_list(names)}.")


def _lock(saved_list: SavedList, user: User) -> SavedList:
    """Return the list as it is now, or raise BusinessRuleError if the user may not change it."""
    message = "Cette liste vient d’être supprimée ou rendue privée."
    current = lock_record(saved_list, SavedList.objects.visible_to(user), full=True, if_missing=message)
    build_list_view(current, user)
    if not all(user.has_perm(use.permission) for use in get_uses(current)):
        raise BusinessRuleError(
            f"La liste « {current} » sert à un envoi que vos rôles ne permettent pas de modifier. "
            "Enregistrez la vôtre sous un autre nom."
        )
    return current


def _save(saved_list: SavedList, user: User) -> SavedList:
    saved_list.changed_by = user
    try:
        with transaction.atomic():
            saved_list.save()
    except IntegrityError:
        raise BusinessRuleError(f"Une autre liste s’appelle déjà « {saved_list} ».") from None
    return saved_list
