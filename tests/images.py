"""Small images for tests."""

import struct
from io import BytesIO

from django.core.files.base import ContentFile
from django.core.files.images import ImageFile
from PIL import Image


def make_png(width=640, height=480):
    buffer = BytesIO()
    Image.new("RGB", (width, height), "#0b6e6e").save(buffer, "PNG")
    return buffer.getvalue()


def make_image_file(name="un-pont.png"):
    return ImageFile(ContentFile(make_png()), name=name)


def make_photograph(width=4800, height=3200, image_format="JPEG"):
    """Return a file like a portrait phone photo, with EXIF rotation and GPS data."""
    exif = Image.Exif()
    exif[0x0112] = 6  # Orientation: rotate 90° clockwise.
    exif.get_ifd(0x8825)[1] = "N"
    buffer = BytesIO()
    Image.new("RGB", (width, height), "#0b6e6e").save(buffer, image_format, exif=exif.tobytes())
    return buffer.getvalue()


def make_photograph_with_malformed_exif():
    """Return a JPEG with an EXIF rotation and a resolution tag that wrongly holds text."""
    tags = struct.pack("<HHI4s", 0x112, 3, 1, b"\x06") + struct.pack("<HHI4s", 0x11A, 2, 4, b"abc")
    buffer = BytesIO()
    Image.new("RGB", (40, 30)).save(buffer, "JPEG", exif=b"Exif\0\0II*\0\x08\0\0\0\x02\0" + tags + b"\0" * 4)
    return buffer.getvalue()
