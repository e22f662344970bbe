"""The row locks of services."""

import pytest
from django.contrib.auth.models import Group
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils.functional import SimpleLazyObject

from cms.core.errors import BusinessRuleError
from cms.core.locks import lock_creation, lock_record, lock_record_or_none

pytestmark = pytest.mark.django_db


def test_record_is_read_again_from_an_instance_a_lazy_object_or_a_key():
    group = Group.objects.create(name="Avant")
    Group.objects.filter(pk=group.pk).update(name="Après")
    assert lock_record(group).name == "Après"
    assert lock_record(SimpleLazyObject(lambda: group)).name == "Après"
    assert lock_record(group.pk, Group.objects).name == "Après"


def test_missing_record_is_an_error_a_refusal_or_none():
    group = Group.objects.create(name="Supprimé")
    Group.objects.filter(pk=group.pk).delete()
    with pytest.raises(Group.DoesNotExist):
        lock_record(group)
    with pytest.raises(BusinessRuleError, match="Disparu"):
        lock_record(group, if_missing="Disparu.")
    assert lock_record_or_none(group) is None


@pytest.mark.postgresql
def test_only_a_full_lock_holds_back_rows_that_refer_to_the_record():
    group = Group.objects.create(name="Verrouillé")
    with CaptureQueriesContext(connection) as queries:
        lock_record(group)
        lock_record(group, full=True)
        lock_creation(Group)
    assert "FOR NO KEY UPDATE" in queries[0]["sql"]
    assert "FOR UPDATE" in queries[1]["sql"]
    assert "FOR NO KEY UPDATE" in queries[-1]["sql"]
