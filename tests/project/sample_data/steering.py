"""Test objects for every URL of the steering app."""

from django.core.files.base import ContentFile

from association.membership.models import FoundingText, Representative
from care.models import RegionalNeed
from cms.site.pages.models import HomePage
from steering.acknowledgements.request_kinds import AcknowledgementLink
from steering.models import (
    Acknowledgement,
    AcknowledgementRound,
    Attachment,
    Call,
    Project,
    PublicationSchedule,
    WatchItem,
)
from tests import factories
from tests.steering import factories as steering_factories

#: This marker goes in data that only management may read.
UNPUBLISHED = "garde-par-la-direction"


def populate(canary):
    home = HomePage.objects.get()
    steering_factories.create_projects_page(home)
    steering_factories.create_funders_page(home)
    project = steering_factories.create_project(public=True, lead=factories.create_person(last_name=canary))
    project.attachments.create(
        title="Rapport", file=ContentFile(steering_factories.PDF, "a.pdf"), public=True
    )
    steering_factories.create_project(title=UNPUBLISHED)
    agreement = steering_factories.create_agreement(title=UNPUBLISHED)
    call = Call.objects.create(
        title=UNPUBLISHED, funder="Fondation", closes_on=steering_factories.days_from_today(10)
    )
    for record in (agreement, call):
        record.attachments.create(title=UNPUBLISHED, file=ContentFile(steering_factories.PDF, "a.pdf"))
    reading_round = AcknowledgementRound.objects.create(
        founding_text=FoundingText.objects.first(),
        audience="representants",
        due_on=steering_factories.days_from_today(9),
    )
    reader = factories.create_person(email="lecteur@exemple.invalid")
    factories.create_representative(
        reader, Representative.objects.authorised().first().organisation, kind="deputy"
    )
    reading_round.acknowledgements.create(person=reader)
    PublicationSchedule.objects.create(kind="page", page=home, frequency="monthly")
    WatchItem.objects.create(title="Un décret", source="JO", url="https://exemple.invalid/decret")
    RegionalNeed.objects.create(topic="national", title="Une recommandation")


def get_acknowledgement_token():
    return AcknowledgementLink(Acknowledgement.objects.get()).token


def fill_subpath(path):
    """Fill in the parameters of a subpath of the projects page."""
    row = Attachment.objects.get(public=True) if "pieces" in path else Project.objects.get(public=True)
    return path.replace("<int:pk>", str(row.pk))


URL_PARAMETERS = {
    ("/lecture/", "token"): get_acknowledgement_token,
    ("/admin/demandes/", "kind"): lambda: "lecture",
    ("/admin/demandes/", "pk"): lambda: Acknowledgement.objects.get().round_id,
    ("/admin/demandes/<slug:kind>/destinataire/", "pk"): lambda: Acknowledgement.objects.get().pk,
    ("/admin/regionalneed/transmettre/", "pk"): lambda: RegionalNeed.objects.get(topic="national").pk,
    **{(f"/admin/{name}/", "what"): lambda: "attachments" for name in ("agreement", "project", "call")},
    **{
        (f"/admin/{name}/piece/", "pk"): lambda name=name: Attachment.objects.exclude(**{name: None}).get().pk
        for name in ("agreement", "project", "call")
    },
}
