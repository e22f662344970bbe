"""Test objects for every directory URL, with data that only directory managers may read."""

from django.core.files.base import ContentFile

from association.organisations.models import CancerActivity
from care.care_services.services import links
from care.care_services.services.links import DirectoryContactLink
from care.entries.request_kinds import ValidationLink
from care.entries.services import batches, changes
from care.models import (
    AssociatedSite,
    CareService,
    ContactLink,
    DccDeployment,
    DeclaredActivity,
    ErrorReport,
    RegionalNeed,
    Trial,
    TumorBoard,
    ValidationBatch,
)
from cms.site.pages.models import HomePage
from tests.care import factories as care_factories
from tests.care.trials.factories import create_trial


def populate(canary):
    """Create a public board with a check request, and an associated site in a batch with a valid link."""
    care_factories.create_pages(HomePage.objects.get())
    hospital = care_factories.create_facility("Hôpital des annuaires", "ME025")
    small = care_factories.create_facility()
    centre = care_factories.create_centre(hospital)
    care_factories.create_secretary(centre)
    secrets = {"notes": canary, "professional_email": f"{canary}@exemple.invalid"}
    tumor_board = care_factories.create_board(
        organisation=hospital, centre=centre.pk, schedule="1er jeudi, 8 h", **secrets
    )
    changes.propose(entry=tumor_board, values={"place": f"{canary} salle"}, checked=False)
    tumor_board.reviews.create(year=2025, quorum_met="always", schedule_followed="always", guidelines=canary)
    values = {"title": "Chimio", "organisation": small.pk, "partner": hospital.pk, "agreed_on": "2025-01-06"}
    changes.create_entry(model=AssociatedSite, values=values | secrets, checked=True)
    create_services(
        hospital, secrets | {"referral": canary, "contact_email": f"{canary}@exemple.invalid"}, canary
    )
    batches.send_link(batch=batches.make_batch(), to="ars@exemple.invalid")
    ValidationBatch.objects.get().file.save("lettre.pdf", ContentFile(b"%PDF-1.4 " + canary.encode()))
    ErrorReport.objects.create(organisation=hospital, entry=tumor_board, topic="other", message=canary)
    DeclaredActivity.objects.create(
        organisation=hospital, activity=CancerActivity.objects.first(), year=2025, count=3
    )


def create_services(hospital, secrets, canary):
    """Create a care service with a pending change, a private practitioner, a need and a trial."""
    care_service = care_factories.create_service(organisation=hospital, **secrets)
    changes.propose(entry=care_service, values={"hours": canary}, checked=False)
    links.renew_contact_link(care_factories.create_private_practice().contact_email)
    RegionalNeed.objects.create(topic="visio", title=canary, organisation=hospital)
    DccDeployment.objects.create(organisation=hospital, stage="prevu")
    create_trial(canary, facility=hospital, state=Trial.State.TO_CONFIRM)
    create_trial(facility=hospital)


def get_service():
    return CareService.objects.get(organisation__isnull=False)


def get_private_practice():
    return CareService.objects.get(organisation=None)


def get_public_trial():
    return Trial.objects.public().get()


def get_board():
    return TumorBoard.objects.get()


def get_contact_token():
    return DirectoryContactLink(ContactLink.objects.get()).path.split("/")[-2]


def get_validation_token():
    return ValidationLink(ValidationBatch.objects.get()).token


URL_PARAMETERS = {
    ("/annuaires/", "slug"): lambda: get_board().slug,
    ("/annuaires/agendas/", "kind"): lambda: "rcp",
    ("/annuaires/erreur/", "kind"): lambda: "fiche",
    ("/annuaires/validation/", "token"): get_validation_token,
    ("/annuaires/mes-fiches/", "token"): get_contact_token,
    ("/annuaires/mes-fiches/", "pk"): lambda: get_private_practice().pk,
    ("/annuaires/depliants/", "name"): lambda: "usagers",
    ("/annuaires/liste/", "slug"): lambda: get_service().organisation.slug,
    ("/admin/careservice/", "pk"): lambda: get_service().pk,
    ("/admin/careservice/retirer/", "pk"): lambda: get_private_practice().pk,
    ("/admin/trial/", "pk"): lambda: Trial.objects.to_confirm().get().pk,
    ("/espace/rcp/", "pk"): lambda: get_board().pk,
    ("/espace/rcp/", "action"): lambda: "annuler",
}
