"""Tests of the validation and processing of uploaded images."""

import gc
from io import BytesIO
from pathlib import Path

import PIL.Image
import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse
from wagtail.images.models import Image
from wagtail.models import Collection

from cms.imports.bounded_reading import ResourceLimits
from cms.site.pages.models import ImageCredit
from tests import files
from tests.cms.backoffice.helpers import get_edit_data
from tests.images import make_photograph, make_photograph_with_malformed_exif, make_png
from tests.project.crawl import skip_rendering
from tests.public_site import show_on_site

#: Maps each case to its file name, its content and part of the expected error message.
REFUSED = {
    "a drawing with a script": ("logo.svg", files.SVG, "image valide (AVIF"),
    "a drawing with a script named as an image": ("logo.png", files.SVG, "image valide (AVIF"),
    "a web page named as an image": ("photo.jpg", files.HTML, "image valide"),
    "an image of another nature than its name": ("photo.jpg", make_png(10, 10), "extension"),
    "an image named as a web page": ("photo.html", make_png(10, 10), "Formats supportés"),
    "an image cut short at its head": ("photo.png", make_png(10, 10)[:20], "endommagé"),
    "an image cut short in its middle": ("photo.png", make_png(900, 900)[:-400], "endommagé"),
    "a photograph to be turned, whose notes are torn": (
        "photo.jpg",
        make_photograph_with_malformed_exif(),
        "endommagé",
    ),
    "a line of a hundred thousand pixels": ("photo.png", make_png(100_000, 1), "de côté"),
    "an image of thirty thousand pixels a side": (
        "photo.png",
        files.make_png_with_declared_size(30_000, 30_000),
        "pixels",
    ),
    "an image of six thousand pixels a side": (
        "photo.png",
        files.make_png_with_declared_size(6_000, 6_000),
        "pixels",
    ),
}


def add(client, name, content, title="Photo"):
    root = Collection.get_first_root_node()
    data = {"title": title, "description": "", "tags": "", "collection": root.pk}
    with skip_rendering():
        return client.post(reverse("wagtailimages:add"), data | {"file": SimpleUploadedFile(name, content)})


@pytest.mark.parametrize("what", REFUSED)
def test_invalid_image_is_rejected(officer_client, media, what):
    name, content, message = REFUSED[what]
    response = add(officer_client, name, content)
    assert response.status_code == 200
    errors = response.context_data["form"].errors["file"]
    assert message in " ".join(errors)
    assert not Image.objects.exists()
    assert not list(media.iterdir())


def test_oversized_file_is_rejected(officer_client, media, settings):
    settings.WAGTAILIMAGES_MAX_UPLOAD_SIZE = 100
    response = add(officer_client, "photo.png", make_png())
    assert response.status_code == 200
    assert "trop" in " ".join(response.context_data["form"].errors["file"])
    assert not Image.objects.exists()


def test_large_photo_is_downscaled_and_loses_gps_data(officer_client, media):
    assert add(officer_client, "hall.jpg", make_photograph()).status_code == 302
    image = Image.objects.get()
    assert (image.width, image.height) == (2000, 3000)
    assert image.file_size == image.file.size
    with image.file.open() as stored, PIL.Image.open(stored) as stored_image:
        assert not stored_image.getexif()


def test_image_too_slow_to_decode_is_rejected(officer_client, media, monkeypatch):
    monkeypatch.setattr(
        "cms.backoffice.image_encoding.IMAGE_RESOURCE_LIMITS",
        ResourceLimits(unzipped=0, memory=700_000_000, seconds=1),
    )
    PIL.Image.new("L", (2000, 2000)).save(buffer := BytesIO(), "JPEG", progressive=True)
    prefix, marker, last_scan = buffer.getvalue()[:-2].rpartition(b"\xff\xda")
    content = prefix + (marker + last_scan) * 20_000 + b"\xff\xd9"
    assert "trop volumineuse" in str(
        add(officer_client, "photo.jpg", content).context_data["form"].errors["file"]
    )


