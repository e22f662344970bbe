"""What the network must enter before it can invoice the seats of a course."""

from django.urls import reverse

from association.finance.models import FinanceSettings
from association.finance.seller import get_network
from cms.core.french import format_list
from cms.core.modules import is_available
from training.billing.content import list_missing_agreement_details
from training.billing.models import Fee
from training.catalogue.models import Course
from training.registration.models import Option


def is_sold(course: Course) -> bool:
    """Return whether the network charges for a seat, a ticket or an option of a course."""
    if not (course.provider.is_network and is_available(Fee)):
        return False
    prices = [ticket_type.price for ticket_type in course.ticket_types.all()] or [course.price]
    return any(prices) or Option.objects.filter(question__terms__course=course, price__gt=0).exists()


def list_invoicing_prerequisites(course: Course, back_url: str) -> list[tuple[str, str]]:
    """Return the French label of each missing item, and the URL of its form, which leads to `back_url`."""
    if not is_sold(course):
        return []
    query = {"next": back_url}
    settings = FinanceSettings.current()
    network = get_network(settings)
    items = []
    if not settings.payment_instructions:
        args = ["finance", "financesettings", settings.pk or 1]
        items.append(("Saisir l’IBAN du réseau", reverse("wagtailsettings:edit", args=args, query=query)))
    identity = {"le SIREN": network.siren, "l’adresse": network.address.strip()}
    if missing := [name for name, value in identity.items() if not value]:
        args = ["pages", "networksettings", network.pk or 1]
        url = reverse("wagtailsettings:edit", args=args, query=query)
        items.append((f"Saisir {format_list(missing)} du réseau", url))
    if not course.is_training:
        return items
    if not course.provider.nda_number:
        url = reverse("trainingprovider:edit", args=[course.provider_id], query=query)
        items.append(("Saisir le numéro de déclaration d’activité", url))
    if missing := list_missing_agreement_details(course):
        url = reverse("course:edit", args=[course.pk], query=query, fragment="id_objectives")
        items.append((f"Indiquer, pour les conventions, {format_list(missing)}", url))
    return items
