"""The output of `manage.py prepare`."""

import pytest
from django.core.management import call_command

from cms.ops.installation.progress import remove_steps
from cms.ops.installation.progress_page import render_progress_page


@pytest.mark.django_db
def test_setup_prints_each_step_and_its_duration(capsys, settings):
    settings.DEMO = False
    call_command("prepare")
    output = capsys.readouterr().err
    for step in ("Tables de la base", "Rôles du personnel", "Listes de valeurs", "Prêt en"):
        assert step in output
    assert output.count(",") >= 4  # Each duration has a decimal comma, as in "0,3 s".
    assert "Listes de valeurs…" in render_progress_page(output)
    assert remove_steps(f"{output}WARNING Disk full\n") == "WARNING Disk full\n"
