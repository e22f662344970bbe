"""The « Mesure de la fréquentation » section of the privacy page, which reflects this site's settings."""

from django.conf import settings

from cms.site.pages.legal.privacy_sections import PrivacySection, register


def get_section_context() -> dict[str, bool]:
    return {"visitors": settings.TRAFFIC_COUNTS_VISITORS}


register(PrivacySection("cms/site/privacy_section.html", get_section_context, order=10))
