"""The personal data policy of each table: purpose, retention, whose rows they are, and erasure.

Each app declares its tables in its `personal_data.py` modules. These declarations drive the export of a
person's data, the preview of an erasure, the erasure itself and the site's privacy page. An undeclared table
that could hold personal data fails a system check (association/privacy/checks.py).

    declare_table(
        "knowledge.GuidelineRevision",
        "Révisions de référentiels ouvertes par la personne, ou qui la citent",
        purpose="Élaborer les référentiels et dire qui en répond",
        retention="Aussi longtemps que le référentiel",
        erasure=Erasure.ANONYMISE,
        account=("opened_by",),
        texts=("reason", "transmitted_to"),
        export_columns={"Référentiel": "page__title", "Ouverte le": "opened_on", "Motif": "reason"},
    )
"""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from datetime import datetime
from typing import TYPE_CHECKING, Any, cast

from django.apps import apps
from django.core.exceptions import ImproperlyConfigured
from django.db.models import DateField, Model, OuterRef, Q, QuerySet, TextChoices

from cms.privacy.mentions import Mentions

if TYPE_CHECKING:
    from cms.privacy.subjects import Subject


#: The user fields that identify the owner of a row. Any other user field identifies somebody who worked on
#: it.
OWNER_COLUMNS = ("pk", "user", "account", "accepted_by")


class Erasure(TextChoices):
    """What the erasure of a person does to the rows of a table."""

    DELETE = "delete", "Supprimé"
    ANONYMISE = "anonymise", "Anonymisé"
    KEEP = "keep", "Conservé"


@dataclass(frozen=True)
class IdentityColumns:
    """The fields in which a row names somebody who may have no record, such as an organisation's contact.

    Attributes:
        email: The field of the e-mail address.
        name: The fields of the name, first name first.
        details: The other fields about them, if the rest of the row is about other people.
        parse: A function that returns (name, address), if `email` is a field that holds both.
    """

    email: str = ""
    name: tuple[str, ...] = ()
    details: tuple[str, ...] = ()
    parse: Callable[[Any], tuple[str, str]] | None = None

    @property
    def fields(self) -> list[str]:
        return [*self.name, self.email] if self.email else list(self.name)


