"""The warning that nobody is named to sign the certificates of a course."""

from django.urls import reverse
from django.utils.html import format_html

from cms.backoffice.link_permissions import link_if_allowed
from training.catalogue.models import Course


def get_signatory_warning(course: Course, back_url: str) -> str:
    """Return the warning as HTML, with a link to the form, which leads to `back_url`. It may be ""."""
    if course.provider.signatory or course.is_for_general_public:
        return ""
    url = reverse("trainingprovider:edit", args=[course.provider_id], query={"next": back_url})
    return format_html(
        "Les certificats n’ont pas de signataire : ils porteront le nom de la personne qui clôture les "
        "présences. {}",
        link_if_allowed(url, "Indiquer le signataire et son cachet"),
    )
