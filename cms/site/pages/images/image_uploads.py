"""Validation and re-encoding of the images that editors upload."""

import struct
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from io import BytesIO

from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.forms import fields_for_model
from PIL import Image, ImageCms, ImageOps, UnidentifiedImageError
from wagtail.images.fields import WagtailImageField
from wagtail.images.forms import BaseImageForm

from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import MEGABYTE, ReaderBusyError, ResourceLimits, read_with_limits
from cms.site.pages.images.image_crops import FocalPointField, set_default_focal_point, set_focal_point
from cms.site.pages.models import ImageCredit
from cms.site.pages.rules import FILE_NAME_PATTERN, is_file_name

# Each process decodes one image at a time, because decoding can take hundreds of MB and several users may
# upload at once.

DECODING_LOCK = threading.RLock()


def with_decoding_lock(function: Callable) -> Callable:
    @wraps(function)
    def wrapper(*args, **kwargs):
        with DECODING_LOCK:
            return function(*args, **kwargs)

    return wrapper


# Re-encoding makes an image cheap to resize: upright, in sRGB, and with a limited number of pixels.

#: The exceptions that Pillow raises for a file that it cannot, or refuses to, decode.
PILLOW_ERRORS = (
    Image.DecompressionBombError,
    UnidentifiedImageError,
    OSError,
    SyntaxError,
    ValueError,
    EOFError,
    RuntimeError,
    TypeError,
    struct.error,
)
ALLOWED_IMAGE_FORMATS = ("AVIF", "GIF", "JPEG", "PNG", "WEBP")
#: Images are reduced to 3,000 × 2,000 pixels. The widest is shown at 960, doubled on high-density screens.
MAX_STORED_PIXELS = 6_000_000
#: The limit for a JPEG is higher, because most are decoded at a fraction of their size.
MAX_JPEG_PIXELS = 64_000_000
#: WebP is limited to 16,383 pixels per side, and resizing a row of millions of pixels takes a gigabyte.
MAX_SIDE_PIXELS = 16_000


def reencode_image(content: bytes) -> bytes | None:
    """Re-encode an image in its own format, reduced if needed and without metadata.

    Only the first frame of an animation is kept.

    Returns:
        The new file content, or None if the image has too many pixels to be decoded.

    Raises:
        Exception: One of PILLOW_ERRORS, if the file is corrupt or is not an image.
    """
    try:
        image = Image.open(BytesIO(content), formats=ALLOWED_IMAGE_FORMATS)
    except (Image.DecompressionBombWarning, Image.DecompressionBombError):
        return None
    image_format = "JPEG" if image.format == "MPO" else image.format
    pixels = image.width * image.height
    max_pixels = MAX_JPEG_PIXELS if image_format == "JPEG" else settings.WAGTAILIMAGES_MAX_IMAGE_PIXELS
    if pixels > max_pixels or max(image.size) > MAX_SIDE_PIXELS:
        return None
    size = [max(1, round(side * min(1, MAX_STORED_PIXELS / pixels) ** 0.5)) for side in image.size]
    image.draft(None, size)
    image = _to_srgb(ImageOps.exif_transpose(_to_resizable_mode(image).resize(size, Image.LANCZOS)))
    image.info.clear()
    image.save(output := BytesIO(), image_format, quality=90, speed=9)
    return output.getvalue()


def _to_resizable_mode(image: Image.Image) -> Image.Image:
    """Convert an image to a mode that can be resampled: no palette, 8 bits per channel, explicit alpha."""
    if image.mode == "I;16":
        image.info.pop("transparency", None)
        return image.point(lambda grey: grey / 256).convert("L")
    if image.has_transparency_data:
        return image.convert("RGBA")
    return image if image.mode in ("L", "RGB", "CMYK") else image.convert("RGB")


def _to_srgb(image: Image.Image) -> Image.Image:
    """Convert an image to sRGB, using its ICC profile if it has a readable one."""
    mode = "RGBA" if image.mode == "RGBA" else "RGB"
    if profile := image.info.get("icc_profile"):
        with suppress(ImageCms.PyCMSError):
            srgb_profile = ImageCms.createProfile("sRGB")
            return ImageCms.profileToProfile(image, BytesIO(profile), srgb_profile, outputMode=mode)
    return image.convert(mode)


# The back-office image form re-encodes uploads, and rejects corrupt files and file names used as titles.

CORRUPT_IMAGE_MESSAGE = "Cette image est endommagée ou incomplète. Enregistrez-la de nouveau."
INVALID_IMAGE_MESSAGE = (
    "Ce fichier n’est pas une image valide (AVIF, GIF, JPEG, PNG ou WebP), ou il est endommagé."
)
RESOURCE_LIMIT_MESSAGE = "Cette image est trop volumineuse : réduisez-la, ou enregistrez-la de nouveau."
#: Up to this size, a photo above the site's upload limit is still accepted if re-encoding shrinks it enough.
MAX_REENCODED_UPLOAD_BYTES = 60 * MEGABYTE
IMAGE_RESOURCE_LIMITS = ResourceLimits(unzipped=0, memory=700 * MEGABYTE, seconds=12)


