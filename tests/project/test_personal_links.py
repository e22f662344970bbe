"""Tests that the back office shows no personal link, since anyone who reads one can act as its recipient."""

import re

import pytest
from django.conf import settings
from django.template import VariableDoesNotExist
from django.urls import get_resolver, resolve, reverse

from association.people.services.email_verification import EmailVerificationLink
from cms.backoffice.roles import Role
from cms.links.tokens import PersonalLink
from cms.mail import kinds
from cms.mail.personal_links import TOKEN_ARGUMENT_NAMES, has_personal_link
from cms.mail.rendering import render_email
from cms.mail.services import AttachmentFile, queue_raw_email
from tests.cms.mail.test_emails import MESSAGES
from tests.project.routes import get_routes

#: Other free-text parameters of public URLs, with the reason why each one authenticates nobody.
HARMLESS = {
    "code": "printed on a certificate, or on a badge that is read where a sheet is open",
    "uidb36": "the number of an account, which opens nothing without the key beside it",
    "provider_id": "who vouches for a sign-in: Pro Santé Connect",
    "a": "Wagtail’s: the path of a page, the number of a document",
    "b": "Wagtail’s: the name of a document",
}
TOKEN = "JETON-de-quelqu-un"


def test_public_url_parameters_are_declared_as_token_or_harmless():
    public_patterns = [route.pattern for route in get_routes() if not route.pattern.startswith("/admin/")]
    patterns_by_parameter = {
        name: pattern for pattern in public_patterns for name in re.findall(r"<(?:str:)?(\w+)>", pattern)
    }
    assert {
        name: patterns_by_parameter[name]
        for name in patterns_by_parameter.keys() - HARMLESS.keys() - TOKEN_ARGUMENT_NAMES
    } == {}


class Anything:
    """A template variable stub that renders as a token or its URL, whichever attribute is accessed."""

    def __init__(self, name):
        self.name = name

    def __str__(self):
        is_url = re.search("address|link|url", self.name)
        return settings.SITE_URL + reverse("governance_convocation", args=[TOKEN]) if is_url else TOKEN

    def __getattr__(self, name):
        if name.startswith("_") or name == "tzinfo":
            raise AttributeError(name)
        # This lets date filters treat the object as a date.
        if name in ("year", "month", "day", "hour", "minute"):
            return 1
        return (lambda: 0) if name in ("weekday", "time") else Anything(name)

    def __int__(self):
        return 1

    def __round__(self, digits):
        return 1

    def __ge__(self, other):
        return False

    def __mod__(self, other):
        return 0

    def __iter__(self):
        return iter([AnyRow((Anything("label"), Anything("address")))])


class AnyRow(tuple):
    """An item of a stubbed list, which a template may unpack as a pair or read as a record."""

    @property
    def session(self):
        return Anything("session")

    @property
    def dates_display(self):
        return Anything("dates")

    @property
    def invoice(self):
        return Anything("invoice")

    @property
    def number(self):
        return Anything("number")

    @property
    def outstanding(self):
        return Anything("outstanding")

    @property
    def url(self):
        return Anything("url")

    @property
    def subject(self):
        return Anything("subject")

    @property
    def title(self):
        return Anything("title")

    @property
    def deadline(self):
        return Anything("deadline")

    @property
    def path(self):
        return reverse("governance_convocation", args=[TOKEN])

    @property
    def kind(self):
        return Anything("kind")

    @property
    def created_at(self):
        return Anything("created_at")


def render_with_stubs(template):
    """Render an e-mail template, adding an Anything stub for each missing variable in turn."""
    context = {}
    while True:
        try:
            return render_email(template, context)
        except (AssertionError, VariableDoesNotExist) as undefined:
            name = re.search(r"(?:« |key \[)(\w+)", str(undefined))[1]
            assert name not in context, f"{template}: {undefined}"
            context[name] = Anything(name)


@pytest.mark.django_db
@pytest.mark.parametrize("template", MESSAGES)
@pytest.mark.slow
def test_email_containing_token_is_confidential(template):
    message = render_with_stubs(template)
    token_url = re.search(rf"https?://\S*{TOKEN}", message.html)
    email = queue_raw_email(
        kind="outbox.other", to="a@b.invalid", subject="", text=message.text, html=message.html
    )
    assert email.is_secret == bool(token_url)


