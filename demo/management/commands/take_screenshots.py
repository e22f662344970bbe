"""The command that takes the screenshots of the user manual and of the README (`make screenshots`)."""

import os
import shutil
from io import BytesIO
from pathlib import Path

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError
from django.urls import reverse
from PIL import Image
from playwright.sync_api import Page, sync_playwright

from association.governance.models import Body, Meeting
from association.membership.models import Membership
from cms.site.pages.models import NewsPage
from demo.cms.site.pages.text import apply_typography
from demo.training.catalogue_texts import CONGRESS
from newsletter.issues.models import Newsletter
from training.catalogue.models import CataloguePage, Course, CourseSession

ACCOUNT = "reseau@demo.invalid"
MANUAL_DIR = settings.BASE_DIR / "static" / "help"
README_DIR = settings.BASE_DIR / "docs"
VIEWPORT = {"width": 1280, "height": 800}
WEBP_QUALITY = 60


def get_back_office_urls() -> dict[str, str]:
    """Return the URL of each screenshot of the back office, by file name."""
    assemblies = Meeting.objects.filter(body__kind=Body.Kind.ASSEMBLY, state="convened")
    congress = CourseSession.objects.get(course__title=apply_typography(CONGRESS))
    news = NewsPage.objects.live().latest("first_published_at")
    return {
        "home": reverse("wagtailadmin_home"),
        "list": reverse("organisation:index"),
        "news": reverse("wagtailadmin_pages:edit", args=[news.pk]),
        "newsletter": reverse("newsletter:inspect", args=[Newsletter.objects.earliest("pk").pk]),
        "membership": Membership.objects.earliest("pk").get_backoffice_url(),
        "dues": reverse("due:index"),
        "meeting": assemblies.latest("starts_at").get_backoffice_url(),
        "console": reverse("console:console", args=[assemblies.earliest("starts_at").pk]),
        "course": congress.get_backoffice_url(),
        "qualiopi": reverse("training_quality"),
        "activity": reverse("observatory_activity"),
    }


def get_public_urls() -> dict[str, str]:
    """Return the URL of each screenshot of the public site, by file name."""
    congress = Course.objects.get(title=apply_typography(CONGRESS))
    return {"site": "/", "congress": f"{CataloguePage.objects.get().url}{congress.slug}/"}


def save_screenshot(page: Page, url: str, file: Path) -> None:
    response = page.goto(url)
    if not response.ok or response.request.redirected_from:
        raise CommandError(f"{url} led to {page.url}, with status {response.status}.")
    Image.open(BytesIO(page.screenshot(animations="disabled"))).save(file, quality=WEBP_QUALITY)


def sign_in(page: Page) -> None:
    page.goto(reverse("account_login"))
    with page.expect_navigation():
        page.click(f"button[value='{ACCOUNT}']")


class Command(BaseCommand):
    help = "Take the screenshots of the manual and the README from the demonstration that runs at SITE_URL."

    def handle(self, *args, **options):
        # Django refuses queries while Playwright's event loop runs.
        public_urls = get_public_urls()
        urls = get_back_office_urls()
        # Date inputs follow the language of the browser itself, and the headless shell only has English.
        if not (program := shutil.which("chromium")):
            raise CommandError("The screenshots need Chromium: apt-get install chromium chromium-l10n")
        with sync_playwright() as playwright:
            browser = playwright.chromium.launch(executable_path=program, env=os.environ | {"LANGUAGE": "fr"})
            page = browser.new_page(base_url=settings.SITE_URL, viewport=VIEWPORT, locale="fr-FR")
            for name, url in public_urls.items():
                save_screenshot(page, url, README_DIR / f"{name}.webp")
            sign_in(page)
            for name, url in urls.items():
                save_screenshot(page, url, MANUAL_DIR / f"{name}.webp")
