"""The back office's image form, which re-encodes uploads and rejects corrupt files."""

from typing import Any

from django.core.exceptions import ValidationError
from django.core.files.uploadedfile import UploadedFile
from django.forms import fields_for_model
from PIL import Image
from wagtail.images.fields import WagtailImageField
from wagtail.images.forms import BaseImageForm

from cms.backoffice.image_encoding import (
    CORRUPT_IMAGE_MESSAGE,
    MAX_SIDE_PIXELS,
    PILLOW_ERRORS,
    reencode_upload,
    with_decoding_lock,
)
from cms.core.upload_fields import check_upload_size
from cms.core.upload_limits import MAX_IMAGE_BYTES, MAX_PHOTOGRAPH_BYTES, format_limit
from cms.site.pages.images.image_crops import FocalPointField, set_focal_point
from cms.site.pages.models import ImageCredit
from cms.site.pages.rules import FILE_NAME_PATTERN, is_file_name

IMAGE_HELP_TEXT = (
    f"Photo JPEG ou HEIC de {format_limit(MAX_PHOTOGRAPH_BYTES)} au plus, ou image AVIF, GIF, PNG ou WebP de "
    f"{format_limit(MAX_IMAGE_BYTES)} au plus."
)


class SafeImageField(WagtailImageField):
    """An image field that re-encodes the upload before Wagtail reads it.

    Wagtail's field decodes the image to get its size: a decompression bomb would use all the memory, and a
    truncated file would raise an unhandled exception.
    """

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        self.help_text = IMAGE_HELP_TEXT
        self.widget.attrs["data-max-bytes"] = MAX_PHOTOGRAPH_BYTES

    @with_decoding_lock
    def to_python(self, data):
        if isinstance(data, UploadedFile):
            check_upload_size(data, MAX_PHOTOGRAPH_BYTES, "Réduisez l’image.")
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
        except Image.DecompressionBombError, Image.DecompressionBombWarning:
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
        if title := self.fields.get("title"):
            # static/cms/site/pages/image-crops.js warns before the file is sent.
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
            self.instance.set_focal_point(None)  # The focal point belonged to the former file.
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
