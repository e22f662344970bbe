"""Browser tests of the counting of page views and downloads."""

import pytest
from django.core.files.base import ContentFile
from playwright.sync_api import expect
from wagtail.documents.models import Document

from cms.backoffice.roles import Role
from cms.site.traffic import buffer
from cms.site.traffic.models import HistoricalFigure
from cms.site.traffic.tasks import load_traffic_counts
from tests.browser.conftest import NARROW
from tests.public_site import make_site, show_on_site

pytestmark = [pytest.mark.browser, pytest.mark.django_db(transaction=True)]


@pytest.fixture
def site(settings, tmp_path):
    settings.DATA_DIR = tmp_path
    site = make_site()
    leaflet = Document(title="Livret d’accueil", file=ContentFile(b"livret", name="livret.txt"))
    leaflet.save()
    show_on_site(leaflet)
    site.missions.body = [
        ("paragraph", f'<p><a linktype="document" id="{leaflet.pk}">Le livret d’accueil</a></p>')
    ]
    site.missions.save_revision().publish()
    for year, value in ((2010, 2543), (2015, 12438)):
        HistoricalFigure.objects.create(measure="visitors", year=year, value=value, source="Oncomip")
    return site


def visit_page(page, address):
    """Open a page and wait for its page-view beacon."""
    with page.expect_response("**/mesure/") as beacon:
        page.goto(address)
    assert beacon.value.status == 204


def test_visit_and_download_are_counted_in_report(open_page, site, open_page_as_role, assert_accessible):
    phone = open_page(viewport=NARROW)
    visit_page(phone, "/le-reseau/missions/")
    visit_page(phone, "/le-reseau/missions/")
    with phone.expect_download() as download:
        phone.get_by_role("link", name="Le livret d’accueil").click()
    assert download.value.path().read_bytes() == b"livret"
    assert phone.context.cookies() == []
    load_traffic_counts()

    officer = open_page_as_role(Role.COMMUNICATION_OFFICER)
    officer.goto("/admin/reports/frequentation/")
    row = officer.get_by_role("row").filter(has=officer.get_by_role("link", name="Missions"))
    expect(row).to_contain_text("2")
    row = officer.get_by_role("row").filter(has=officer.get_by_role("link", name="Livret d’accueil"))
    expect(row).to_contain_text("1")
    expect(officer.get_by_role("heading", name="Visiteurs uniques par mois")).to_contain_text("+389,1")
    assert_accessible(officer)


def test_staff_and_opted_out_visitors_are_not_counted(open_page, site, open_page_as_role):
    opted_out_page = open_page()
    opted_out_page.add_init_script("Object.defineProperty(navigator, 'globalPrivacyControl', {value: true})")
    requested_urls = []
    opted_out_page.on("request", lambda request: requested_urls.append(request.url))
    opted_out_page.goto("/le-reseau/missions/")
    opted_out_page.wait_for_load_state("networkidle")
    assert not [url for url in requested_urls if url.endswith("/mesure/")]

    editor = open_page_as_role(Role.EDITOR_IN_CHIEF)
    visit_page(editor, "/le-reseau/missions/")
    assert not list(buffer.get_directory().glob("*.events"))
