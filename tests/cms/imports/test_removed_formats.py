"""Imports made by an earlier version, in a format that no longer exists."""

import pytest
from django.urls import reverse
from django.utils import timezone

from association.privacy.services.erasure import erase_person
from association.privacy.services.purge import purge
from cms.backoffice.roles import Role
from cms.core.errors import BusinessRuleError
from cms.imports import tasks
from cms.imports.confirmation import confirm
from cms.imports.formats import REMOVED_FORMAT_MESSAGE, all_formats
from cms.imports.models import ImportBatch
from cms.imports.undo import undo
from tests import factories
from tests.cms.imports.helpers import stage_rows

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("unbounded_reader")]

Status = ImportBatch.Status


def make_batch(status, **fields):
    batch = stage_rows("people", {"Nom": "Durand", "Prénom": "Éva"})
    ImportBatch.objects.filter(pk=batch.pk).update(format="removed", status=status, **fields)
    return ImportBatch.objects.get(pk=batch.pk)


def test_members_come_first_and_web_traffic_after_the_usual_formats():
    names = [import_format.name for import_format in all_formats()]
    assert names[0] == "memberships"
    assert names.index("traffic") > names.index("facilities")


def test_history_lists_it_for_its_author_and_its_pages_explain(client, create_staff_user):
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    client.force_login(user)
    batch = make_batch(Status.CONFIRMED, created_by=user, counts={"created": 3}, confirmed_at=timezone.now())
    make_batch(Status.READY, file_name="collegue.csv")
    history = client.get(reverse("imports:index")).text
    assert "Ce type d’import n’existe plus" in history
    assert "fiches créées" in history
    assert "collegue.csv" not in history
    for request, name in ((client.get, "batch"), (client.post, "undo"), (client.post, "confirm")):
        response = request(reverse(f"imports:{name}", args=[batch.pk]), follow=True)
        assert [str(message) for message in response.context["messages"] if "repris" in str(message)]
    assert client.get(reverse("imports:upload", args=["removed"])).status_code == 404


def test_it_is_neither_confirmed_nor_undone():
    with pytest.raises(BusinessRuleError, match="n’existe plus"):
        confirm(batch=make_batch(Status.READY), user=None)
    with pytest.raises(BusinessRuleError, match="n’existe plus"):
        undo(batch=make_batch(Status.CONFIRMED), user=None)


@pytest.mark.parametrize(
    ("task", "before", "after"),
    [
        (tasks.analyse_import, Status.UPLOADED, Status.FAILED),
        (tasks.undo_import, Status.UNDOING, Status.CONFIRMED),
    ],
)
def test_worker_gives_up_and_says_why(task, before, after):
    batch = make_batch(before)
    task.call(batch.pk)
    batch.refresh_from_db()
    assert (batch.status, batch.error) == (after, REMOVED_FORMAT_MESSAGE)


def test_erasure_reaches_its_rows_and_scans_its_file():
    naming = make_batch(Status.CONFIRMED)
    other = make_batch(Status.READY)
    other.rows.all().delete()
    erase_person(person=factories.create_person(first_name="Éva", last_name="Durand"))
    assert naming.rows.get().raw == {}
    assert not ImportBatch.objects.exclude(file="").exists()


def test_next_purge_deletes_its_rows_and_its_file():
    confirmed = make_batch(Status.CONFIRMED)
    pending = make_batch(Status.READY)
    current = stage_rows("people", {"Nom": "Petit", "Prénom": "Hugo"})
    purge()
    assert list(ImportBatch.objects.exclude(file="")) == [current]
    assert not confirmed.rows.exists()
    assert ImportBatch.objects.get(pk=pending.pk).status == Status.ABANDONED
