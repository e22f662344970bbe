"""Resource limits and restart of the typesetter process."""

import pytest
from django.contrib.auth.models import AnonymousUser
from django.http import HttpResponse

from cms.documents import pdf, typesetter
from cms.security.middleware import BusyServerMiddleware


@pytest.fixture
def make(tmp_path):
    def made(source):
        (tmp_path / "essai.typ").write_text(f'#set text(font: "none", fallback: true)\n{source}')
        return pdf.compile_source(tmp_path / "essai.typ")

    return made


@pytest.mark.parametrize(
    ("bound", "limit", "source"),
    [
        ("MAX_MEMORY_BYTES", 200_000_000, '#("a" * 400000000).len()'),
        ("MAX_SECONDS", 1, "#for a in range(99999) { for b in range(99999) { } }"),
    ],
)
@pytest.mark.slow
def test_memory_and_time_limits_stop_typesetter(make, monkeypatch, bound, limit, source):
    with monkeypatch.context() as patched, pytest.raises(typesetter.TypesettingLimitError):
        patched.setattr(typesetter, bound, limit)
        make(source)
    assert make("Bonjour").startswith(b"%PDF-")


def test_typesetter_process_is_reused_until_it_dies(make):
    make("Un")
    first_process = pdf.TYPESETTER.process
    with pytest.raises(typesetter.TypesettingError, match="unknown variable"):
        make("#inconnu")
    assert pdf.TYPESETTER.process is first_process
    first_process.kill()
    first_process.wait()
    assert make("Deux").startswith(b"%PDF-")


def test_typesetter_exits_when_its_stdin_is_closed(make):
    make("Un")
    pdf.TYPESETTER.process.stdin.close()
    assert pdf.TYPESETTER.process.wait(timeout=10) == 0


def test_wait_for_busy_typesetter_times_out(make, monkeypatch, rf, site):
    monkeypatch.setattr(typesetter, "LOCK_TIMEOUT_SECONDS", 0.01)
    with pdf.TYPESETTER.lock, pytest.raises(typesetter.TypesettingLimitError) as refused:
        make("Un")
    request = rf.get("/")
    request.user = AnonymousUser()
    response = BusyServerMiddleware(HttpResponse).process_exception(request, refused.value)
    assert "Réessayez dans une minute" in response.text
