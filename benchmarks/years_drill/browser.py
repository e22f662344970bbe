"""A person at a browser: Django's test client, through every middleware, with cookies and CSRF checks."""

import re
from collections.abc import Mapping
from datetime import datetime, timedelta
from typing import TYPE_CHECKING, Any
from urllib.parse import urljoin, urlsplit

from django.conf import settings
from django.contrib.messages import constants
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils.crypto import get_random_string

from benchmarks.years_drill.filling import Filler, encode
from benchmarks.years_drill.kinds import get_view_name
from benchmarks.years_drill.pages import Button, Form, Page, Refused, Upload
from benchmarks.years_drill.probe import observe

if TYPE_CHECKING:
    from benchmarks.years_drill.engine import Drill

PASSWORD = "sept hérons sur la berge, un matin"
#: After this long, the site has closed the session of a member of staff.
IDLE_TIME = timedelta(hours=12)
MAX_REDIRECTS = 10
#: How many times a form is sent before giving up.
MAX_ATTEMPTS = 5


class Browser:
    """The browser of one person. With an `email`, it signs in and gives its password whenever asked."""

    def __init__(self, drill: Drill, name: str, number: int) -> None:
        self.drill = drill
        self.name = name
        self.email = ""
        self.last_seen_at: datetime | None = None
        #: The view to which the last form redirected without doing anything, and the view of that form.
        self._led_to: dict[str, str] = {}
        self.client = Client(
            raise_request_exception=False,
            headers={"host": "localhost", "user-agent": "Mozilla/5.0 (X11; Linux x86_64) Firefox/140.0"},
            REMOTE_ADDR=f"10.{number // 65536}.{number // 256 % 256}.{number % 256}",
        )

    def get(self, url: str) -> Page:
        """Open a page, and follow its redirects."""
        if self.email and (self.last_seen_at is None or self.drill.now - self.last_seen_at > IDLE_TIME):
            self._sign_in()
        return self._follow(self._request(url))

    def download(self, page: Page, label: str) -> Page:
        """Return the file that a page offers under a label, be it that of a button or of a link."""
        if any(form.find_button(label) for form in page.forms):
            return self.submit(page, button=label, fill=False)
        return self.get(page.link(label))

    def post(self, url: str, data: Mapping[str, Any] | None = None) -> Page:
        """Post values without opening a form, and return the final page, whether or not it has `errors`."""
        values = {name: encode(value) for name, value in (data or {}).items()}
        return self._post(url, values, values)

    def submit(
        self,
        source: str | Page | Form,
        overrides: Mapping[str, Any] | None = None,
        *,
        button: str | Button = "",
        fill: bool = True,
        optional: float = 0,
    ) -> Page:
        """Fill a form and send it, correcting it as long as it is refused, and return the final page.

        Args:
            source: The form, its page, or the URL of its page.
            overrides: The values to type, by field name. See `filling.encode()`.
            button: The button to press, or a part of its label. By default it is the first.
            fill: Whether to invent the other required values.
            optional: The chance that each optional field is filled, or changed, too.

        Raises:
            Refused: There is no such form, or the site does not accept it.
        """
        overrides = overrides or {}
        label = button if isinstance(button, str) else button.label
        form = source if isinstance(source, Form) else self._find_form(source, overrides, label)
        pressed = button if isinstance(button, Button) else form.find_button(label)
        pressed = pressed or Button("", form.action, {})
        filler = Filler(self.drill.values, overrides, optional)
        origin = form.page
        if fill:
            filler.fill(form)
        for _ in range(MAX_ATTEMPTS):
            data = pressed.data | filler.get_data(form)
            page = self._post(pressed.action, data, pressed.data | filler.get_typed(), origin)
            if not page.errors:
                return page
            form = next((again for again in page.forms if again.action == form.action), form)
            if filler.lacking or not (
                fill and page.status == 200 and form.page is page and filler.correct(form)
            ):
                break
        raise Refused(f"{pressed.action}: {' '.join(page.errors)}", filler.lacking)

    def _find_form(self, source: str | Page, overrides: Mapping[str, Any], button: str) -> Form:
        page = self.get(source) if isinstance(source, str) else source
        field = next((name for name in overrides if any(name in form.controls for form in page.forms)), "")
        return page.form(button, field)

    def _post(
        self, url: str, data: dict[str, Any], typed: dict[str, Any], origin: Page | None = None
    ) -> Page:
        answer = self._request(url, data, typed)
        seen = answer.observation
        field_errors = seen.get_form_errors() if answer.status == 200 else {}
        errors = [f"{name}: {text}" if name else text for name, text in field_errors.items()]
        errors = errors or self._find_errors(answer, origin)
        is_confirmed = any(level == constants.SUCCESS for level, _ in seen.messages)
        is_download = answer.response.has_header("Content-Disposition")
        has_acted = not errors and (seen.has_written or is_confirmed or is_download)
        if errors:
            self.drill.note(f"  refused: {' '.join(errors)}")
        page = self._follow(answer)
        page.errors = errors
        page.field_errors = field_errors
        page.has_acted = has_acted
        self._count(answer, page)
        return page

    def _count(self, answer: Page, page: Page) -> None:
        """Count a form that acted. One that only redirects to another counts once that other has acted."""
        name = getattr(answer.response.wsgi_request.resolver_match, "view_name", "")
        earlier = self._led_to.get(name)
        if page.has_acted:
            for kind in [earlier, name] if earlier else [name]:
                self.drill.count_action(kind)
        if page.has_acted or not earlier:
            self._led_to = {}
        if answer.status == 302 and not (page.has_acted or page.errors or page.messages):
            target = get_view_name(page.url)
            self._led_to = {target: name} if target and target != name else {}

    def _find_errors(self, answer: Page, origin: Page | None) -> list[str]:
        """Return the refusals that are not the errors of a Django form."""
        seen = answer.observation
        if answer.status >= 400:
            return [f"status {answer.status}"]
        if self._asks_for_password(answer.response.get("Location", "")) and not seen.has_written:
            return ["the site asks who this is"]
        # A warning that comes with a change is a remark. Alone, it says why nothing was done.
        lowest = constants.ERROR if seen.has_written else constants.WARNING
        errors = [text for level, text in seen.messages if level >= lowest]
        earlier = origin.shown_errors if origin and answer.shown_errors else []
        return errors or [text for text in answer.shown_errors if text not in earlier]

    def _request(self, url: str, data: dict[str, Any] | None = None, typed: object = "") -> Page:
        """Send one request, a POST if there is `data`, and record it as a step with what was `typed`."""
        url = url.removeprefix(settings.SITE_URL).partition("#")[0]
        self.drill.tick()
        self.drill.note(f"{self.name} {'GET' if data is None else 'POST'} {url} {typed or ''}".rstrip())
        self.client.handler, self.last_seen_at = self.drill.handler, self.drill.now
        if data is not None:
            self.drill.posted_at.append(self.drill.now)
            self.drill.first_posts.setdefault(url, self.drill.now)
            years = {int(year) for year in re.findall(r"(\d{4})-\d\d-\d\d", str(typed))}
            self.drill.backdatings.update(range(min(years, default=9999), self.drill.today.year))
        with observe() as observation:
            response = self.client.get(url) if data is None else self.client.post(url, self._prepare(data))
            page = Page(url, response, observation)
        for name, cookie in list(self.client.cookies.items()):
            if cookie["max-age"] == 0:  # The test client keeps the cookies that the site deletes.
                del self.client.cookies[name]
        page.messages = [text for _, text in observation.messages]
        if page.status >= 400:
            self.drill.note(f"  status {page.status}")
        if page.status == 400:  # The site keeps this answer for what none of its pages sends.
            self.drill.report(f"bad request: {get_view_name(url) or 'public page'}", url)
        return page

    def _prepare(self, data: dict[str, Any]) -> dict[str, Any]:
        """Return the data with its files opened, and with a CSRF token unless the form had one."""
        if settings.CSRF_COOKIE_NAME not in self.client.cookies:
            self.client.cookies[settings.CSRF_COOKIE_NAME] = get_random_string(32)
        prepared = {"csrfmiddlewaretoken": self.client.cookies[settings.CSRF_COOKIE_NAME].value}
        for name, values in data.items():
            prepared[name] = [
                SimpleUploadedFile(value.name, value.content) if isinstance(value, Upload) else value
                for value in (values if isinstance(values, list) else [values])
            ]
        return prepared

    def _follow(self, page: Page) -> Page:
        messages = list(page.messages)
        for _ in range(MAX_REDIRECTS):
            target = urljoin(page.url, page.response.get("Location", "")).removeprefix(settings.SITE_URL)
            if page.status not in (301, 302, 303, 307) or urlsplit(target).netloc:
                page = self._open_deferred_tabs(page)
                page.messages = messages
                return page
            if self._asks_for_password(target):
                page = self._request(target, {"login": self.email, "password": PASSWORD})
            else:
                page = self._request(target)
                messages += page.messages
        raise Refused(f"{page.url} keeps redirecting")

    def _open_deferred_tabs(self, page: Page) -> Page:
        """Follow the link to the whole of a detail page, as a reader without JavaScript does."""
        urls = page.main.xpath(".//@data-deferred-tab") if page.status == 200 else []
        return self._request(urls[0]) if urls else page

    def _asks_for_password(self, url: str) -> bool:
        return bool(self.email) and url.startswith((settings.LOGIN_URL, reverse("account_reauthenticate")))

    def _sign_in(self) -> None:
        """Sign in from a browser that was closed since its last visit."""
        self.client.cookies.pop(settings.SESSION_COOKIE_NAME, None)
        self._request(settings.LOGIN_URL, {"login": self.email, "password": PASSWORD})
