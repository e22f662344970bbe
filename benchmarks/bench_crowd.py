"""A crowd behind one IP address, through the shipped nginx configuration.

    make bench-crowd

BENCH_PEOPLE (300) sign in within a minute, each with a new browser; one in ten mistypes the password once.
They all open the voting page, which polls every five seconds, and vote when a ballot opens. Then 50 of them
subscribe to a newsletter. Nobody retries, and static files are not requested. The figures are:

    refused          people who met an error or a rate limit at any step (goal: 0)
    signed_in, voted, subscribed     as recorded in the database
    slowest_s        the longest wait for one response, in seconds, by step
"""

import re
import tempfile
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from http.client import HTTPConnection
from http.cookies import SimpleCookie
from pathlib import Path
from urllib.parse import urlencode

from allauth.account.models import EmailAddress
from django.contrib.auth.hashers import make_password

from association.governance.votes.models import Elector
from association.governance.votes.services import ballots, resolutions
from association.people.models import User
from benchmarks import measuring, serving, voters
from benchmarks.measuring import SMOKE
from cms.mail.models import Message
from newsletter.issues.models import Newsletter

PEOPLE = measuring.get_size("BENCH_PEOPLE", 300, smoke=12)
SUBSCRIBERS = 12 if SMOKE else 50
ARRIVAL_SECONDS = 1 if SMOKE else 60
#: As in templates/association/governance/votes/includes/voting.html.
POLL_SECONDS = 0.5 if SMOKE else 5
PASSWORD = "trois cents personnes dans une salle"
LOGIN = "/compte/login/"
VOTE = "/espace/instances/voter/"
SUBSCRIBE = "/lettre/abonnement/mesure/"


class RefusedError(Exception):
    """The site did not give an honest visitor the expected response."""


class Browser:
    """A visitor's cookies."""

    def __init__(self, port: int, email: str):
        self.port = port
        self.email = email
        self.cookies = SimpleCookie()
        self.slowest = 0.0

    def request(self, path: str, form: dict | None = None, *, expected=(200,)) -> str:
        """Return the body of the response to a GET, or to a POST of the form."""
        headers = {
            "Host": "localhost",
            "Cookie": "; ".join(f"{name}={cookie.coded_value}" for name, cookie in self.cookies.items()),
            "Content-Type": "application/x-www-form-urlencoded",
        }
        body = form and urlencode(form | {"csrfmiddlewaretoken": self.cookies["csrftoken"].value})
        start = time.monotonic()
        with closing(HTTPConnection("127.0.0.1", self.port, timeout=300)) as connection:
            connection.request("POST" if form else "GET", path, body, headers)
            response = connection.getresponse()
            page = response.read().decode()
        self.slowest = max(self.slowest, time.monotonic() - start)
        for cookie in response.headers.get_all("Set-Cookie", ()):
            self.cookies.load(cookie)
        if response.status not in expected or "Trop de tentatives" in page:
            raise RefusedError(f"{path.partition('?')[0]} answered {response.status}")
        return page


def sign_in(browser: Browser, rank: int) -> None:
    time.sleep(ARRIVAL_SECONDS * rank / PEOPLE)
    browser.request(LOGIN)
    if rank % 10 == 0:
        browser.request(LOGIN, {"login": browser.email, "password": PASSWORD[:-1]})
    browser.request(LOGIN, {"login": browser.email, "password": PASSWORD}, expected=(302,))


def vote(browser: Browser, rank: int) -> None:
    """Poll as the voting page does, vote once a ballot is shown, then poll twice more."""

    def poll(page):
        time.sleep(POLL_SECONDS)
        url = re.search(r'id="vote"\s+hx-get="([^"]+)"', page)[1]
        return browser.request(url, expected=(200, 204)) or page

    time.sleep(POLL_SECONDS * rank / PEOPLE)
    page = browser.request(VOTE)
    deadline = time.monotonic() + 300
    while 'name="scrutin"' not in page:
        if time.monotonic() > deadline:
            raise RefusedError("no ballot was shown")
        page = poll(page)
    fields = dict(re.findall(r'name="(scrutin|envoi|pour)"\s+value="(\w+)"', page))
    browser.request(VOTE, fields | {"choix": "for"}, expected=(302,))
    poll(poll(browser.request(VOTE)))


def subscribe(browser: Browser, rank: int) -> None:
    browser.request(SUBSCRIBE)
    browser.request(SUBSCRIBE, {"email": browser.email}, expected=(302,))


def run_step(step, browsers: list[Browser], refused: dict, meanwhile=None) -> float:
    """Run a step for all browsers at once, add the failures to `refused`, and return the longest wait."""

    def run(rank, browser):
        browser.slowest = 0
        try:
            step(browser, rank)
        except (RefusedError, OSError) as error:
            refused.setdefault(browser.email, f"{step.__name__}: {error}")
        return browser.slowest

    measuring.progress(f"{len(browsers)} people: {step.__name__}")
    with ThreadPoolExecutor(len(browsers)) as pool:
        waits = pool.map(run, range(len(browsers)), browsers)
        if meanwhile:
            meanwhile()
        return round(max(waits), 1)


def measure_crowd(port: int, meeting, emails: list[str]) -> dict:
    def open_ballot():
        time.sleep(3 * POLL_SECONDS)
        resolution = resolutions.prepare_resolution(item=meeting.current_item, text="Le budget est adopté.")
        ballots.open_ballot(resolution=resolution, secret=True, by_phone=True)

    browsers = [Browser(port, email) for email in emails]
    refused = {}
    slowest = {
        "sign_in": run_step(sign_in, browsers, refused),
        "vote": run_step(vote, browsers, refused, meanwhile=open_ballot),
        "subscribe": run_step(subscribe, browsers[:SUBSCRIBERS], refused),
    }
    for reason, count in Counter(refused.values()).items():
        print(f"  {count} refused at {reason}")
    return {
        "people": len(emails),
        "refused": len(refused),
        "signed_in": User.objects.exclude(last_login=None).count(),
        "voted": Elector.objects.filter(voted=True).count(),
        "subscribed": Message.objects.filter(kind="letters.ask").count(),
        "slowest_s": slowest,
    }


def create_accounts_and_newsletter() -> list[str]:
    """Give the members of the assembly a password and a verified e-mail address, and return the addresses."""
    User.objects.update(password=make_password(PASSWORD))
    addresses = EmailAddress.objects.bulk_create(
        EmailAddress(user=user, email=user.email, verified=True, primary=True) for user in User.objects.all()
    )
    Newsletter.objects.create(name="Lettre mesurée", slug="mesure", has_public_form=True)
    return [address.email for address in addresses]


def measure():
    meeting = voters.assembly(PEOPLE)
    emails = create_accounts_and_newsletter()
    measuring.vacuum()
    with (
        tempfile.TemporaryDirectory(dir="/tmp") as folder,
        serving.gunicorn("cms.wsgi") as upstream,
        serving.nginx(Path(folder), upstream) as port,
    ):
        serving.fetch(port, LOGIN)  # gunicorn listens before it has loaded the site.
        return measure_crowd(port, meeting, emails)
