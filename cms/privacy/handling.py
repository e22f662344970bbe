"""What each table holds of people: why, how long, which rows are a person's, and what erasure does to them.

Each app declares its tables in its files called personal_data.py. From there come the copy of their data that
people may ask for, the list shown before an erasure, the erasure itself, and the page of personal data of the
site. A table that could hold people and is not declared fails tests/project/test_privacy.py.

    declare_table(
        "knowledge.GuidelineRevision",
        "Révisions de référentiels ouvertes par la personne, ou qui la citent",
        why="Élaborer les référentiels et dire qui en répond",
        kept="Aussi longtemps que le référentiel",
        erasure=Erasure.ANONYMISE,
        account=("opened_by",),
        texts=("reason", "transmitted_to"),
        describe={"Référentiel": "page__title", "Ouverte le": "opened_on", "Motif": "reason"},
    )
"""

from collections.abc import Callable
from dataclasses import dataclass, field

from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db.models import Q, TextChoices

from cms.privacy.mentions import Mentions

#: The columns that say whose a row is; the other columns of accounts say who worked on it.
OWNER_COLUMNS = ("pk", "user", "account", "accepted_by")


class Erasure(TextChoices):
    """What the erasure of a person does to the rows of a table."""

    DELETE = "delete", "Supprimé"
    ANONYMISE = "anonymise", "Rendu anonyme"
    KEEP = "keep", "Conservé"


@dataclass(frozen=True)
class Handling:
    """What one table holds of people. what, why, kept and reason are read by them.

    The rows of a person are those that lead to their record (person) or to their account (account), that
    hold one of their addresses (address), or whose texts name them (texts); rows(subject) finds them where
    this does not say it.

    describe is the copy a person gets of a row, {label: path to the value, or function of the row}; by
    default every column but the hidden ones. related: what its functions read of other tables, for one query.

    Erasure deletes the rows, or leaves them for the reason given, or makes them anonymous: what names the
    person in texts is blanked, and the rows that are theirs otherwise take the values of cleared. What still
    leads to the person leads to a record emptied of its name; what led to the account, nowhere.
    erase(rows, subject) does it where this does not say it. first, last: erased before, after all others.

    tie(moment) is a condition on the rows: whoever has one that meets it is no former contact yet.

    handled: the accounts of this table only worked on its rows, whose texts are other people's: their copy
    holds the dates, not the texts.

    on_request: labels of describe whose value somebody else may have written, a successor say: they are in
    the copy that staff check and send, not in the one that people take themselves.

    confidential: read by few, one record at a time: « Tout exporter » leaves the table out.

    history: it keeps what a text was before its correction: « Effacer des historiques » erases it again.
    """

    model: str
    what: str
    why: str
    kept: str
    erasure: Erasure
    reason: str = ""
    person: tuple[str, ...] = ()
    account: tuple[str, ...] = ()
    address: tuple[str, ...] = ()
    texts: tuple[str, ...] = ()
    rows: Callable | None = None
    describe: dict = field(default_factory=dict)
    hidden: tuple[str, ...] = ()
    related: tuple[str, ...] = ()
    cleared: dict = field(default_factory=dict)
    erase: Callable | None = None
    first: bool = False
    last: bool = False
    tie: Callable | None = None
    handled: bool = False
    on_request: tuple[str, ...] = ()
    confidential: bool = False
    history: bool = False

    @property
    def model_class(self):
        return apps.get_model(self.model)

    @property
    def table(self):
        """All its rows, even those taken away by hand, which may come back (cms.backoffice.removed_rows)."""
        return getattr(self.model_class, "with_removed", self.model_class._default_manager).all()

    def is_handled_by(self, subject):
        """Whether the account of a subject only worked on the rows that lead to it.

        True for present and former staff, but in the tables about their own account: « Mes données » would
        otherwise show them records that their role opens no more.
        """
        about_accounts = not self.account or any(path.endswith(OWNER_COLUMNS) for path in self.account)
        return self.handled or (subject.was_staff and not about_accounts)

    def rows_of(self, subject):
        """The rows of a person."""
        if self.rows:
            return self.rows(subject)
        table = self.table
        found = Q(pk__in=table.filter(self.is_theirs(subject)).values("pk"))
        if self.texts:
            found |= Q(pk__in=Mentions(subject).rows(table, *self.texts).values("pk"))
        return table.filter(found)

    def is_theirs(self, subject):
        """The condition on rows that lead to a person, by record, by account or by address."""
        found = Q(pk__in=[])
        for paths, keys in (
            (self.person, [subject.person_id]),
            (self.account, [subject.user_id]),
            (self.address, subject.emails),
        ):
            for path in paths:
                found |= Q(**{f"{path}__in": [key for key in keys if key]})
        return found

    def carry_out(self, rows, subject):
        """Do to the rows of a person what erasure does."""
        if self.erase:
            self.erase(rows, subject)
        elif self.erasure == Erasure.DELETE:
            rows.delete()
        elif self.erasure == Erasure.ANONYMISE:
            if self.texts:
                Mentions(subject).blank(rows, *self.texts)
            if self.cleared:
                rows.filter(self.is_theirs(subject)).update(**self.cleared)


def until(column):
    """A tie that lasts until the day of a column, or has no end while it is empty."""
    return lambda moment: Q(**{column: None}) | Q(**{f"{column}__gt": moment})


_handlings: dict[str, Handling] = {}
_without: dict[str, str] = {}


def declare_table(model, what, **facts):
    """Declare what a table holds of people: see Handling.

    Raises ImproperlyConfigured for a table declared twice, kept without a reason, or anonymised by nothing.
    """
    one = Handling(model, what, **facts)
    _refuse_twice(model)
    if one.erasure == Erasure.KEEP and not one.reason:
        raise ImproperlyConfigured(f"{model} is kept after erasure: say why.")
    if one.erasure == Erasure.ANONYMISE and not (one.person or one.texts or one.cleared or one.erase):
        raise ImproperlyConfigured(f"{model} is made anonymous: say how.")
    _handlings[model.lower()] = one


def declare_without_people(app, **reasons):
    """Say of tables that look as if they held people why they do not (in English, for readers)."""
    for name, reason in reasons.items():
        _refuse_twice(f"{app}.{name}")
        _without[f"{app}.{name}".lower()] = reason


def _refuse_twice(model):
    if model.lower() in _handlings or model.lower() in _without:
        raise ImproperlyConfigured(f"What {model} holds of people is declared twice.")


def handlings():
    """Every Handling, in the order of the registry of models."""
    order = {model._meta.label_lower: rank for rank, model in enumerate(apps.get_models())}
    return sorted(_handlings.values(), key=lambda handling: order[handling.model.lower()])
