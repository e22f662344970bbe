"""Requesting, building and deleting full exports. test_full_export.py checks what an archive holds."""

import zipfile
from datetime import timedelta
from types import SimpleNamespace

import pytest
from django.core.files.base import ContentFile
from django.core.files.storage import storages
from django.utils import timezone
from django_tasks_db.models import DBTaskResult

from cms.core.errors import BusinessRuleError
from cms.ops.full_export import services
from cms.ops.full_export.models import FullExport
from tests.effects import record_effects
from tests.factories import UserFactory

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("empty_storages")]


@pytest.fixture(autouse=True)
def _small_archive(monkeypatch):
    def write(archive, *, user, progress):
        archive.writestr("Sommaire.html", user.email)
        progress(1, 2)

    monkeypatch.setattr(services, "write_export_archive", write)


def create_export(*, is_allowed=True, **fields):
    return FullExport.objects.create(requested_by=UserFactory(is_superuser=is_allowed), **fields)


def list_exports(*columns):
    return list(FullExport.objects.order_by("pk").values_list(*columns))


def test_request_queues_one_export_at_a_time_and_replaces_a_finished_one():
    user = UserFactory()
    with record_effects() as effects:
        first = services.request_export(user=user)
    assert DBTaskResult.objects.get().args_kwargs["args"] == [first.pk]
    assert effects.emails == []
    with pytest.raises(BusinessRuleError, match="déjà en préparation"):
        services.request_export(user=user)
    FullExport.objects.update(size=1)
    services.request_export(user=user)
    assert list_exports("requested_by", "size") == [(user.pk, None)]


def test_archive_replaces_what_a_killed_worker_left():
    create_export()
    export = create_export()
    storages["private"].save(export.file_name, ContentFile(b"PK"))
    services.build_archive(export.pk)
    with export.open() as file:
        assert zipfile.ZipFile(file).read("Sommaire.html").decode() == export.requested_by.email
        assert list_exports("size", "parts_done", "parts_total") == [(None, 0, 0), (file.size, 1, 2)]


@pytest.mark.parametrize("outcome", [{"size": 1}, {"error": "Panne"}])
def test_finished_export_is_not_built_again(outcome):
    export = create_export(**outcome)
    services.build_archive(export.pk)
    assert not storages["private"].exists(export.file_name)


def test_export_fails_if_its_author_has_lost_the_permission():
    export = create_export(is_allowed=False)
    services.build_archive(export.pk)
    export.refresh_from_db()
    assert "ne permet plus" in export.error
    assert not storages["private"].exists(export.file_name)


def test_unexpected_error_fails_the_export(monkeypatch):
    monkeypatch.setattr(services, "write_export_archive", lambda *args, **kwargs: 1 / 0)
    with pytest.raises(ZeroDivisionError):
        services.make_export.call(create_export().pk)
    assert "erreur imprévue" in FullExport.objects.get().error


def test_export_that_is_ready_cannot_fail():
    services.mark_failed(create_export(size=1).pk, "Panne")
    assert list_exports("error") == [("",)]


def test_lost_task_fails_its_export_unless_it_is_resumed():
    resumed, lost = create_export(), create_export()
    for export in (resumed, lost):
        services.handle_export_recovery(
            SimpleNamespace(resumed=export == resumed, message="Panne"), export.pk
        )
    assert list_exports("error") == [("",), ("Panne",)]


def test_export_and_its_archive_are_deleted_after_a_day():
    services.delete_expired_exports()  # The folder does not exist yet.
    recent, old = (create_export(requested_at=timezone.now() - timedelta(hours=age)) for age in (23, 25))
    for export in (recent, old):
        storages["private"].save(export.file_name, ContentFile(b"PK"))
    services.delete_expired_exports()
    assert list(FullExport.objects.all()) == [recent]
    assert storages["private"].listdir("exports")[1] == [f"{recent.pk}.zip"]
