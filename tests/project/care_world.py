"""Test objects for every directory URL, with data that only directory managers may read."""

from django.core.files.base import ContentFile

from association.organisations.models import CancerActivity
from care.care_services.services import links
from care.care_services.services.links import DirectoryContactLink
from care.entries.services import batches, changes
from care.entries.services.batches import ValidationLink
from care.models import (
    AssociatedSite,
    CareService,
    ContactLink,
    DccDeployment,
    DeclaredActivity,
    ErrorReport,
    RegionalNeed,
    TumorBoard,
    ValidationBatch,
)
from cms.site.pages.models import HomePage
from tests.care import making


def build(canary):
    """Create a public board with a check request, and an associated site in a batch with a valid link."""
    making.pages(HomePage.objects.get())
    hospital = making.facility("Hôpital des annuaires", "ME025")
    small = making.facility()
    centre = making.centre(hospital)
    making.secretary(centre)
    secrets = {"notes": canary, "professional_email": f"{canary}@exemple.invalid"}
    tumor_board = making.board(organisation=hospital, centre=centre.pk, schedule="1er jeudi, 8 h", **secrets)
    changes.propose(entry=tumor_board, values={"place": f"{canary} salle"}, checked=False)
    tumor_board.reviews.create(year=2025, quorum_met="always", schedule_followed="always", guidelines=canary)
    values = {"title": "Chimio", "organisation": small.pk, "partner": hospital.pk, "agreed_on": "2025-01-06"}
    changes.create_entry(model=AssociatedSite, values=values | secrets, checked=True)
    services(hospital, secrets | {"referral": canary, "contact_email": f"{canary}@exemple.invalid"}, canary)
    batches.send_link(batch=batches.make_batch(), to="ars@exemple.invalid")
    ValidationBatch.objects.get().file.save("lettre.pdf", ContentFile(b"%PDF-1.4 " + canary.encode()))
    ErrorReport.objects.create(organisation=hospital, entry=tumor_board, topic="other", message=canary)
    DeclaredActivity.objects.create(
        organisation=hospital, activity=CancerActivity.objects.first(), year=2025, count=3
    )


def services(hospital, secrets, canary):
    """Create a care service with a pending change, a private practitioner and a need."""
    care_service = making.service(organisation=hospital, **secrets)
    changes.propose(entry=care_service, values={"hours": canary}, checked=False)
    links.renew_contact_link(making.in_town().contact_email)
    RegionalNeed.objects.create(topic="visio", title=canary, organisation=hospital)
    DccDeployment.objects.create(organisation=hospital, stage="prevu")


def service():
    return CareService.objects.get(organisation__isnull=False)


def in_town():
    return CareService.objects.get(organisation=None)


def board():
    return TumorBoard.objects.get()


def contact_token():
    return DirectoryContactLink(ContactLink.objects.get()).path.split("/")[-2]


def token():
    return ValidationLink(ValidationBatch.objects.get()).token


URL_PARAMETERS = {
    ("/annuaires/", "slug"): lambda: board().slug,
    ("/annuaires/agendas/", "kind"): lambda: "rcp",
    ("/annuaires/erreur/", "kind"): lambda: "fiche",
    ("/annuaires/validation/", "token"): token,
    ("/annuaires/mes-fiches/", "token"): contact_token,
    ("/annuaires/mes-fiches/", "pk"): lambda: in_town().pk,
    ("/annuaires/depliants/", "name"): lambda: "usagers",
    ("/annuaires/liste/", "slug"): lambda: service().organisation.slug,
    ("/admin/careservice/", "pk"): lambda: service().pk,
    ("/admin/careservice/retirer/", "pk"): lambda: in_town().pk,
    ("/espace/rcp/", "pk"): lambda: board().pk,
    ("/espace/rcp/", "action"): lambda: "annuler",
}
