"""The merge of a submitted form with what somebody else saved while it was open.

A form carries a signed snapshot, which holds a hash of each initial value. `ActionView`, `RecordEditView` and
`ServiceFormView` compare it with the initial values at the time of the POST.

- Give the form the same initial values on POST as on GET. If they depend on the query string, keep it in the
  form's `action`.
- Set `merged_fields = ()` on a form whose ticks only suggest what to add, as `NewContentForm` does.
- List nested forms in `form.subforms`. Wagtail's inline rows are found by themselves.
- Never merge rows by their position. Put a `RowsValues` in `form.merged_rows`, and the names of the other
  fields in `form.merged_fields`, as `NotesForm` does.
- A view that binds its own forms calls `track_edits()` and `merge_edits()`.

Pages are not merged, since they have Wagtail's warning and revisions. The last save wins for files, for the
order of inline rows, and on Wagtail's screens of accounts, collections, redirects and workflows.
"""

from dataclasses import dataclass, field
from datetime import datetime
from typing import Any

from django.db.models import Model
from django.utils import timezone
from wagtail.log_actions import registry as log_registry

from cms.forms.field_values import FieldValues, Values
from cms.forms.rules import Outcome, merge_value
from cms.forms.snapshots import Snapshot, iter_fields, load_snapshot

CONFLICT_MESSAGE = (
    "Cette fiche a été modifiée entre-temps. Rien n’est encore enregistré : choisissez ci-dessous la version "
    "à garder."
)
UNDELETED_ROW_MESSAGE = (
    "Une ligne que vous avez retirée a été modifiée entre-temps. Rien n’est encore enregistré : relisez-la, "
    "et retirez-la de nouveau si nécessaire."
)


@dataclass
class Conflict:
    """A field that two people changed, and the question that the second one is asked.

    An answer names the stored value that was shown, so it does not hold if that value changes again.
    """

    key: str
    values: Values
    stored_digest: str
    author: str = ""

    @property
    def input_name(self) -> str:
        return f"conflict-{self.key}-{self.stored_digest}"

    @property
    def stored_text(self) -> str:
        return self.values.describe(self.values.stored)

    @property
    def submitted_text(self) -> str:
        return self.values.describe(self.values.submitted)

    def resolve(self, answer: str | None) -> bool:
        """Apply the answer to the form, and return whether it was one of those offered."""
        if answer == "stored":
            self.values.submit(self.values.stored)
            return True
        if answer == "both" and self.values.combined:
            self.values.submit(self.values.combined)
            return True
        return answer == "submitted"


@dataclass
class ConcurrentEdits:
    """What templates/cms/forms/concurrent_edits.html shows.

    Attributes:
        updated_keys: The fields that took somebody else's value without a question.
    """

    snapshot: Snapshot
    conflicts: list[Conflict] = field(default_factory=list)
    updated_keys: set[str] = field(default_factory=set)


def track_edits(form: Any) -> None:
    """Give a form that is about to be shown its `concurrent_edits`, unless `merge_edits()` has."""
    if hasattr(form, "concurrent_edits"):
        return
    snapshot = load_snapshot(form.data)
    if snapshot is None:
        digests = {key: values.get_digest(values.stored) for key, values in iter_fields(form)}
        if not digests:
            return
        snapshot = Snapshot(timezone.now(), digests)
    form.concurrent_edits = ConcurrentEdits(snapshot)


def merge_edits(form: Any, *, record: Model | None, always_ask: bool = False) -> ConcurrentEdits | None:
    """Bring into a bound form what others saved since it was opened. A conflict makes the form invalid.

    Call it before validation, on a form whose initial values are those that are stored now.

    Args:
        record: The record whose history tells who made the other change.
        always_ask: Ask even about a field that this person left alone. It suits an action whose initial
            values are proposals, such as an amount or recipients, which must not change unseen.

    Returns:
        The result, which is also the form's `concurrent_edits`, or None if the form has no snapshot.
    """
    snapshot = load_snapshot(form.data)
    if snapshot is None:
        return None
    edits = ConcurrentEdits(snapshot)
    form.concurrent_edits = edits
    changed = []
    for key, values in iter_fields(form):
        displayed = snapshot.get_digest(key)
        stored = values.get_digest(values.stored)
        if stored == displayed or _follows_the_clock(values, always_ask):
            continue
        changed.append(values)
        outcome = merge_value(
            displayed=displayed, stored=stored, submitted=values.get_digest(values.submitted)
        )
        if outcome == Outcome.STORED and not always_ask:
            values.submit(values.stored)
            edits.updated_keys.add(key)
        elif outcome != Outcome.SUBMITTED:
            conflict = Conflict(key, values, stored)
            if not conflict.resolve(form.data.get(conflict.input_name)):
                conflict.author = _get_author(record, values.name, since=snapshot.taken_at)
                edits.conflicts.append(conflict)
                continue
        snapshot.digests[key] = stored
    if _undelete_rows(changed):
        form.add_error(None, UNDELETED_ROW_MESSAGE)
    if edits.conflicts:
        form.add_error(None, CONFLICT_MESSAGE)
    return edits


def _undelete_rows(changed: list[Values]) -> bool:
    """Cancel the deletion of the inline rows that somebody else changed, and return whether there was any."""
    rows = {values.bound_field.form for values in changed if isinstance(values, FieldValues)}
    deletions = [FieldValues(row["DELETE"]) for row in rows if "DELETE" in row.fields]
    requested = [deletion for deletion in deletions if deletion.field.to_python(deletion.submitted)]
    for deletion in requested:
        deletion.submit("")
    return bool(requested)


def _follows_the_clock(values: Values, is_proposal: bool) -> bool:
    """Return whether the initial value is a default such as today's date, which changes by itself."""
    if not isinstance(values, FieldValues):
        return False
    bound_field = values.bound_field
    if bound_field.name not in bound_field.form.initial:
        return callable(values.field.initial)
    return is_proposal and bound_field.initial == timezone.localdate()


def _get_author(record: Model | None, field_name: str, *, since: datetime) -> str:
    """Return who last changed a field, or else all who changed its record, or "" if the log does not say."""
    if record is None or record.pk is None:
        return ""
    log = log_registry.get_logs_for_instance(record).filter(timestamp__gte=since)
    entries = list(log.select_related("user").order_by("-pk"))
    for entry in entries:
        if field_name in entry.data.get("fields", ()):
            return str(entry.user or "")
    if not all(entry.user for entry in entries):
        return ""
    return " ou ".join(dict.fromkeys(str(entry.user) for entry in entries))