@dataclass(frozen=True)
class TablePolicy:
    """The personal data that one table holds, and how it is exported and erased.

    Anonymising a row redacts the person's mentions in `texts`, and applies `anonymous_values` if the row is
    linked to them. A remaining foreign key to the person then points to a record without a name, and one to
    their account points to nothing.

    Attributes:
        model: The model label, such as "people.Person".
        description: The description of the data. Like `purpose`, `retention` and `reason`, it is French text
            shown to people.
        purpose: The purpose of the processing.
        retention: The retention period.
        erasure: Whether an erasure deletes, anonymises or keeps the rows.
        reason: Why the rows are kept after an erasure.
        person: The lookups from a row to a Person.
        account: The lookups from a row to a user.
        address: The lookups from a row to an e-mail address.
        texts: The text or JSON fields that may mention a person.
        rows: A function `rows(subject)` that finds the person's rows, instead of the four attributes above.
        follows: The foreign key to the row of which this one is a detail, instead of `rows`. Both are the
            same person's, and are erased or spared together.
        identities: Where staff find somebody who has no record. It defaults to the fields of `address`.
        export_columns: The export of a row, as {label: lookup, or function of the row}. It defaults to every
            field that is not in `hidden`.
        related: The relations that the functions of `export_columns` read, for `select_related()`.
        related_texts: The long texts of those relations that they read. The others are not loaded.
        many_to_many: The many-to-many fields to add to the export.
        anonymous_values: The {field: value} updates that anonymise a row.
        erase: A function `erase(rows, subject)` that replaces the default erasure.
        erase_first: Erase this table before the others.
        erase_last: Erase this table after the others.
        active_filter: A function `active_filter(cutoff)` that returns a Q. A person who has a matching row is
            not yet a former contact. By default, a row that refers to them matches if any of its dates is
            later than the cutoff.
        outlives_purge: The rows have a use of their own, and only share an address or a name with the person.
            An erasure on request reaches them, but the purge of a stale record or account does not.
        is_staff_work: The users in `account` only worked on the rows, whose texts concern other people. Their
            export contains the dates but not the texts.
        reviewed_columns: The labels in `export_columns` whose value somebody else, such as a successor, may
            have written. They are in the export that staff check and send, but not in the self-service
            export.
        is_row_confidential: A function of a row that not every colleague may read. An extract marks it.
        is_confidential: Few people may read the table, one record at a time, so « Tout exporter » omits it.
        is_history: The table keeps texts as they were before a correction, so « Effacer des historiques »
            applies the erasure to it.
    """

    model: str
    description: str
    purpose: str
    retention: str
    erasure: Erasure
    reason: str = ""
    person: tuple[str, ...] = ()
    account: tuple[str, ...] = ()
    address: tuple[str, ...] = ()
    texts: tuple[str, ...] = ()
    rows: Callable[[Subject], QuerySet] | None = None
    follows: str = ""
    identities: tuple[IdentityColumns, ...] | None = None
    export_columns: dict = field(default_factory=dict)
    hidden: tuple[str, ...] = ()
    related: tuple[str, ...] = ()
    related_texts: tuple[str, ...] = ()
    many_to_many: tuple[str, ...] = ()
    anonymous_values: dict = field(default_factory=dict)
    erase: Callable[[QuerySet, Subject], object] | None = None
    erase_first: bool = False
    erase_last: bool = False
    active_filter: Callable[[datetime], Q] | None = None
    outlives_purge: bool = False
    is_staff_work: bool = False
    reviewed_columns: tuple[str, ...] = ()
    is_row_confidential: Callable[[Any], bool] | None = None
    is_confidential: bool = False
    is_history: bool = False

    @property
    def model_class(self) -> type[Model]:
        return apps.get_model(self.model)

    @property
    def table(self) -> QuerySet:
        """All the rows, including soft-deleted ones, which can be restored (cms.backoffice.soft_deletion)."""
        return getattr(self.model_class, "with_removed", self.model_class._default_manager).all()

    def get_identity_columns(self) -> tuple[IdentityColumns, ...]:
        if self.identities is None:
            return tuple(IdentityColumns(path) for path in self.address)
        return self.identities

    def get_rows_in_use(self, cutoff: datetime) -> list[QuerySet]:
        """Return subqueries of the rows that keep the outer Person from being a former contact."""
        if self.active_filter:
            paths = list(self.person)
            is_active = self.active_filter(cutoff)
        else:
            paths = [path for path in self.person if "__" not in path]
            is_active = self._has_date_after(cutoff)
            if not is_active:
                return []
        rows = self.model_class._default_manager.filter(is_active)
        return [rows.filter(**{path: OuterRef("pk")}) for path in paths]

    def _has_date_after(self, cutoff: datetime) -> Q:
        condition = Q()
        for column in self.model_class._meta.fields:
            if isinstance(column, DateField):  # DateTimeField is a subclass.
                condition |= Q(**{f"{column.name}__gt": cutoff})
        return condition

    def is_handled_by(self, subject: Subject) -> bool:
        """Return whether the subject's account only worked on the rows linked to it, rather than owning them.

        This is true for current and former staff, except in tables about their own account. Otherwise « Mes
        données » would show them records that their role no longer gives access to.
        """
        about_accounts = not self.account or any(path.endswith(OWNER_COLUMNS) for path in self.account)
        return self.is_staff_work or (subject.was_staff and not about_accounts)

    def get_rows(self, subject: Subject) -> QuerySet:
        """Return the rows that are linked to the subject or that mention them, as staff have sorted them."""
        rows = self._find_rows(subject)
        if added := [key for model, key in subject.added_rows if model == self.model]:
            rows = self.table.filter(Q(pk__in=rows.values("pk")) | Q(pk__in=added))
        if spared := [key for model, key in subject.spared_rows if model == self.model]:
            rows = rows.exclude(pk__in=spared)
        return rows

    def _find_rows(self, subject: Subject) -> QuerySet:
        if self.follows:
            parent_model = cast("type[Model]", self.model_class._meta.get_field(self.follows).related_model)
            parents = _policies[parent_model._meta.label_lower].get_rows(subject)
            return self.table.filter(**{f"{self.follows}__in": parents.values("pk")})
        if self.rows:
            return self.rows(subject)
        table = self.table
        condition = Q(pk__in=table.filter(self.get_subject_filter(subject)).values("pk"))
        if self.texts:
            condition |= Q(pk__in=Mentions(subject).rows(table, *self.texts).values("pk"))
        return table.filter(condition)

    def get_subject_filter(self, subject: Subject) -> Q:
        """Return the filter for rows linked to the subject's Person record, account or e-mail addresses."""
        condition = Q(pk__in=[])
        for paths, keys in (
            (self.person, [subject.person_id]),
            (self.account, [subject.user_id]),
            (self.address, subject.emails),
        ):
            for path in paths:
                condition |= Q(**{f"{path}__in": [key for key in keys if key]})
        return condition

    def erase_rows(self, rows: QuerySet, subject: Subject) -> None:
        """Apply this table's erasure to the subject's rows."""
        if self.erase:
            self.erase(rows, subject)
        elif self.erasure == Erasure.DELETE:
            rows.delete()
        elif self.erasure == Erasure.ANONYMISE:
            if self.texts:
                Mentions(subject).redact_rows(rows, *self.texts)
            if self.anonymous_values:
                rows.filter(self.get_subject_filter(subject)).update(**self.anonymous_values)


