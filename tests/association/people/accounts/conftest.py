import pytest
from django.core.cache import cache
from requests.adapters import HTTPAdapter

from cms.backoffice.roles import Role
from cms.settings.identity import get_psc_providers
from tests.association.people.accounts.fake_psc import CLIENT_ID, CLIENT_SECRET, FakePscProvider
from tests.association.people.accounts.helpers import reauthenticate


@pytest.fixture(autouse=True)
def _no_attempt_counted_yet(request):
    """Reset the rate-limit counters before each test."""
    if "db" in request.fixturenames or "transactional_db" in request.fixturenames:
        cache.clear()


@pytest.fixture
def florence(site, create_staff_user):
    """The network administrator."""
    return create_staff_user(Role.NETWORK_ADMINISTRATOR, first_name="Florence", last_name="Delmas")


@pytest.fixture
def administrator_client(client, florence):
    """Return the administrator's client, signed in and just reauthenticated."""
    client.force_login(florence)
    reauthenticate(client)
    return client


@pytest.fixture
def require_second_factor(settings):
    """Require a second factor for the back office, as in production."""
    settings.SECOND_FACTOR_REQUIRED = True


@pytest.fixture
def psc_provider(site, settings, monkeypatch):
    """Run a fake Pro Santé Connect provider; a request to any other server fails the test."""
    fake = FakePscProvider()
    settings.SOCIALACCOUNT_PROVIDERS = get_psc_providers(
        client_id=CLIENT_ID, secret=CLIENT_SECRET, sandbox=False, discovery=fake.discovery
    )
    send = HTTPAdapter.send

    def here_only(adapter, request, **options):
        if not request.url.startswith(f"{fake.issuer}/"):
            pytest.fail(f"request to {request.url}")
        return send(adapter, request, **options)

    monkeypatch.setattr(HTTPAdapter, "send", here_only)
    yield fake
    fake.close()
