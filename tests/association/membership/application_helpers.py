"""Helpers shared by the tests of applications, signatures and departures."""

import re

from django.urls import reverse

from cms.mail.models import Message
from tests import factories


def build_application_data(**changes):
    """Return valid POST data for the public application form."""
    from association.organisations.models import OrganisationType

    kind, _ = OrganisationType.objects.get_or_create(
        code="essai", defaults={"label": "Association d’essai", "family": "patient"}
    )
    college = changes.pop("college", None) or factories.CollegeFactory()
    return {
        "name": "Association des Essais",
        "type": kind.pk,
        "finess": "",
        "siret": "",
        "street": "3 rue de l’Exemple",
        "address_extra": "",
        "postcode": "31000",
        "city": "Toulouse",
        "college": college.pk,
        "joining": "direct",
        "network": "",
        "contact_first_name": "Anne",
        "contact_last_name": "Contact",
        "contact_function": "Secrétaire",
        "contact_email": "anne@essais.invalid",
        "contact_phone": "05 36 49 00 01",
        "holder_first_name": "Paul",
        "holder_last_name": "Titulaire",
        "holder_function": "Président",
        "holder_email": "paul@essais.invalid",
        "deputy_first_name": "",
        "deputy_last_name": "",
        "deputy_function": "",
        "deputy_email": "",
        "message": "",
        "organisation": "",
        "site_web": "",
        "commitments": "on",
    } | changes


def get_emailed_link(kind, address=None):
    """Return the URL path of the link in the latest e-mail of a given kind."""
    messages = Message.objects.filter(kind=kind)
    if address:
        messages = messages.filter(address=address)
    return re.search(r"https?://[^/\s]+(/adherer/[^\s\"<]+)", messages.order_by("pk").last().text)[1]


def post_application(client, **changes):
    """Submit the public form and return the application and the path of its tracking link."""
    from association.membership.models import Application

    response = client.post("/adherer/demande/", build_application_data(**changes))
    assert response.status_code == 302, response.context["form"].errors
    return Application.objects.order_by("pk").last(), get_emailed_link("membership.application_link")


def create_confirmed_application(client, **changes):
    application, link = post_application(client, **changes)
    client.post(f"{link}confirmer/")
    application.refresh_from_db()
    return application, link


def get_acceptance_url(application):
    """Return the URL of the back-office page that accepts an application."""
    return reverse("application:transmettre", args=[application.pk])


def get_acceptance_data(backoffice_client, application):
    """Open the acceptance page and return the POST data that a browser would submit."""
    form = backoffice_client.get(get_acceptance_url(application)).context["form"]
    chosen = form.initial["organisation"]
    return {
        "seen": form.initial["seen"],
        "organisation": chosen.pk if chosen else "",
        "college": application.college_id,
        "on": f"{form.initial['on']:%d/%m/%Y}",
        "holder": "new",
    }


def review_and_accept(application, organisation=None, **chosen):
    """Accept an application, using an up-to-date review snapshot."""
    from association.membership.joining.services import applications

    application.refresh_from_db()
    snapshot = applications.get_review_snapshot(application, organisation)
    return applications.accept(
        application=application, organisation=organisation, seen=snapshot, user=None, **chosen
    )
