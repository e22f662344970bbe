"""Browser tests of the observatory for its manager and a sentinel on mobile."""

from datetime import date, timedelta

import pytest
import time_machine
from playwright.sync_api import expect

from cms.backoffice.roles import Role
from observatory.models import Difficulty, ExcludedPeriod
from observatory.sentinels import services
from observatory.tasks import monitor_activity
from tests.browser.conftest import NARROW
from tests.care import factories as care_factories
from tests.observatory import factories as observatory_factories
from tests.public_site import make_territory

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture(autouse=True)
def observatory(site):
    make_territory()
    observatory_factories.create_page(site.home)


def test_missing_centre_is_shown_to_staff_and_public(open_page_as_role, assert_accessible):
    summary = "670 dossiers dans 2 RCP sur 3."
    with time_machine.travel(care_factories.local_datetime(2027, 2, 4, 9).timestamp()):
        a, b, _ = observatory_factories.create_three_centres()
        observatory_factories.record_fortnights({observatory_factories.NOW: {a: 980, b: 690}})
        monitor_activity()
        page = open_page_as_role(Role.OBSERVATORY_MANAGER)
        for url in ("/observatoire/", "/admin/reports/activite-des-rcp/"):
            page.goto(url)
            expect(page.get_by_text(summary)).to_be_visible()
        assert_accessible(page, fits=True)


def test_manager_compares_two_periods_and_excludes_one(open_page_as_role, assert_accessible):
    boards = [
        observatory_factories.create_board(centre=care_factories.create_centre(display_name=f"3C {letter}"))
        for letter in "AB"
    ]
    meetings = [
        (board, date(2019, 3, 19) + timedelta(weeks=week), *((20, 8) if week < 52 else (15 + week % 2, 6)))
        for board in boards
        for week in range(56)
    ]
    observatory_factories.record_extract(
        meetings, date(2019, 3, 18), date(2020, 4, 12), ("cases", "physicians")
    )
    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto("/admin/reports/activite-des-rcp/")
    page.get_by_role("link", name="premier mois du confinement").click()
    expect(page.get_by_role("link", name="124 contre 160")).to_contain_text("−22,5")
    page.get_by_text("détail par 3C").click()
    assert_accessible(page, fits=True)
    page.get_by_role("link", name="3C B").click()
    expect(page.get_by_role("link", name="62 contre 80")).to_be_visible()

    page.goto("/admin/settings/observatory/observatorysettings/")
    page.get_by_role("button", name="Ajouter").click()
    for name, value in {"reason": "Panne", "first_on": "2021-01-04", "last_on": "2021-01-08"}.items():
        page.locator(f"#id_excluded_periods-0-{name}").fill(value)
    page.locator("#id_excluded_periods-0-reason").press("Enter")
    expect(page.locator(".messages .success")).to_be_visible()
    assert ExcludedPeriod.objects.get().last_on == date(2021, 1, 8)


def test_sentinel_answers_on_mobile_and_summary_is_published(open_page, open_page_as_role, assert_accessible):
    anne, *others = (observatory_factories.create_sentinel() for _ in range(4))
    cycle = services.open_cycle()
    observatory_factories.answer_survey(cycle, others[0])
    phone = open_page(NARROW, has_touch=True)
    phone.goto(observatory_factories.get_sentinel_link(others[1]))
    expect(phone.get_by_role("button", name="Rien à signaler")).to_be_in_viewport()
    phone.get_by_role("button", name="Rien à signaler").tap()
    expect(phone.get_by_role("heading", name="Merci")).to_be_visible()
    phone.goto(observatory_factories.get_sentinel_link(anne))
    phone.get_by_text("Chirurgie").tap()
    phone.get_by_role("radio", name="Des soins sont retardés").tap()
    phone.get_by_role("textbox", name="Précisions").fill("Une salle de bloc est fermée.")
    assert_accessible(phone, fits=True)
    phone.get_by_role("button", name="Envoyer ma réponse").tap()
    expect(phone.get_by_role("heading", name="Merci")).to_be_visible()
    assert Difficulty.objects.get().severity == 2

    page = open_page_as_role(Role.OBSERVATORY_MANAGER)
    page.goto(cycle.get_backoffice_url())
    expect(page.get_by_text("Une salle de bloc est fermée.")).to_be_visible()
    page.get_by_role("link", name="Publier la synthèse").click()
    assert_accessible(page, fits=True)
    page.get_by_role("button", name="Publier la synthèse").click()
    expect(page.get_by_text("la synthèse est publiée")).to_be_visible()
    phone.goto("/observatoire/")
    phone.get_by_role("link", name="Lire la synthèse").tap()
    expect(phone.get_by_text("Difficultés les plus fréquentes : chirurgie (1 structure).")).to_be_visible()
