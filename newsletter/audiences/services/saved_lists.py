"""The people and the contacts whom saved lists name, as the screens of those lists show them to a user."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Sequence
from copy import copy
from dataclasses import dataclass, field, replace
from typing import TYPE_CHECKING, Any

from django.db.models import Q, QuerySet

from association.membership.representatives.services import get_organisation_recipients
from association.people.models import Person, PersonEmail
from association.questions.answers import NOBODY, Answerer
from association.questions.question import Condition, Group
from cms.backoffice.models import SavedList
from cms.backoffice.roles import Role, get_role_permissions
from cms.backoffice.saved_lists.opening import open_list
from cms.core.errors import BusinessRuleError
from newsletter.audiences.listed_contacts import ListedContacts
from newsletter.audiences.models import Contact
from newsletter.issues.editor_actions import SEND_PERMISSION

if TYPE_CHECKING:
    from association.people.models import User

PEOPLE_LIST = "person"
ORGANISATION_LIST = "organisation"
CONTACT_LIST = "contact"
#: The screens whose saved lists a newsletter can go to, with their French names.
LIST_LABELS = {PEOPLE_LIST: "Personnes", ORGANISATION_LIST: "Organisations", CONTACT_LIST: "Contacts"}


@dataclass(frozen=True)
class ListMembers:
    """Whom one saved list names.

    Attributes:
        people: A filter on `Person`. The people of a list of organisations are their representatives.
        contacts: A filter on `Contact`.
        question: The conditions that the people meet, if it is a list of people.
        unrepresented: For each organisation without a representative to write to, its own address or "".
        is_hidden: Whether the sender may write to them, but not learn who or how many they are.
    """

    saved_list: SavedList
    people: Q = NOBODY
    contacts: Q = NOBODY
    question: Group = field(default_factory=Group)
    answerer: Answerer | None = None
    unrepresented: Sequence[str] = ()
    is_hidden: bool = False

    def get_rows(self) -> tuple[set[int], set[int], set[str]]:
        return (
            _get_ids(Person.objects.filter(self.people)),
            _get_ids(Contact.objects.filter(self.contacts)),
            set(self.unrepresented),
        )


@dataclass(frozen=True)
class Removed:
    """The people, the contacts and the e-mail addresses that the excluded lists take out of a newsletter."""

    person_ids: Collection[int] = ()
    contact_ids: Collection[int] = ()
    addresses: Collection[str] = ()


@dataclass(frozen=True)
class Selection:
    """Some saved lists, less others."""

    included: Sequence[ListMembers] = ()
    excluded: Sequence[ListMembers] = ()

    @property
    def is_hidden(self) -> bool:
        return any(members.is_hidden for members in (*self.included, *self.excluded))

    @property
    def people(self) -> Q:
        return _match_any(members.people for members in self.included)

    @property
    def contacts(self) -> Q:
        return _match_any(members.contacts for members in self.included)

    @property
    def people_chosen_by_staff(self) -> Q:
        """The filter for the people who are in a list through nothing that they can declare themselves."""
        return _match_any(
            members.people & (_build_staff_filter(members.question, members.answerer) or NOBODY)
            for members in self.included
            if members.answerer
        )

    def find_removed(self) -> Removed:
        """Return whom the excluded lists name, under each of their records and addresses."""
        if not self.excluded:
            return Removed()
        contacts = Contact.objects.filter(_match_any(members.contacts for members in self.excluded))
        people = Person.objects.filter(
            _match_any(members.people for members in self.excluded)
            | Q(pk__in=contacts.with_owner().filter(owner_id__isnull=False).values("owner_id"))
        )
        emails = PersonEmail.objects.excluding_pending().filter(person__in=people.values("pk"))
        addresses = [
            *emails.values_list("address", flat=True),
            *contacts.values_list("address", flat=True),
            *(address for members in self.excluded for address in members.unrepresented),
        ]
        return Removed(_get_ids(people), _get_ids(contacts), {text.lower() for text in addresses if text})


NO_SAVED_LISTS = Selection()


def select_lists(
    included: Iterable[SavedList], excluded: Iterable[SavedList] = (), *, user: User | None
) -> Selection:
    """Open some lists with the rights of a user.

    Whoever may send newsletters also writes to the team's lists that only the newsletter manager could open,
    as the person who announces a crisis must. The selection then `is_hidden`.

    Raises:
        BusinessRuleError: One of them is broken, or is not for this user to read. Without an excluded list,
            a newsletter would reach those whom it was to leave out.
    """
    return Selection(
        [_open_for_sender(saved_list, user) for saved_list in included],
        [_open_for_sender(saved_list, user) for saved_list in excluded],
    )


def is_confidential(selection: Selection, user: User | None) -> bool:
    """Return whether the role that reads the reports of campaigns could not have drawn up these lists."""
    opened = [*selection.included, *selection.excluded]
    if user is None or not opened:
        return False
    manager = _as_manager(user)
    try:
        return any(_open(members.saved_list, manager).get_rows() != members.get_rows() for members in opened)
    except BusinessRuleError:
        return True


def _as_manager(user: User) -> User:
    """Return a copy of a user, never to be saved, that has the newsletter manager's permissions alone."""
    permissions = get_role_permissions(Role.NEWSLETTER_MANAGER)
    manager: Any = copy(user)
    manager.is_superuser = False
    manager.has_perm = lambda permission, obj=None: permission in permissions
    return manager


