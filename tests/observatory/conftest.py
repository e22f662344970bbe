import pytest
import time_machine

from association.people.services.staff import grant_role
from cms.backoffice.roles import Role
from observatory.indicators.services import install_default_indicators
from observatory.models import Indicator
from observatory.reports.services.editions import freeze_edition, set_published
from tests.care.factories import local_datetime
from tests.care.helpers import freeze_on_first_of_march
from tests.factories import UserFactory
from tests.observatory import factories as observatory_factories
from tests.public_site import make_site, make_territory
from tests.shared_fixtures import shared_fixture


@pytest.fixture
def clock():
    """Freeze time on Monday 1 March 2027 at 9:00: the fortnight NOW is final, the next two are not."""
    with time_machine.travel(local_datetime(2027, 3, 1, 9).timestamp(), tick=False) as traveller:
        yield traveller


@pytest.fixture
def site(observatory_site, clock):
    return observatory_site


@shared_fixture
def observatory_site():
    new_site = make_site()
    make_territory()
    observatory_factories.create_page(new_site.home)
    return new_site


@shared_fixture
def indicators():
    """The default indicators, by code."""
    install_default_indicators()
    return Indicator.objects.in_bulk(field_name="code")


@shared_fixture
def manager():
    """The observatory manager, rachid@reseau.invalid."""
    user = UserFactory(email="rachid@reseau.invalid")
    grant_role(user=user, role=Role.OBSERVATORY_MANAGER, by=None)
    return user


@pytest.fixture
def manager_client(site, client, manager):
    client.force_login(manager)
    return client


@shared_fixture
def small_report(observatory_site):
    """The complete report of 2026, on a site that has only a few indicators."""
    report = observatory_factories.create_report(2026)
    observatory_factories.keep_indicators(
        "pps.remis", "essais.inclusions", "annonce.acces", "rcp.dossiers", "site.visites", "finances.produits"
    )
    return report


@shared_fixture
def published_edition(small_report):
    """The first edition of that report, which counts 96 programmes."""
    with freeze_on_first_of_march():
        observatory_factories.create_indicator_value("pps.remis", 2026, 96)
        edition = freeze_edition(kind="rapport", year=2026, accepted=True)
        set_published(edition=edition, published=True)
    return edition
