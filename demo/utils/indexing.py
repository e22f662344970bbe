"""Deferred updates of Wagtail's search index and reference index.

Each save normally updates both indexes, and a demo page is saved several times. Here each record is indexed
once, after loading.
"""

from collections import defaultdict
from contextlib import contextmanager

from django.apps import apps
from django_tasks import DEFAULT_TASK_BACKEND_ALIAS, task_backends
from django_tasks.backends.immediate import ImmediateBackend
from modelcluster.fields import ParentalKey
from modelsearch.index import get_indexed_instance
from modelsearch.tasks import insert_or_update_object_task
from wagtail.models import ReferenceIndex
from wagtail.search.backends import get_search_backend
from wagtail.tasks import update_reference_index_task


@contextmanager
def defer_indexing():
    """Collect this thread's indexing tasks, and index each record once on exit."""
    usual = task_backends[DEFAULT_TASK_BACKEND_ALIAS]
    backend = task_backends[DEFAULT_TASK_BACKEND_ALIAS] = _DeferringBackend(DEFAULT_TASK_BACKEND_ALIAS, {})
    try:
        yield
    finally:
        task_backends[DEFAULT_TASK_BACKEND_ALIAS] = usual
    for row in {_get_root(row) for row in _iter_rows(backend.referring)}:
        if ReferenceIndex.is_indexed(type(row)):
            ReferenceIndex.create_or_update_for_object(row)
    rows_by_model = defaultdict(set)
    for row in _iter_rows(backend.searched):
        if indexed := get_indexed_instance(row):
            rows_by_model[type(indexed)].add(indexed)
    for model, rows in rows_by_model.items():
        get_search_backend().add_bulk(model, rows)


class _DeferringBackend(ImmediateBackend):
    """A task backend that records the arguments of indexing tasks and runs the others immediately."""

    def __init__(self, alias, params):
        super().__init__(alias, params)
        self.referring = set()
        self.searched = set()

    def enqueue(self, task, args, kwargs):
        noted = {update_reference_index_task: self.referring, insert_or_update_object_task: self.searched}
        if task in noted:
            return noted[task].add(args)
        return super().enqueue(task, args, kwargs)


def _iter_rows(records):
    """Yield the rows that still exist for a set of (app, model, primary key)."""
    keys = defaultdict(list)
    for app, model, key in sorted(records):
        keys[apps.get_model(app, model)].append(key)
    for model, primary_keys in keys.items():
        yield from model.objects.filter(pk__in=primary_keys)


def _get_root(row):
    """Follow ParentalKeys up to the root object, under which a child's references are indexed."""
    for field in row._meta.get_fields():
        if isinstance(field, ParentalKey):
            return _get_root(getattr(row, field.name))
    return row
