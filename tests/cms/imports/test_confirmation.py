"""Import confirmation is atomic, runs once and never overwrites concurrent changes."""

from functools import partial

import pytest

from association.organisations.models import Organisation
from cms.core.errors import BusinessRuleError
from cms.core.models import AuditEntry
from cms.imports import confirmation
from cms.imports.confirmation import StaleRowsError, confirm
from cms.imports.models import ImportEffect
from tests.cms.imports.helpers import count_states, upload
from tests.concurrency import run_concurrently
from tests.factories import UserFactory

pytestmark = pytest.mark.usefixtures("unbounded_reader")

HEADINGS = ["N° FINESS", "Raison sociale", "Nature", "Téléphone"]


def rows(*names):
    numbers = ["310781406", "310000484", "340000199", "300782117"]
    return [
        HEADINGS,
        *([n, name, "Site géographique", "0561000000"] for n, name in zip(numbers, names, strict=False)),
    ]


@pytest.mark.django_db
def test_each_record_and_the_import_itself_are_logged(user):
    Organisation.objects.create(name="A", finess="310781406", phone="05 62 00 00 00")
    batch = upload("organisations", rows("A", "B"))
    confirm(batch=batch, user=user)
    entries = AuditEntry.objects.filter(action__startswith="backoffice.import")
    assert sorted(entries.values_list("action", flat=True)) == [
        "backoffice.import",
        "backoffice.import_change",
        "backoffice.import_create",
    ]
    assert set(entries.values_list("user", flat=True)) == {user.pk}
    assert len(set(entries.values_list("uuid", flat=True))) == 1
    summary = entries.get(action="backoffice.import")
    assert (summary.data["created"], summary.data["changed"]) == (1, 1)
    assert "05 62" not in str([entry.data for entry in entries]), "values stay in the erasable column"
    assert [e.message for e in AuditEntry.objects.for_instance(Organisation.objects.get(name="B"))] == [
        "Création par import"
    ]


@pytest.mark.django_db
def test_record_changed_since_preview_aborts_and_reanalyses(user):
    site = Organisation.objects.create(name="A", finess="310781406", phone="05 62 00 00 00")
    batch = upload("organisations", rows("A", "B"))
    Organisation.objects.filter(pk=site.pk).update(phone="05 63 00 00 00")
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=user)
    assert Organisation.objects.count() == 1
    assert batch.rows.get(line=2).changes["phone"] == ["05 63 00 00 00", "05 61 00 00 00"]
    confirm(batch=batch, user=user)
    assert Organisation.objects.count() == 2


@pytest.mark.django_db
def test_record_created_since_preview_is_not_duplicated(user):
    batch = upload("organisations", rows("A", "B"))
    Organisation.objects.create(name="A", finess="310781406", kind="site", phone="05 61 00 00 00")
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=user)
    assert count_states(batch) == {"unchanged": 1, "new": 1}


@pytest.mark.django_db
def test_record_deleted_since_preview_triggers_reanalysis(user):
    site = Organisation.objects.create(name="A", finess="310781406")
    batch = upload("organisations", rows("A"))
    site.delete()
    with pytest.raises(StaleRowsError, match="la ligne 2 a été actualisée"):
        confirm(batch=batch, user=user)
    assert count_states(batch) == {"new": 1}


@pytest.mark.django_db
def test_failure_rolls_back_whole_import(user, monkeypatch):
    monkeypatch.setattr(confirmation, "CHUNK_SIZE", 1)
    calls = []

    def failing(self, effects, *args, **kwargs):
        calls.append(effects)
        if len(calls) == 2:
            raise RuntimeError("the machine stumbles")

    batch = upload("organisations", rows("A", "B", "C"))
    monkeypatch.setattr(type(ImportEffect.objects), "bulk_create", failing)
    with pytest.raises(RuntimeError):
        confirm(batch=batch, user=user)
    batch.refresh_from_db()
    assert (batch.status, Organisation.objects.count()) == ("ready", 0)


@pytest.mark.django_db
def test_similar_names_get_distinct_slugs(user):
    batch = upload(
        "organisations",
        [
            ["Raison sociale", "Nature", "Commune"],
            *(["LIGUE", "Sans personnalité morale", town] for town in ("Albi", "Auch", "Foix")),
        ],
    )
    confirm(batch=batch, user=user)
    assert sorted(Organisation.objects.values_list("slug", flat=True)) == ["ligue", "ligue-2", "ligue-3"]


@pytest.mark.django_db
def test_confirmation_runs_no_query_per_row(user, django_assert_max_num_queries):
    query_counts = []
    for row_count in (20, 200):
        lines = [
            ["Raison sociale", "Nature"],
            *([f"LIGUE {row_count} {i}", "Sans personnalité morale"] for i in range(row_count)),
        ]
        batch = upload("organisations", lines)
        with django_assert_max_num_queries(60) as queries:
            confirm(batch=batch, user=user)
        query_counts.append(len(queries))
    # SQLite accepts 999 parameters per statement, so a bulk insert is split, but there is no query per row.
    assert query_counts[1] - query_counts[0] < 30


@pytest.mark.django_db(transaction=True)
def test_two_people_confirming_at_once_import_once():
    batch = upload("organisations", rows("A", "B"))
    users = [UserFactory(), UserFactory()]
    assert run_concurrently(*(partial(confirm, batch=batch, user=user) for user in users)) == [
        "done",
        "refused",
    ]
    assert Organisation.objects.count() == 2
    assert AuditEntry.objects.filter(action="backoffice.import").count() == 1
    with pytest.raises(BusinessRuleError, match="déjà été confirmé"):
        confirm(batch=batch, user=None)


@pytest.mark.django_db(transaction=True)
def test_concurrent_imports_create_record_once():
    batches = [upload("organisations", rows("A")), upload("organisations", rows("A"))]
    assert run_concurrently(*(partial(confirm, batch=batch, user=None) for batch in batches)) == [
        "done",
        "refused",
    ]
    assert Organisation.objects.count() == 1
