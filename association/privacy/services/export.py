"""Everything the product holds of a person (GDPR art. 15 and 20): as sections to read, as JSON to keep.

The JSON (docs/privacy.md) is {"format": "maillage-mes-donnees", "version": 1, "made_at": …, "tables": [
{"table", "what", "why", "kept", "erasure", "reason", "rows": [{label: value}]}]}. Dates are ISO
8601, a record elsewhere is given by its name.
"""

from dataclasses import dataclass, replace
from datetime import date

from django.contrib.admin.utils import get_fields_from_path
from django.db.models import Manager, Model, TextField
from django.utils import timezone
from django.utils.text import capfirst

from association.people.models import Person, User
from association.privacy.services.subjects import subjects_of
from cms.privacy.handling import Erasure, handlings

FORMAT, VERSION = "maillage-mes-donnees", 1
#: Of one table, for who reads them by themselves: they may have made them in a loop.
MOST_ROWS, MOST_LETTERS = 3000, 500_000
#: Derived from other columns, for searches.
DERIVED = ("search_text", "name_key")

ON_REQUEST = "Le réseau vous l’envoie sur demande."


@dataclass
class Section:
    """What one table holds of the person. rows: [{label: value}]."""

    handling: object
    rows: list

    @property
    def erasure(self):
        return Erasure(self.handling.erasure).label


def sections_of(subject):
    """A Section for each table that holds something of the person."""
    subjects = subjects_of(subject)
    sections = (Section(one, [row for each in subjects for row in _rows(one, each)]) for one in handlings())
    return [section for section in sections if section.rows]


def _rows(handling, subject):
    """Their own rows whole; of those they handled, the dates; of those that quote them, only that they do:
    minutes that hold an address speak of others too."""
    columns = handling.describe or _columns(handling)
    if subject.signed_in:
        columns = columns | dict.fromkeys(handling.on_request, lambda row: ON_REQUEST)
    related = {*handling.related, *_records_read(handling.model_class, columns.values())}
    rows = handling.rows_of(subject).select_related(*(related or [None]))
    # Thousands of decisions may each come with the minutes of their meeting, which only has to be named.
    rows = rows.defer(*set(_long_texts(handling.model_class, related)) - set(columns.values()))
    read, is_cut = _first_rows(rows, columns, bounded=subject.signed_in)
    if is_cut:
        yield {"Trop de lignes": f"En voici {len(read)}\u00a0: le réseau vous envoie les autres sur demande."}
    handled = handling.is_handled_by(subject)
    owner = replace(subject, quoted=False, user_id=None if handled else subject.user_id)
    theirs = read and set(handling.rows_of(owner).values_list("pk", flat=True))
    for key, said in read:
        if key in theirs:
            yield said
        else:
            dates = {label: one for label, one in said.items() if handled and isinstance(one, date)}
            yield dates or {"Vous cite": "Le réseau vous envoie le passage sur demande."}


def _first_rows(rows, columns, bounded):
    """([(key, {label: value})], whether some were left out). The others never enter the memory."""
    read, letters = [], 0
    for row in (rows[: MOST_ROWS + 1] if bounded else rows).iterator(chunk_size=50):
        if bounded and (len(read) == MOST_ROWS or letters > MOST_LETTERS):
            return read, True
        said = {capfirst(str(label)): _value(row, path) for label, path in columns.items()}
        letters += sum(len(str(value)) for value in said.values())
        read.append((row.pk, said))
    return read, False


def overview_of(subject):
    """[(Handling, number of rows)] of the tables that hold something of the person."""
    subjects = subjects_of(subject)
    counted = [(one, sum(one.rows_of(each).count() for each in subjects)) for one in handlings()]
    return [(one, number) for one, number in counted if number]


def as_json(subject):
    """The whole export, ready for a JsonResponse."""
    return {
        "format": FORMAT,
        "version": VERSION,
        "made_at": timezone.now(),
        "tables": [
            {
                "table": section.handling.model,
                "what": section.handling.what,
                "why": section.handling.why,
                "kept": section.handling.kept,
                "erasure": section.handling.erasure,
                "reason": section.handling.reason,
                "rows": section.rows,
            }
            for section in sections_of(subject)
        ],
    }


def _columns(handling):
    """{label: column} of what a table without a description of its own says to the person.

    Not who of the network wrote the row: that is the other's, not theirs (CJEU, C-579/21).
    """
    columns = {}
    for field in handling.model_class._meta.concrete_fields:
        names_people = field.is_relation and field.related_model in (Person, User)
        if not (field.primary_key or names_people or field.name in (*handling.hidden, *DERIVED)):
            label = str(field.verbose_name)
            columns[label if label not in columns else f"{label} ({field.name})"] = field.name
    return columns


def _records_read(model, paths):
    """The records that these paths go through or lead to, to read them in the same query."""
    for path in paths:
        if isinstance(path, str):
            fields = get_fields_from_path(model, path)
            if names := [one.name for one in fields if one.many_to_one or one.one_to_one]:
                yield "__".join(names)


def _long_texts(model, paths):
    """The paths of the texts without a set length, in the records along these paths."""
    for path in paths:
        steps = get_fields_from_path(model, path)
        for depth, step in enumerate(steps, start=1):
            texts = (one for one in step.related_model._meta.concrete_fields if isinstance(one, TextField))
            yield from ("__".join([*path.split("__")[:depth], one.name]) for one in texts)


def _value(row, path):
    """What a path (« item__meeting ») leads to from a row, or what a function says of it, ready for JSON."""
    if callable(path):
        return path(row)
    *through, name = path.split("__")
    for step in through:
        row = getattr(row, step)
    display = getattr(row, f"get_{name}_display", None)
    value = display() if display else getattr(row, name)
    if isinstance(value, Manager):
        return [str(one) for one in value.all()]
    if isinstance(value, Model):
        return str(value)
    return (value.name or "").rpartition("/")[2] if hasattr(value, "storage") else value
