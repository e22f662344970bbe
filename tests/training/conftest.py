"""A site with its course catalogue and its funding register."""

from contextlib import ExitStack

import pytest
import time_machine
from django.utils import timezone

from tests.public_site import make_site, publish
from tests.shared_fixtures import shared_fixture
from training.catalogue.models import CataloguePage
from training.charter.models import FundingRegisterPage


@shared_fixture
def site():
    site = make_site()
    site.catalogue = publish(site.home, CataloguePage(title="Formations", slug="formations"))
    site.register = publish(site.home, FundingRegisterPage(title="Financements", slug="financements"))
    return site


@pytest.fixture
def now():
    """Stop the clock, so that a row can fall exactly on a deadline."""
    with time_machine.travel(timezone.now(), tick=False):
        yield timezone.now()


@pytest.fixture
def stop_clock():
    """Return a function that stops the clock at an instant, for the rest of the test."""
    with ExitStack() as stack:
        yield lambda instant: stack.enter_context(time_machine.travel(instant, tick=False))