def reencode_upload(upload: UploadedFile) -> None:
    """Re-encode an uploaded image in place, in a subprocess with memory and time limits.

    The limits are needed because the file header does not reveal the cost of decoding. The upload is changed
    in place because Wagtail stores that file while it waits for a title.

    Raises:
        ValidationError: The file is corrupt, is not an image or exceeds the limits, or the server is busy.
    """
    content = upload.read()
    upload.seek(0)
    try:
        reencoded = read_with_limits(IMAGE_RESOURCE_LIMITS, lambda: reencode_image(content))
    except ReaderBusyError as error:
        raise ValidationError(str(error)) from None
    except BusinessRuleError:
        raise ValidationError(RESOURCE_LIMIT_MESSAGE) from None
    except UnidentifiedImageError:  # Wagtail would parse the file as XML, with no resource limit.
        raise ValidationError(INVALID_IMAGE_MESSAGE, code="invalid_image") from None
    except PILLOW_ERRORS:
        raise ValidationError(CORRUPT_IMAGE_MESSAGE, code="invalid_image") from None
    if reencoded:
        upload.truncate(0)
        upload.size = upload.write(reencoded)
        upload.seek(0)


class SafeImageField(WagtailImageField):
    """An image field that re-encodes the upload before Wagtail reads it.

    Wagtail's field decodes the image to get its size: a decompression bomb would use all the memory, and a
    truncated file would raise an unhandled exception.
    """

    @with_decoding_lock
    def to_python(self, data):
        if isinstance(data, UploadedFile):
            if data.size > MAX_REENCODED_UPLOAD_BYTES:
                self.check_image_file_size(data)  # This raises ValidationError.
            reencode_upload(data)
        return super().to_python(data)

    def check_image_pixel_size(self, f):
        if self._header_exceeds_pixel_limits(f):
            millions = self.max_image_pixels // 1_000_000
            raise ValidationError(
                f"Cette image a trop de pixels : {millions} millions au plus, et 16 000 de "
                "côté. Réduisez-la.",
                code="file_too_many_pixels",
            )
        try:
            super().check_image_pixel_size(f)
        except PILLOW_ERRORS as exc:
            raise ValidationError(CORRUPT_IMAGE_MESSAGE, code="invalid_image") from exc

    def _header_exceeds_pixel_limits(self, f: UploadedFile) -> bool:
        """Check the dimensions in the file header. An unreadable header is left to the other checks."""
        f.seek(0)
        try:
            with Image.open(f) as image:
                return image.width * image.height > self.max_image_pixels or max(image.size) > MAX_SIDE_PIXELS
        except (Image.DecompressionBombError, Image.DecompressionBombWarning):
            return True
        except PILLOW_ERRORS:
            return False
        finally:
            f.seek(0)


class ImageForm(BaseImageForm):
    """Wagtail's image form, with SafeImageField, the credit, the crops, and no file name as a title.

    In a multiple upload, an image whose title is rejected is not saved until it is given a new one.
    """

    author, licence = fields_for_model(ImageCredit, ["author", "licence"]).values()
    focal_point = FocalPointField()
    field_order = ["file", "title", "description", "author", "licence", "focal_point"]

    def __init__(self, *args, **kwargs):
        super().__init__(*args, **kwargs)
        if original_field := self.fields.get("file"):
            self.fields["file"] = SafeImageField(
                label=original_field.label, required=original_field.required, widget=original_field.widget
            )
        if title := self.fields.get(
            "title"
        ):  # static/cms/site/pages/image-crops.js warns before the file is sent.
            title.widget.attrs["data-file-name-pattern"] = FILE_NAME_PATTERN.pattern
        if description := self.fields.get("description"):
            description.help_text = "Lue aux personnes qui ne voient pas l’image. Par défaut : le titre."
        if self.instance.pk:
            self.fields["focal_point"].widget.image = self.instance
        if credit := getattr(self.instance, "credit", None):
            self.initial |= {"author": credit.author, "licence": credit.licence}

    def save(self, commit=True):
        if point := self.cleaned_data["focal_point"]:
            set_focal_point(self.instance, *point)
        elif "file" in self.changed_data and self.instance.pk:
            set_default_focal_point(self.instance)  # The focal point belonged to the former file.
        image = super().save(commit)
        if commit:
            image.file.close()  # Wagtail leaves it open after a multiple upload.
        credit = {name: self.cleaned_data[name] for name in ("author", "licence")}
        if commit and any(credit.values()):
            ImageCredit.objects.update_or_create(image=image, defaults=credit)
        elif commit:
            ImageCredit.objects.filter(image=image).delete()
        return image

    def clean_title(self):
        title = self.cleaned_data["title"]
        if is_file_name(title):
            raise ValidationError(
                f"« {title} » est le nom d’un fichier. Décrivez l’image : ce texte est lu aux personnes qui "
                "ne la voient pas."
            )
        return title
