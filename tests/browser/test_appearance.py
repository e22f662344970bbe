"""Browser tests of the site's themes, and of the crops shown when an image is uploaded."""

import pytest
from playwright.sync_api import expect
from wagtail.images.models import Image

from cms.backoffice.roles import Role
from cms.site.pages.models import NetworkSettings
from tests.full_site import fill_home_and_layout
from tests.images import make_png
from tests.public_site import add_news, create_image

pytestmark = pytest.mark.browser


# Yellow is darkened to the limit of the required contrast, and black gives the darkest tints.
@pytest.mark.parametrize("theme", ["mesh", "journal", "pebble"])
def test_theme_is_accessible_in_any_colour(page, site, assert_accessible, theme):
    fill_home_and_layout(site)
    news = add_news(site, 3, image=create_image())
    for colour, path in (("#f2c230", "/"), ("#000000", "/"), ("#f2c230", news.url)):
        network = NetworkSettings.load()
        network.site_theme = theme
        network.accent = colour
        network.save()
        page.goto(path)
        expect(page.locator("html")).to_have_attribute("data-theme", theme)
        assert_accessible(page, fits=True)


def test_communication_officer_previews_then_chooses_theme_and_colour(open_page_as_role, site):
    page = open_page_as_role(Role.COMMUNICATION_OFFICER)
    page.goto("/admin/settings/pages/appearance/")
    page.get_by_label("Galet").check()
    page.locator("#id_accent").fill("#a8195c")
    page.locator("[data-side-panel-toggle=preview]").click()
    header = page.frame_locator("#w-preview-iframe").locator(".site-header")
    expect(header).to_have_css("background-color", "rgb(168, 25, 92)")
    assert NetworkSettings.load().site_theme == "mesh"
    with page.expect_navigation():
        page.get_by_role("button", name="Enregistrer").click()
    page.goto("/")
    expect(page.locator(".site-header")).to_have_css("background-color", "rgb(168, 25, 92)")


@pytest.mark.parametrize("name", ["IMG_4021.png", "Portrait.png"])
def test_upload_shows_crops_and_saves_chosen_point_and_credit(open_page_as_role, site, name):
    page = open_page_as_role(Role.COMMUNICATION_OFFICER)
    page.goto("/admin/images/multiple/add/")
    page.locator("#fileupload").set_input_files(
        {"name": name, "mimeType": "image/png", "buffer": make_png(400, 600)}
    )
    crop = page.locator(".image-crops figure img").first
    expect(crop).to_be_visible()
    expect(crop).to_have_css("padding-left", "55px")
    page.locator(".image-crops button").click()
    expect(crop).to_have_css("padding-left", "0px")
    page.get_by_label("Titre").fill("La présidente")
    page.get_by_label("Crédit").fill("Claire Exemple")
    page.get_by_role("button", name="Mettre à jour").click()
    expect(crop).to_have_count(0)
    image = Image.objects.get()
    assert (image.focal_point_y, image.credit.author) == (300, "Claire Exemple")
    assert 'value="Claire Exemple"' in page.request.get(f"/admin/images/{image.pk}/").text()


def test_camera_file_name_is_refused_before_the_photo_is_sent(open_page_as_role, site):
    page = open_page_as_role(Role.COMMUNICATION_OFFICER)
    page.goto(f"/admin/pages/{site.missions.pk}/edit/")
    page.get_by_role("tab", name="Référencement").click()
    page.get_by_role("button", name="Choisir une image").click()
    page.get_by_role("tab", name="Importer").click()
    page.locator(".modal [type=file]").set_input_files(
        {"name": "IMG_2041.png", "mimeType": "image/png", "buffer": make_png(400, 600)}
    )
    expect(page.locator("[data-file-name-pattern]")).to_have_value("IMG_2041")  # Wagtail takes a moment.
    page.get_by_role("button", name="Importer").click()
    expect(title := page.locator("[data-file-name-pattern]:invalid")).to_be_focused()
    title.fill("La présidente")
    page.get_by_role("button", name="Importer").click()
    expect(page.locator(".modal [type=file]")).to_have_count(0)
    assert Image.objects.get().title == "La présidente"
