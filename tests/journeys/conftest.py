"""What a journey is given: the empty site, the first administrator's link, and an SMTP server."""

from io import StringIO

import pytest
from aiosmtpd.controller import Controller
from django.core.management import call_command
from django.utils.text import slugify

from benchmarks.serving import free_port
from tests.browser.conftest import (  # noqa: F401
    PASSWORD,
    WIDE,
    _clicks_wait_for_scripts,
    _requests_are_answered,
    _static_files_are_cached,
    assert_accessible,
    find_defects,
    find_defects_at_both_widths,
    open_page,
    open_page_as_user,
)
from tests.journeys.actors import Actor
from tests.journeys.mail_server import Mailbox, MailServer


@pytest.fixture
def mail_server(settings):
    controller = Controller(MailServer(), hostname="127.0.0.1", port=free_port(), ready_timeout=60)
    settings.OUTBOX_TRANSPORT = "smtp"
    settings.OUTBOX_LOCAL_MAILBOX = False
    settings.OUTBOX_KEEP_SECRET_BODIES = False
    settings.SMTP_HOST = controller.hostname
    settings.SMTP_PORT = controller.port
    controller.start()
    yield controller.handler
    controller.stop()


@pytest.fixture
def make_actor(open_page, mail_server):  # noqa: F811
    """Return a function of (first_name, last_name, viewport) that makes somebody unknown to the site."""

    def make(first_name, last_name, viewport=WIDE):
        email = f"{slugify(first_name)}@essais.invalid"
        page = open_page(viewport, unfolded=False)
        return Actor(first_name, last_name, email, page, Mailbox(mail_server, email))

    return make


@pytest.fixture
def administrator(settings, live_server, disable_modules, make_actor):
    """The only member of staff, who has just opened her account. The modules are those of a new site."""
    settings.SITE_URL = live_server.url
    settings.WAGTAILADMIN_BASE_URL = live_server.url
    output = StringIO()
    call_command("init_site", stdout=output)
    call_command("create_first_administrator", stdout=output)
    actor = make_actor("Florence", "Delmas")
    actor.open(output.getvalue().splitlines()[-1])
    account = {
        "Prénom": actor.first_name,
        "Nom": actor.last_name,
        "Votre adresse e-mail": actor.email,
        "Mot de passe": PASSWORD,
        "Confirmation": PASSWORD,
    }
    actor.submit("Créer mon compte", account)
    return actor
