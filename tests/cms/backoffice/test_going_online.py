"""The « Mettre le site en ligne » page, which lists the remaining deployment steps."""

import re
from datetime import timedelta

import pytest
import time_machine
from django.utils import timezone

from cms.backoffice import first_steps
from cms.backoffice.launch_checklist import get_requirements
from cms.backoffice.roles import Role
from cms.ops.jobs import heartbeat
from cms.ops.jobs.models import Operation, Worker
from cms.ops.jobs.results import record_result
from tests.cms.backoffice.helpers import get_html

pytestmark = pytest.mark.django_db

OPERATIONS = (Operation.MAIL, Operation.BACKUP, Operation.OFFSITE_COPY)


def get_ticked_operations():
    ticked = {requirement.title for requirement in get_requirements() if requirement.is_met}
    return [operation for operation in OPERATIONS if operation.label in ticked]


def test_tick_needs_a_success_that_is_the_last_result_and_recent(settings):
    settings.SITE_URL = "https://reseau.example"
    settings.OUTBOX_TRANSPORT = "smtp"
    settings.BACKUP_DIR = "/srv/backups"
    settings.BACKUP_OFFSITE_URL = "sftp://host/folder"
    assert get_ticked_operations() == []
    assert (first_steps.is_site_online(), first_steps.has_daily_backup()) == (False, False)
    for operation in OPERATIONS:
        record_result(operation)
    assert get_ticked_operations() == list(OPERATIONS)
    assert (first_steps.is_site_online(), first_steps.has_daily_backup()) == (True, True)
    record_result(Operation.OFFSITE_COPY, "Permission denied")
    assert get_ticked_operations() == [Operation.MAIL, Operation.BACKUP]
    with time_machine.travel(timezone.now() + timedelta(days=3)):
        assert get_ticked_operations() == [Operation.MAIL]


def test_page_names_no_setting_and_is_complete_only_with_an_offsite_copy(staff_client, settings, monkeypatch):
    monkeypatch.setattr("cms.ops.jobs.health.check_disk", lambda: {"ok": True})
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)
    record_result(Operation.OFFSITE_COPY, "Renseignez BACKUP_PUBLIC_KEY.")
    page = get_html(administrator.get("/admin/mise-en-ligne/"))
    assert "transférer les données déjà saisies" in page
    assert not re.search(r"\b(SITE|EMAIL|BACKUP|DEFAULT)_[A-Z]+|worker", page)
    settings.SITE_URL = "https://reseau.example"
    heartbeat.register_worker(Worker.Kind.WORKER)
    record_result(Operation.MAIL)
    record_result(Operation.BACKUP)
    assert "tout fonctionne" not in get_html(administrator.get("/admin/mise-en-ligne/"))
    record_result(Operation.OFFSITE_COPY)
    assert "tout fonctionne" in get_html(administrator.get("/admin/mise-en-ligne/"))
