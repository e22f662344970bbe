"""Re-encoding of uploaded images, and conversion of the HEIC photographs of telephones."""

import struct
import threading
from collections.abc import Callable
from contextlib import suppress
from functools import wraps
from io import BytesIO
from pathlib import PurePath

import pillow_heif
from django.conf import settings
from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from PIL import Image, ImageCms, ImageOps, UnidentifiedImageError

from cms.backoffice.file_types import detect_pdf_or_image, read_head
from cms.core.errors import BusinessRuleError
from cms.imports.bounded_reading import MEGABYTE, ReaderBusyError, ResourceLimits, read_with_limits

pillow_heif.register_heif_opener()

# Each process decodes one image at a time, because decoding can take hundreds of MB and several users may
# upload at once.

DECODING_LOCK = threading.RLock()


def with_decoding_lock(function: Callable) -> Callable:
    @wraps(function)
    def wrapper(*args: object, **kwargs: object) -> object:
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
ALLOWED_IMAGE_FORMATS = ("AVIF", "GIF", "HEIF", "JPEG", "PNG", "WEBP")
#: Images are reduced to 3,000 × 2,000 pixels. The widest is shown at 960, doubled on high-density screens.
MAX_STORED_PIXELS = 6_000_000
#: The limit for JPEG and HEIC is higher, because telephones take photographs of 50 megapixels.
MAX_PHOTO_PIXELS = 64_000_000
#: WebP is limited to 16,383 pixels per side, and resizing a row of millions of pixels takes a gigabyte.
MAX_SIDE_PIXELS = 16_000


def reencode_image(content: bytes) -> bytes | None:
    """Re-encode an image in its own format, reduced if needed and without metadata.

    Only the first frame of an animation is kept. HEIC, which few browsers show, becomes JPEG or PNG.

    Returns:
        The new file content, or None if the image has too many pixels to be decoded.

    Raises:
        Exception: One of PILLOW_ERRORS, if the file is corrupt or is not an image.
    """
    try:
        image: Image.Image = Image.open(BytesIO(content), formats=ALLOWED_IMAGE_FORMATS)
    except Image.DecompressionBombWarning, Image.DecompressionBombError:
        return None
    image_format = _get_stored_format(image)
    pixels = image.width * image.height
    max_pixels = MAX_PHOTO_PIXELS if image_format == "JPEG" else settings.WAGTAILIMAGES_MAX_IMAGE_PIXELS
    if pixels > max_pixels or max(image.size) > MAX_SIDE_PIXELS:
        return None
    scale = min(1, MAX_STORED_PIXELS / pixels) ** 0.5
    size = (max(1, round(image.width * scale)), max(1, round(image.height * scale)))
    image.draft(None, size)
    image = _to_srgb(
        ImageOps.exif_transpose(_to_resizable_mode(image).resize(size, Image.Resampling.LANCZOS))
    )
    image.info.clear()
    output = BytesIO()
    image.save(output, image_format, quality=90, speed=9)
    return output.getvalue()


def _get_stored_format(image: Image.Image) -> str | None:
    if image.format in ("HEIF", "MPO"):
        return "PNG" if image.has_transparency_data else "JPEG"
    return image.format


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
            return ImageCms.profileToProfile(image, BytesIO(profile), srgb_profile, outputMode=mode) or image
    return image.convert(mode)


CORRUPT_IMAGE_MESSAGE = "Cette image est endommagée ou incomplète. Enregistrez-la de nouveau."
INVALID_IMAGE_MESSAGE = (
    "Ce fichier n’est pas une image valide (AVIF, GIF, HEIC, JPEG, PNG ou WebP), ou il est endommagé."
)
RESOURCE_LIMIT_MESSAGE = "Cette image est trop volumineuse : réduisez-la, ou enregistrez-la de nouveau."
IMAGE_RESOURCE_LIMITS = ResourceLimits(unzipped=0, memory=700 * MEGABYTE, seconds=12)


def reencode_upload(upload: UploadedFile) -> None:
    """Re-encode an uploaded image in place, in a subprocess with memory and time limits.

    The limits are needed because the file header does not reveal the cost of decoding. The upload is changed
    in place because Wagtail stores that file while it waits for a title.

    Raises:
        ValidationError: The file is corrupt, is not an image or exceeds the limits, or the server is busy.
    """
    name = PurePath(upload.name or "")
    # A telephone may convert its photograph and keep the name, or the reverse.
    needs_extension = _is_heic(upload) or name.suffix.lower() in (".heic", ".heif")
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
        if needs_extension and (extension := detect_pdf_or_image(upload)):
            upload.name = f"{name.stem}.{extension}"


def convert_heic_upload(upload: UploadedFile) -> None:
    """Convert a HEIC photograph in place, as `reencode_upload` does. Any other file is left as it is."""
    if _is_heic(upload):
        with DECODING_LOCK:
            reencode_upload(upload)


def _is_heic(upload: UploadedFile) -> bool:
    head = read_head(upload)
    return head[4:8] == b"ftyp" and pillow_heif.get_file_mimetype(head).startswith("image/hei")
