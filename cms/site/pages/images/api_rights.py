"""The credit and licence of images in the API."""

from collections.abc import Iterable

from wagtail.images.models import Image

from cms.site.pages.api import rights
from cms.site.pages.models import ImageCredit


def get_rights_by_image(image_ids: Iterable[int], network: str) -> dict[int, rights.ReuseTerms]:
    """Return the credit and licence of each image that has them, by image ID, in one query."""
    return {
        credit.image_id: rights.ReuseTerms(credit.author, credit.get_licence_display())
        for credit in ImageCredit.objects.filter(image__in=image_ids)
    }


rights.register_rights(Image, get_rights_by_image)