def test_16_bit_greyscale_image_renders(officer_client, media):
    PIL.Image.new("I;16", (60, 40), 0x8000).save(buffer := BytesIO(), "PNG")
    assert add(officer_client, "scan.png", buffer.getvalue()).status_code == 302
    with Image.objects.get().get_rendition("width-30|format-jpeg").file.open() as file:
        assert PIL.Image.open(file).convert("L").getpixel((0, 0)) == 0x80


def test_bilevel_image_with_transparency_renders(officer_client, media):
    PIL.Image.new("1", (700, 400)).save(buffer := BytesIO(), "PNG", transparency=0)
    assert add(officer_client, "logo.png", buffer.getvalue()).status_code == 302
    assert officer_client.get(reverse("wagtailimages:index")).status_code == 200


def get_rendition_pixel(officer, name, image, **options):
    """Return the centre pixel of the image's public rendition."""
    image.save(buffer := BytesIO(), PIL.Image.registered_extensions()[Path(name).suffix], **options)
    assert add(officer, name, buffer.getvalue()).status_code == 302
    with Image.objects.get().get_rendition("width-20|format-png").file.open() as file:
        return PIL.Image.open(file).convert("RGBA").getpixel((10, 10))


@pytest.mark.parametrize("profile", [b"torn", b"\0" * 3_000_000], ids=["damaged", "huge"])
def test_cmyk_image_with_bad_colour_profile_renders(officer_client, media, profile):
    black = PIL.Image.new("CMYK", (40, 40), (0, 0, 0, 255))
    assert get_rendition_pixel(officer_client, "affiche.jpg", black, icc_profile=profile) == (0, 0, 0, 255)
    assert Image.objects.get().file_size < 2_000


@pytest.mark.parametrize("name", ["logo.png", "logo.gif", "logo.webp"])
def test_a_logo_stays_transparent(officer_client, media, name):
    assert get_rendition_pixel(officer_client, name, PIL.Image.new("RGBA", (40, 40)))[3] == 0


def test_animated_image_becomes_still(officer_client, media):
    red, blue = (PIL.Image.new("RGB", (40, 40), colour) for colour in ("red", "blue"))
    assert get_rendition_pixel(officer_client, "logo.png", red, save_all=True, append_images=[blue]) == (
        255,
        0,
        0,
        255,
    )


def test_a_tall_diagram_keeps_its_width(officer_client, media):
    assert add(officer_client, "arbre.png", make_png(960, 5000)).status_code == 302
    assert Image.objects.values_list("width", "height").get() == (960, 5000)


def test_account_preferences_accept_no_avatar(officer_client):
    assert 'type="file"' not in officer_client.get("/admin/account/").text


@pytest.mark.parametrize("kind", ["avif", "gif", "png", "webp"])
def test_a_large_image_is_reduced_whatever_its_format(officer_client, media, monkeypatch, kind):
    """The admin re-encodes the image to display it, which takes 1 GB of memory for 24 megapixels."""
    monkeypatch.setattr("cms.backoffice.image_encoding.MAX_STORED_PIXELS", 600)
    PIL.Image.new("RGB", (60, 40)).save(buffer := BytesIO(), kind)
    assert add(officer_client, f"hall.{kind}", buffer.getvalue()).status_code == 302
    assert Image.objects.values_list("width", "height").get() == (30, 20)


