"""The declaration of an action on the rows of a list, and its registry.

Example, in an app's `list_actions.py`:

    @register("person")
    class LendKey(ListAction):
        slug = "preter-une-cle"
        label = "Prêter une clé"
        permissions = ("loans.add_loan",)
        form_class = LoanForm

        def get_targets(self, rows):
            return [Target(person, refusal=get_refusal(check_can_borrow, person)) for person in rows]

        def describe_emails(self, targets):
            return NO_EMAIL

        def perform(self, key):
            lend_key(person=Person.objects.get(pk=key), user=self.user, **self.data)
"""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from django import forms
from django.db.models import Model, QuerySet

from cms.core.modules import is_available

if TYPE_CHECKING:
    from django.contrib.auth.models import _User as User

NO_EMAIL = "Aucun e-mail n’est envoyé."


@dataclass(frozen=True)
class Target:
    """One line of a preview: a record that the action will act on, or that it leaves out."""

    #: The record that the line names and links to. Its `str()` must make no query.
    record: Model
    #: Why it is left out, as a French sentence, or "".
    refusal: str = ""
    #: What `perform()` or `build_file()` receives, if it is not the record's own key: that of its membership…
    key: int | None = None
    #: What the preview and the report say beside the name, such as an address.
    note: str = ""

    def get_key(self) -> int:
        return self.record.pk if self.key is None else self.key


@dataclass(frozen=True)
class ActionFile:
    """The file in which an action ends. The extension of its name gives its type."""

    name: str
    content: bytes
    #: What to record once the file is stored, in the same transaction. A run that was stopped skips it.
    on_stored: Callable[[], object] | None = None


@dataclass(frozen=True)
class Undo:
    """The action that reverses a run, and the initial values of its form."""

    slug: str
    initial: dict[str, Any] = field(default_factory=dict)
    #: The list that has this action and the records of the targets, if it is not that of the run.
    list_name: str = ""


class ListAction:
    """An action on many rows. It defines `perform()`, which acts on one, or `build_file()`, or both.

    It is built anew for the preview, for the confirmation and in the worker, so it keeps no state between
    them. It has no request: read `user`, `model` (that of the list) and `data` (the form's cleaned data).
    """

    #: The URL segment. The URL's name is "<list>:<slug>_bulk".
    slug = ""
    label = ""
    #: The text of the button that confirms, if it is not `label`.
    button_label = ""
    icon = "check"
    #: The rank in the menu, lowest first.
    order = 100
    is_in_menu = True
    is_destructive = False
    #: All that the user needs, as "app_label.codename", besides the right to open the list.
    permissions: Sequence[str] = ()
    #: The form, which the worker validates again. It takes no file. Without a field, the preview comes first.
    form_class: type[forms.Form] = forms.Form
    consequences: Sequence[str] = ()
    #: A `ListActionView` that replaces the form, the preview and the run. It receives `action_class`.
    view_class: type | None = None

    def __init__(self, index: Any) -> None:
        #: The list's view, with its parameters.
        self.index = index
        self.user: User = index.request.user
        self.model: type[Model] = index.model
        self.data: dict[str, Any] = {}

    @classmethod
    def is_allowed(cls, user: User, model: type[Model]) -> bool:
        """Return whether the user may use the action on the list of a model. It must make no query."""
        return is_available(cls) and user.has_perms(cls.permissions)

    def get_form(self, **kwargs: Any) -> forms.Form:
        """Return the form, given its `data` or its `initial` values, which come from the address."""
        return self.form_class(**kwargs)

    def get_targets(self, rows: QuerySet) -> Iterable[Target]:
        """Return the lines of the preview, in a constant number of queries. A row may give several.

        `rows` is in the order of the list, without its related records. It may hold 30,000 rows, so use it
        as a subquery, and not as a list of keys. A BusinessRuleError refuses the whole action.
        """
        return map(Target, rows)

    def get_consequences(self, targets: Sequence[Target]) -> list[str]:
        """Return the French sentences that say what confirming does to the targets that are not left out."""
        return list(self.consequences)

    def get_sample_images(self) -> Sequence[bytes]:
        """Return the pages of the first document as PNG images. It is called after `get_targets()`."""
        return ()

    def describe_emails(self, targets: Sequence[Target]) -> str:
        """Return the French sentence that says which e-mails will leave, or `NO_EMAIL`."""
        raise NotImplementedError

    def perform(self, key: int) -> None:
        """Call the service of the single action, inside a transaction that also marks the line as done.

        A BusinessRuleError, or a record that no longer exists, leaves the line out and undoes its writes.
        """

    def build_file(self, keys: Sequence[int]) -> ActionFile | None:
        """Return the file of the targets that were not left out, given their keys in the list's order.

        Some may have been deleted since. After a crash, this is called again. A BusinessRuleError is shown.
        """
        return None

    def get_undo(self) -> Undo | None:
        """Return the action that the report offers, for the rows that were done, to correct a mistake."""
        return None

    @property
    def acts_on_each(self) -> bool:
        return type(self).perform is not ListAction.perform

    @classmethod
    def makes_file(cls) -> bool:
        return cls.build_file is not ListAction.build_file


_actions: dict[str, dict[str, type[ListAction]]] = defaultdict(dict)


def register[Action: type[ListAction]](*list_names: str) -> Callable[[Action], Action]:
    """Add the decorated action to some lists, given by their URL namespaces, such as "person"."""

    def add(action: Action) -> Action:
        for list_name in list_names:
            _actions[list_name][action.slug] = action
        return action

    return add


def get_list_actions(list_name: str) -> list[type[ListAction]]:
    """Return the actions of a list in the order of its menu, whoever may use them."""
    return sorted(_actions[list_name].values(), key=lambda action: action.order)


def find_list_action(list_name: str, slug: str) -> type[ListAction] | None:
    return _actions[list_name].get(slug)
