"""The page « État du site » and its summaries, none of which is green while a line is not."""

import re
from datetime import timedelta

import pytest
from django.core.management import call_command

from cms.backoffice import first_steps
from cms.backoffice.hosting_panels import daily_backup_panel
from cms.backoffice.roles import Role
from cms.ops.backup import verification
from cms.ops.jobs.health import run_health_checks
from cms.ops.jobs.models import LastResult, Operation
from cms.ops.jobs.results import record_result
from cms.ops.monitoring import certificate
from cms.ops.monitoring.site_state import get_backup_lines, get_recovery_summary
from tests.clock import advance_clock
from tests.cms.backoffice.helpers import get_html
from tests.cms.ops.monitoring.helpers import put_site_in_order
from tests.factories import UserFactory

pytestmark = pytest.mark.django_db


@pytest.fixture
def in_order(settings, monkeypatch, tmp_path):
    put_site_in_order(settings, monkeypatch, tmp_path)
    monkeypatch.setattr(certificate, "fetch_certificate", lambda: None)


def get_exit_code(*arguments):
    try:
        call_command("health", *arguments)
    except SystemExit as stop:
        return stop.code
    return 0


def test_every_summary_is_green_when_every_line_is(in_order, capsys):
    assert (get_exit_code(), first_steps.is_site_online(), daily_backup_panel(None)) == (0, True, None)
    assert capsys.readouterr().out.endswith("Tout est en ordre.\n")
    assert get_recovery_summary().is_ok
    assert re.fullmatch(r"Restauration vérifiée le [^.]+", get_recovery_summary().status)


@pytest.mark.parametrize(
    ("name", "value", "title"),
    [
        ("BACKUP_OFFSITE_URL", "", "Copie hors site"),
        ("BACKUP_OFFSITE_URL", "sftp://elsewhere/folder", "Restauration"),
        ("BACKUP_PUBLIC_KEY", "age1nobodys", "Clés de restauration"),
        ("SECRET_KEY", "another", "Clés de restauration"),
    ],
)
def test_thing_to_do_spoils_every_summary_but_wakes_no_monitor(
    in_order, settings, capsys, name, value, title
):
    setattr(settings, name, value)
    assert (get_exit_code(), first_steps.is_site_online(), get_recovery_summary().is_ok) == (2, False, False)
    assert re.search(rf"À FAIRE +{title}", capsys.readouterr().out)
    assert not daily_backup_panel(None).is_urgent
    assert run_health_checks()["ok"]


@pytest.mark.parametrize("operation", [Operation.BACKUP, Operation.OFFSITE_COPY, Operation.RESTORE])
def test_failure_spoils_every_summary_and_the_health_check(in_order, capsys, operation):
    record_result(operation, "Permission denied")
    assert (get_exit_code(), first_steps.is_site_online(), get_recovery_summary().is_ok) == (1, False, False)
    assert "Permission denied" in capsys.readouterr().out
    assert daily_backup_panel(None).is_urgent
    assert not run_health_checks()["ok"]


def test_postponed_verification_is_a_thing_to_do(in_order):
    record_result(Operation.RESTORE, f"{verification.POSTPONED_PREFIX}il faut une base vide.")
    assert (get_exit_code(), run_health_checks()["ok"]) == (2, True)


def test_findings_of_the_server_script_count_in_the_summary(in_order, capsys):
    assert get_exit_code("--to-do", "Effacez ce fichier.") == 2
    assert get_exit_code("--to-do", "Effacez ce fichier.", "--failure", "nginx est arrêté.") == 1
    assert "Tout est en ordre" not in capsys.readouterr().out


@pytest.mark.parametrize(("days", "count"), [(1, 4), (3, 2), (34, 2), (36, 1), (364, 1), (366, 0)])
def test_success_counts_for_a_limited_time(in_order, days, count):
    advance_clock(timedelta(days=days))
    assert sum(line.is_ok for line in get_backup_lines()) == count


def test_hosting_alone_keeps_the_first_steps_open_only_until_the_site_is_public(settings, monkeypatch):
    hosting = [step for step in first_steps._steps if step.is_done is first_steps.is_site_online]
    monkeypatch.setattr(first_steps, "_steps", hosting)
    user = UserFactory(is_superuser=True)
    assert [status.is_done for status in first_steps.get_steps(user)] == [False]
    settings.SITE_URL = "https://reseau.example"
    assert first_steps.get_steps(user) == []


def test_page_names_no_setting_and_is_renamed_once_public(staff_client, settings, monkeypatch, tmp_path):
    administrator = staff_client(Role.NETWORK_ADMINISTRATOR)
    record_result(Operation.OFFSITE_COPY, "Renseignez BACKUP_PUBLIC_KEY.")
    response = administrator.get("/admin/mise-en-ligne/")
    assert response.context["page_title"] == "Mettre le site en ligne"
    assert "transférer les données déjà saisies" in get_html(response)
    assert not re.search(r"\b(SITE|EMAIL|BACKUP|DEFAULT)_[A-Z]+|worker", get_html(response))
    put_site_in_order(settings, monkeypatch, tmp_path)
    response = administrator.get("/admin/mise-en-ligne/")
    assert response.context["page_title"] == "État du site"
    assert "tout fonctionne" in get_html(response)
    LastResult.objects.filter(operation=Operation.KEYS).delete()
    assert "1 point à traiter" in get_html(administrator.get("/admin/mise-en-ligne/"))