def test_file_name_is_not_accepted_as_title(officer_client, media):
    """Screen readers announce the title. In a multiple upload, the file stays pending until it has one."""
    response = add(officer_client, "IMG_4513.jpg", make_photograph(60, 40), title="IMG_4513")
    assert "est le nom d’un fichier" in " ".join(response.context_data["form"].errors["title"])
    data = {"title": "IMG_4513", "collection": Collection.get_first_root_node().pk}
    upload = {"files[]": SimpleUploadedFile("IMG_4513.jpg", make_photograph(60, 40))}
    upload_id = officer_client.post(reverse("wagtailimages:add_multiple"), data | upload).json()[
        "uploaded_file_id"
    ]
    assert not Image.objects.exists()
    prefix = f"uploaded-image-{upload_id}"
    fields = {
        "title": "Le hall de la clinique",
        "description": "",
        "tags": "",
        "collection": data["collection"],
    }
    officer_client.post(
        reverse("wagtailimages:create_multiple_from_uploaded_image", args=[upload_id]),
        {f"{prefix}-{field}": value for field, value in fields.items()},
    )
    image = Image.objects.get()
    assert (image.title, image.height) == ("Le hall de la clinique", 60)
    gc.collect()  # A file left open would now raise a ResourceWarning.


def test_multiple_upload_validates_each_file(officer_client, media):
    data = {"title": "Photo", "collection": Collection.get_first_root_node().pk}
    upload = {"files[]": SimpleUploadedFile("photo.png", files.make_png_with_declared_size(30_000, 30_000))}
    payload = officer_client.post(reverse("wagtailimages:add_multiple"), data | upload).json()
    assert payload["success"] is False
    assert "pixels" in payload["error_message"]
    assert not Image.objects.exists()


def test_html_polyglot_is_served_as_image_only(officer_client, client, media):
    """The file is a valid image, so it is accepted; renditions are re-encoded without the trailing HTML."""
    assert add(officer_client, "photo.png", make_png(40, 40) + files.HTML).status_code == 302
    image = Image.objects.get()
    show_on_site(image)
    client.logout()
    response = client.get(image.get_rendition("width-20").url)
    assert response["Content-Type"] == "image/png"
    assert response["X-Content-Type-Options"] == "nosniff"
    assert b"<script" not in b"".join(response.streaming_content)
    assert client.get(image.file.url).status_code == 404


def test_photo_with_too_many_pixels_is_rejected_before_decoding(officer_client, media, monkeypatch):
    """Only the file header is read, and it declares 9,000 by 9,000 pixels."""
    content = bytearray(make_photograph(40, 40))
    frame = content.index(b"\xff\xc0")  # JPEG start of frame: length, precision, height, width.
    content[frame + 5 : frame + 9] = (9_000).to_bytes(2) * 2
    monkeypatch.setattr(PIL.Image.Image, "resize", lambda *args: pytest.fail("decoded"))
    assert "pixels" in str(add(officer_client, "photo.jpg", bytes(content)).context_data["form"].errors)


@pytest.mark.parametrize("sent", ["jpeg", "png", "webp"])
def test_public_renditions_have_no_gps_data(officer_client, media, sent):
    buffer = BytesIO()
    with PIL.Image.open(BytesIO(make_photograph(60, 40))) as photo:
        photo.save(buffer, sent, exif=photo.info["exif"])
    assert add(officer_client, f"hall.{sent}", buffer.getvalue()).status_code == 302
    for kind in ("jpeg", "png", "webp", "avif"):
        rendition = Image.objects.get().get_rendition(f"format-{kind}|width-20")
        with rendition.file.open() as stored, PIL.Image.open(stored) as rendered:
            assert (rendered.size, dict(rendered.getexif())) == ((20, 30), {})


def test_replacing_file_resets_focal_point_and_emptied_credit_is_removed(officer_client, media):
    add(officer_client, "portrait.png", make_png(40, 60))
    image = Image.objects.get()
    Image.objects.update(focal_point_x=20, focal_point_y=20, focal_point_width=10, focal_point_height=10)
    ImageCredit.objects.create(image=image, author="Claire Exemple")
    url = reverse("wagtailimages:edit", args=[image.pk])
    officer_client.post(
        url,
        get_edit_data(officer_client, url, file=SimpleUploadedFile("large.png", make_png(60, 40)), author=""),
    )
    image = Image.objects.get()
    assert (image.width, image.has_focal_point(), ImageCredit.objects.count()) == (60, False, 0)