def _open_for_sender(saved_list: SavedList, user: User | None) -> ListMembers:
    if user is None or not user.is_active:
        raise BusinessRuleError(
            f"La liste « {saved_list} » ne peut plus être lue : le compte qui a confirmé cet envoi est "
            "fermé. Annulez l’envoi, puis refaites-le."
        )
    try:
        return _open(saved_list, user)
    except BusinessRuleError:
        if saved_list.user_id or not user.has_perm(SEND_PERMISSION):
            raise
    return replace(_open(saved_list, _as_manager(user)), is_hidden=True)


def _open(saved_list: SavedList, user: User) -> ListMembers:
    if saved_list.user_id not in (None, user.pk):
        raise BusinessRuleError(f"La liste « {saved_list} » est la liste privée d’une autre personne.")
    if saved_list.list_name not in LIST_LABELS:
        raise BusinessRuleError(f"La liste « {saved_list} » ne désigne pas des destinataires.")
    view: Any = open_list(saved_list, user)
    keys = view.get_queryset().order_by().values("pk")
    if saved_list.list_name == CONTACT_LIST:
        return ListMembers(saved_list, contacts=Q(pk__in=keys))
    if saved_list.list_name == ORGANISATION_LIST:
        return _find_representatives(saved_list, {row["pk"] for row in keys})
    contacts = ListedContacts(view).get_queryset().order_by().values("pk")
    return ListMembers(saved_list, Q(pk__in=keys), Q(pk__in=contacts), view.question, view.answerer)


def _find_representatives(saved_list: SavedList, organisation_ids: Collection[int]) -> ListMembers:
    """Keep the representatives who are people: a mere address has no record from which to unsubscribe."""
    recipients = get_organisation_recipients(organisation_ids)
    person_ids = []
    unrepresented = []
    for organisation_id in organisation_ids:
        recipient = recipients.get(organisation_id)
        if recipient and isinstance(recipient.record, Person):
            person_ids.append(recipient.record.pk)
        else:
            unrepresented.append(recipient.address if recipient else "")
    return ListMembers(saved_list, Q(pk__in=person_ids), unrepresented=unrepresented)


def _build_staff_filter(part: Condition | Group, answerer: Answerer) -> Q | None:
    """Return the filter for those whom a part selects through the staff's data alone.

    It is None for a part that only leaves people out, and so vouches for nobody.
    """
    if isinstance(part, Condition):
        if part.is_negated:
            return None
        is_controlled = answerer.criteria.get(part.code).is_staff_controlled
        return answerer.build_filter(part) if is_controlled else NOBODY
    filters = [_build_staff_filter(child, answerer) for child in part.parts]
    if not any(filters):
        return None
    if part.is_any:
        return _match_any(filter(None, filters))
    return Q(*(q or answerer.build_filter(child) for q, child in zip(filters, part.parts, strict=True)))


def _match_any(filters: Iterable[Q]) -> Q:
    return Q(*filters, _connector=Q.OR) or NOBODY


def _get_ids(rows: QuerySet[Any]) -> set[int]:
    return set(rows.order_by().values_list("pk", flat=True))
