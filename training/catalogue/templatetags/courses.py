"""The template tag that lists courses on the pages of the apps below training."""

from django import template

from cms.site.pages.models import Theme
from cms.site.pages.navigation import MenuItem
from training.catalogue.agenda_source import get_catalogue_url
from training.catalogue.models import Course
from training.catalogue.public_courses import SignedProgramme

register = template.Library()


@register.simple_tag(takes_context=True)
def courses_about(context: template.Context, theme: Theme | None) -> list[MenuItem]:
    """Return links to the online courses whose signed programme has a theme, if the catalogue is public."""
    catalogue_url = theme and get_catalogue_url(context["request"])
    if not catalogue_url:
        return []
    rows = Course.objects.training().online().order_by("slug").values_list("slug", "charters__content")
    programmes = {slug: SignedProgramme.from_content(content) for slug, content in rows}
    return [
        MenuItem(programme.title, f"{catalogue_url}{slug}/")
        for slug, programme in programmes.items()
        if theme.slug in programme.themes
    ]
