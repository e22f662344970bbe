"""What the audit log, the imports and the results of tasks hold about a person, and when it expires."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.contenttypes.models import ContentType
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.backoffice import personal_data
from cms.core import merged_records
from cms.core.models import AuditEntry
from cms.imports.formats import all_formats
from cms.imports.models import ImportBatch, ImportEffect, ImportRow
from cms.privacy import table_policies
from cms.privacy.retention import get_retention_rules
from cms.privacy.subjects import Subject
from cms.privacy.table_policies import Erasure, TablePolicy
from tests.factories import PersonFactory, create_affiliation
from tests.shared_fixtures import shared_fixture

pytestmark = pytest.mark.django_db

Status = ImportBatch.Status
NAME = "Hélène Lefèvre"
MERGED_PK = 900_000
DAY = timedelta(days=1)


@shared_fixture
def affiliation():
    return create_affiliation(PersonFactory(first_name="Hélène", last_name="Lefèvre"))


@pytest.fixture
def subject(affiliation, monkeypatch):
    """Hélène Lefèvre, into whose record the one numbered MERGED_PK was merged."""
    monkeypatch.setattr(merged_records, "get_merged_pks", lambda record: [MERGED_PK])
    return Subject(person_id=affiliation.person_id, names=(("Hélène", "Lefèvre"),))


def create_entry(record, pk=None, **fields):
    defaults = {"action": "wagtail.edit", "label": "Une fiche", "timestamp": timezone.now()}
    content_type = ContentType.objects.get_for_model(record)
    return AuditEntry.objects.create(
        content_type=content_type, object_id=pk or record.pk, **defaults | fields
    )


def create_batch(content=b"", **fields):
    defaults = {"format": "people", "file_name": "liste.csv", "status": Status.CONFIRMED}
    file = ContentFile(content, "liste.csv") if content else ""
    return ImportBatch.objects.create(file=file, **defaults | fields)


def create_row(batch, **fields):
    return ImportRow.objects.create(batch=batch, line=batch.rows.count(), **{"raw": {"Nom": "X"}} | fields)


def create_effect(row, object_id):
    return ImportEffect.objects.create(row=row, object_id=object_id, written_at=timezone.now())


def get_policy(label):
    return next(policy for policy in table_policies.get_table_policies() if policy.model == label)


def find_entries(subject, **changes):
    return set(personal_data.find_audit_entries(replace(subject, **changes)))


def test_history_of_a_person_is_that_of_their_rows_their_offices_and_their_mentions(subject, affiliation):
    person, organisation = affiliation.person, affiliation.organisation
    own = {
        create_entry(person),
        create_entry(affiliation),
        create_entry(person, label=f"n° {person.pk}", values={}),
    }
    mentions = {
        create_entry(organisation, label=NAME),
        create_entry(organisation, values={"notes": ["", NAME]}),
    }
    for_staff = {create_entry(person, MERGED_PK), create_entry(organisation, data={"person": person.pk})}
    create_entry(person, label=f"n° {person.pk}")
    create_entry(person, person.pk + 1)
    create_entry(affiliation, MERGED_PK)
    create_entry(organisation, person.pk, data={"person": person.pk + 1})

    assert find_entries(subject) == own | mentions | for_staff
    assert find_entries(subject, is_self_service=True) == own | mentions
    assert find_entries(subject, person_id=None) == mentions


def test_history_without_mentions_leaves_out_the_offices_of_a_person(subject, affiliation):
    own = create_entry(affiliation.person)
    create_entry(affiliation.organisation, label=NAME, data={"person": subject.person_id})
    assert find_entries(subject, include_mentions=False) == {own}


@pytest.mark.parametrize(
    ("options", "with_mentions", "without_mentions"),
    [
        ({}, True, True),
        ({"erasure": Erasure.KEEP}, False, False),
        ({"export_columns": {"Début": "start_on"}}, True, False),
        ({"export_columns": {"Début": "start_on"}, "person": ("person", "pk")}, True, True),
        ({"person": (), "address": ("organisation__email",)}, True, False),
    ],
    ids=["whole row", "kept row", "some columns", "own record", "address only"],
)
def test_history_of_a_row_follows_the_policy_of_its_table(
    subject, affiliation, monkeypatch, options, with_mentions, without_mentions
):
    defaults = {"erasure": Erasure.DELETE, "person": ("person",)}
    policy = TablePolicy("people.Affiliation", "", "", "", **defaults | options)
    monkeypatch.setattr(personal_data, "get_table_policies", lambda: [policy])
    affiliation.organisation.email = "helene@chu.invalid"
    affiliation.organisation.save()
    create_entry(affiliation)
    subject = replace(subject, emails=("helene@chu.invalid",))
    assert bool(find_entries(subject)) == with_mentions
    assert bool(find_entries(subject, include_mentions=False)) == without_mentions


def test_person_is_not_shown_what_an_undone_import_wrote(subject, affiliation):
    confirmed, undone = (
        create_entry(affiliation.person, data={"import": create_batch(status=status).pk})
        for status in (Status.CONFIRMED, Status.UNDONE)
    )
    typed = create_entry(affiliation.person)
    assert find_entries(subject, is_self_service=True) == {confirmed, typed}
    assert find_entries(subject) == {confirmed, typed, undone}


def test_old_entry_expires_while_it_holds_values_or_the_label_of_a_personal_record(affiliation):
    person, impersonal = affiliation.person, ContentType.objects.first()
    now = timezone.now()
    expired = {
        create_entry(person, timestamp=now - DAY),
        create_entry(impersonal, timestamp=now - DAY, values={"name": ["a", "b"]}),
    }
    create_entry(person, timestamp=now - DAY, label=f"n° {person.pk}")
    create_entry(impersonal, timestamp=now - DAY)
    create_entry(person, timestamp=now, values={"name": ["a", "b"]})
    assert set(personal_data.find_expired_audit_entries(now)) == expired


def test_import_rows_of_a_person_target_created_or_name_their_record(subject):
    pk = subject.person_id
    people, organisations = create_batch(), create_batch(format="organisations")
    creating = create_row(people)
    effect = create_effect(creating, pk)
    own = {
        creating,
        create_row(people, object_id=pk),
        create_row(organisations, raw={"a": "Lefèvre", "b": "x", "c": "Hélène"}),
    }
    merged = create_row(people, object_id=MERGED_PK)
    create_effect(create_row(people, object_id=PersonFactory().pk), pk + 1)
    create_row(people, object_id=pk, raw={})
    create_row(create_batch(format="retiré"), object_id=pk)

    assert set(personal_data.find_import_rows(subject)) == own | {merged}
    assert set(personal_data.find_import_rows(replace(subject, is_self_service=True))) == own
    assert list(get_policy("imports.ImportEffect").get_rows(subject)) == [effect]


def test_erased_import_row_keeps_only_its_outcome(subject):
    batch = create_batch()
    content = {"values": {"a": 1}, "changes": {"a": 1}, "messages": ["a"], "title": NAME, "keys": ["a"]}
    erased, other = (create_row(batch, state="new", **content) for _ in range(2))
    personal_data.erase_import_rows(batch.rows.filter(pk=erased.pk), subject)
    assert list(batch.rows.values_list("state", "raw", *content)) == [
        ("new", {}, {}, {}, [], "", []),
        ("new", other.raw, *content.values()),
    ]


def test_import_concerns_a_person_named_in_its_rows_its_notes_or_its_file(subject, monkeypatch):
    monkeypatch.setattr(
        personal_data, "has_row", lambda content, matches: matches(content.decode().split(";"))
    )
    by_row = create_batch()
    create_row(by_row, title=NAME)
    by_note = create_batch(notes=[NAME])
    by_file = create_batch("Lefèvre;Albi;Hélène".encode())
    unreadable = create_batch(b"Roux;Paul")
    storages["private"].delete(unreadable.file.name)
    create_batch(b"Roux;Paul")
    create_batch(b"Roux;Paul", format="retiré")
    create_row(create_batch(NAME.encode(), status=Status.ANALYSING, notes=[NAME]), title=NAME)
    register = next(import_format for import_format in all_formats() if import_format.is_streamed)
    create_batch(NAME.encode(), format=register.name)
    create_batch()

    assert set(personal_data.find_import_batches(subject)) == {by_row, by_note, by_file, unreadable}
    assert set(personal_data.find_import_batches(replace(subject, is_self_service=True))) == {by_row, by_note}


@pytest.mark.parametrize(
    ("status", "new_status"),
    [
        (Status.CONFIRMED, Status.CONFIRMED),
        (Status.MAPPING, Status.ABANDONED),
        (Status.READY, Status.ABANDONED),
    ],
)
def test_erased_import_loses_its_file_and_is_abandoned_if_it_was_waiting(status, new_status):
    batch = create_batch(b"a", status=status, notes=[NAME], headings=[NAME], options={"a": NAME}, error=NAME)
    name = batch.file.name
    assert personal_data.erase_import_files([batch]) == 1
    batch.refresh_from_db()
    assert (batch.status, batch.notes, batch.headings, batch.options) == (new_status, [], [], {})
    assert batch.error == (personal_data.ERASED_BEFORE_IMPORT_MESSAGE if status != new_status else "")
    assert batch.file_name.startswith(personal_data.ERASED_FILE_LABEL)
    assert not batch.file
    assert not storages["private"].exists(name)


def test_idle_import_expires_when_old_or_of_a_removed_format_until_nothing_is_left():
    erased_name = personal_data.ERASED_FILE_LABEL
    with_rows = create_batch(file_name=erased_name)
    create_row(with_rows)
    expired = {with_rows, create_batch(), create_batch(b"a", file_name=erased_name)}
    create_batch(status=Status.UNDOING)
    create_batch(file_name=erased_name)
    ImportBatch.objects.update(created_at=timezone.now() - 2 * DAY)
    expired.add(create_batch(format="retiré"))
    recent_row = create_row(create_batch())
    cutoff = timezone.now() - DAY

    assert set(personal_data.find_expired_batches(cutoff)) == expired
    assert personal_data.purge_batches(personal_data.find_expired_batches(cutoff)) == 4
    assert not personal_data.find_expired_batches(cutoff).exists()
    assert list(ImportRow.objects.all()) == [recent_row]


def test_only_finished_tasks_are_erased_or_expire(subject):
    now = timezone.now()

    def create_task(status, argument, finished_at):
        arguments = {"args": [argument], "kwargs": {}}
        return DBTaskResult.objects.create(status=status, args_kwargs=arguments, finished_at=finished_at)

    naming = create_task("FAILED", NAME, now)
    old = create_task("SUCCESSFUL", "Paul Roux", now - DAY)
    create_task("RUNNING", NAME, now - DAY)
    [rule] = [rule for rule in get_retention_rules() if rule.code == "jobs.task_results"]
    assert list(personal_data.find_task_results(subject)) == [naming]
    assert list(rule.find_expired(now)) == [old]


def test_exported_entry_gives_its_fields_and_values_even_once_erased():
    columns = get_policy("core.AuditEntry").export_columns
    whole = AuditEntry(data={"fields": ["notes"]}, values={"notes": ["a", "b"]})
    erased = AuditEntry(data=None, values=None)
    assert [columns["Champs"](entry) for entry in (whole, erased)] == [["notes"], []]
    assert [columns["Valeurs"](entry) for entry in (whole, erased)] == [whole.values, {}]
