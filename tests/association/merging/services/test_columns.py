"""How the journal of a merge stores values and reads them back."""

import json
from datetime import date
from decimal import Decimal

from django.utils import timezone

from association.governance.models import Meeting
from association.merging.services.columns import deserialize_values, get_columns, serialize_row, state_hash
from association.organisations.models import Organisation


def test_values_survive_json_exactly():
    values = {
        "parent_id": 4,
        "finess": None,
        "manual_fields": ["name"],
        "latitude": Decimal("1E+1"),
        "closed_on": date(2026, 3, 2),
        "created_at": timezone.now(),
    }

    stored = json.loads(json.dumps(serialize_row(Organisation(**values), values)))

    assert (stored["latitude"], stored["created_at"]) == ("10", values["created_at"].isoformat())
    assert deserialize_values(Organisation, stored | {"removed_column": 1}) == values
    assert serialize_row(Meeting(pending_minutes="pv.pdf"), ["pending_minutes"]) == {
        "pending_minutes": "pv.pdf"
    }


def test_columns_are_named_as_fields_or_attributes_and_never_include_the_key():
    columns = get_columns(Organisation, ["id", "parent", "department_id"])

    assert [column.name for column in columns] == ["parent", "department"]


def test_hash_changes_with_the_key_or_a_value():
    rows = [Organisation(pk=1), Organisation(pk=1), Organisation(pk=2), Organisation(pk=1, city="Albi")]

    assert len({state_hash(row) for row in rows}) == 3