@pytest.fixture
def link():
    return str(Anything("link"))


@pytest.mark.django_db
def test_no_email_type_shows_personal_link_to_administrator(staff_client, link):
    """Check the detail page and the body frame of every declared e-mail type."""
    client = staff_client(Role.NETWORK_ADMINISTRATOR)
    for code, _ in kinds.choices():
        email = queue_raw_email(
            kind=code, to="a@b.invalid", subject="Objet", text=link, html=f'<a href="{link}">ici</a>'
        )
        assert email.is_secret, code
    assert TOKEN not in client.get(email.get_backoffice_url()).text
    assert client.get(reverse("message:preview", args=[email.pk])).status_code == 404


def test_personal_link_is_detected_before_final_punctuation(link):
    assert has_personal_link(f"Répondez sur {link}.")


@pytest.mark.django_db
def test_calendar_event_with_personal_link_is_confidential(link):
    folded = f"URL:{link[:60]}\r\n {link[60:]}\r\n".encode()
    file = AttachmentFile("rendez-vous.ics", "text/calendar; charset=utf-8", folded)
    assert queue_raw_email(
        kind="outbox.other", to="a@b.invalid", subject="", text="Bonjour", attachments=[file]
    ).is_secret


@pytest.mark.django_db
def test_email_without_personal_link_is_shown():
    text = f"Voir {settings.SITE_URL}/espace/ ou https://ailleurs.invalid/rapport/"
    assert not queue_raw_email(kind="outbox.other", to="a@b.invalid", subject="", text=text).is_secret


def get_link_classes(base=PersonalLink):
    """Return the kinds of link of the project. Loading the URLs imports them all."""
    assert get_resolver().url_patterns
    classes = [
        found for subclass in base.__subclasses__() for found in (subclass, *get_link_classes(subclass))
    ]
    return [
        found for found in classes if hasattr(found, "url_name") and not found.__module__.startswith("tests")
    ]


def test_outbox_recognises_each_link_by_its_view():
    # The link that verifies an address opens nothing without a sign-in.
    for link_class in set(get_link_classes()) - {EmailVerificationLink}:
        view_class = resolve(reverse(link_class.url_name, args=[TOKEN])).func.view_class
        assert view_class.link_class.may_be_quoted == link_class.may_be_quoted
        assert view_class.link_class.own_mail_kinds == link_class.own_mail_kinds
        assert link_class.own_mail_kinds == ("*",) or reverse(link_class.request_url_name)


def queue_link(url_name, kind):
    url = settings.SITE_URL + reverse(url_name, args=[TOKEN])
    bodies = {"text": f"Voir {url}.", "html": f'<a href="{url}">Voir</a>'}
    return queue_raw_email(kind=kind, to="a@chu.invalid", subject="Lien", reply_to="b@chu.invalid", **bodies)


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("url_name", "request_path"),
    [
        ("personal_calendar", "/mon-agenda/"),
        ("personal_calendar_feed", "/mon-agenda/"),
        ("followed_boards", "/mon-agenda/"),
        ("organisation_page", "/mon-organisation/"),
        ("care_contact_services", "/annuaires/mon-lien/"),
    ],
)
def test_wide_link_in_another_email_becomes_the_page_that_asks_for_it(url_name, request_path):
    message = queue_link(url_name, "groups.convocation")
    assert (message.text, message.reply_to) == (f"Voir {settings.SITE_URL}{request_path}.", "b@chu.invalid")
    assert TOKEN not in message.html


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("url_name", "kind", "reply_to"),
    [
        ("meeting_answer", "groups.convocation", "b@chu.invalid"),
        ("sign_charter", "charter.to_sign", ""),
        ("organisation_page", "membership.page_link", ""),
    ],
)
def test_only_a_link_that_may_be_quoted_leaves_with_a_reply_address(url_name, kind, reply_to):
    message = queue_link(url_name, kind)
    assert (TOKEN in message.text, message.reply_to) == (True, reply_to)
