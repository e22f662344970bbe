"""The HEIC photographs of telephones, in each kind of field that takes an image."""

import pytest
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import SimpleUploadedFile
from PIL import Image

from association.membership.uploads import ScanField, StaffScanField
from cms.backoffice.uploaded_documents import DocumentField
from cms.site.pages.images.image_uploads import SafeImageField
from tests.images import make_photograph


@pytest.fixture(scope="module")
def heic():
    return make_photograph(96, 64, "HEIF")


@pytest.mark.parametrize("field", [SafeImageField, DocumentField, StaffScanField])
def test_heic_becomes_an_upright_jpeg_without_gps_data(heic, field):
    upload = field(label="Photo").clean(SimpleUploadedFile("IMG_0042.HEIC", heic))
    assert upload.name.endswith(".jpg")
    with Image.open(upload, formats=["JPEG"]) as image:
        assert image.size == (64, 96)
        assert not image.getexif()


def test_jpeg_that_kept_its_heic_name_is_accepted():
    assert SafeImageField().clean(SimpleUploadedFile("hall.heic", make_photograph(60, 40))).name == "hall.jpg"


def test_truncated_heic_is_refused(heic):
    with pytest.raises(ValidationError, match="endommagé"):
        SafeImageField().clean(SimpleUploadedFile("hall.heic", heic[:-200]))


def test_heic_of_an_anonymous_visitor_is_not_decoded(heic):
    with pytest.raises(ValidationError, match="PNG ou JPEG"):
        ScanField("Pouvoir").clean(SimpleUploadedFile("pouvoir.heic", heic))