def active_until(column: str) -> Callable[[datetime], Q]:
    """Return a `active_filter` function for the rows whose date field is null or after the cutoff."""
    return lambda cutoff: Q(**{column: None}) | Q(**{f"{column}__gt": cutoff})


_policies: dict[str, TablePolicy] = {}
_exempt_models: dict[str, str] = {}


def declare_table(model: str, description: str, **options: Any) -> None:
    """Register the personal data policy of a table. See TablePolicy for the arguments.

    Raises:
        ImproperlyConfigured: The table is already declared, is kept without a reason, or is anonymised
            without saying how.
    """
    policy = TablePolicy(model, description, **options)
    _check_not_declared(model)
    if policy.erasure == Erasure.KEEP and not policy.reason:
        raise ImproperlyConfigured(f"{model} is kept after erasure: say why.")
    if policy.erasure == Erasure.ANONYMISE and not (
        policy.person or policy.texts or policy.anonymous_values or policy.erase
    ):
        raise ImproperlyConfigured(f"{model} is made anonymous: say how.")
    _policies[model.lower()] = policy


def declare_no_personal_data(app_label: str, **reasons: str) -> None:
    """Declare that some tables hold no personal data, although their fields suggest that they might.

    Args:
        reasons: {model name: explanation in English, for developers}.
    """
    for name, reason in reasons.items():
        _check_not_declared(f"{app_label}.{name}")
        _exempt_models[f"{app_label}.{name}".lower()] = reason


def is_declared(model: str) -> bool:
    """Return whether the model with this label has a policy, or is declared to hold no personal data."""
    return model.lower() in _policies or model.lower() in _exempt_models


def _check_not_declared(model: str) -> None:
    if is_declared(model):
        raise ImproperlyConfigured(f"What {model} holds of people is declared twice.")


def get_table_policies() -> list[TablePolicy]:
    """Return every policy, in the order of Django's model registry."""
    models = apps.get_models(include_auto_created=True)
    order = {model._meta.label_lower: rank for rank, model in enumerate(models)}
    return sorted(_policies.values(), key=lambda policy: order.get(policy.model.lower(), 0))
