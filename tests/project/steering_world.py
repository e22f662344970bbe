"""Test objects for every URL of the steering app."""

from django.core.files.base import ContentFile

from association.membership.models import FoundingText, Representative
from care.models import RegionalNeed
from cms.site.pages.models import HomePage
from steering.acknowledgements.services import AcknowledgementLink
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
from tests.steering import making

#: This marker goes in data that only management may read.
UNPUBLISHED = "garde-par-la-direction"


def build(canary):
    home = HomePage.objects.get()
    making.page(home)
    making.funders_page(home)
    project = making.project(public=True, lead=factories.person(last_name=canary))
    project.attachments.create(title="Rapport", file=ContentFile(making.PDF, "a.pdf"), public=True)
    making.project(title=UNPUBLISHED)
    agreement = making.agreement(title=UNPUBLISHED)
    call = Call.objects.create(title=UNPUBLISHED, funder="Fondation", closes_on=making.day(10))
    for record in (agreement, call):
        record.attachments.create(title=UNPUBLISHED, file=ContentFile(making.PDF, "a.pdf"))
    reading_round = AcknowledgementRound.objects.create(
        founding_text=FoundingText.objects.first(), audience="representants", due_on=making.day(9)
    )
    reader = factories.person(email="lecteur@exemple.invalid")
    factories.representative(reader, Representative.objects.authorised().first().organisation, kind="deputy")
    reading_round.acknowledgements.create(person=reader)
    PublicationSchedule.objects.create(kind="page", page=home, frequency="monthly")
    WatchItem.objects.create(title="Un décret", source="JO", url="https://exemple.invalid/decret")
    RegionalNeed.objects.create(topic="national", title="Une recommandation")


def token():
    return AcknowledgementLink(Acknowledgement.objects.get()).token


def inside(path):
    """Fill in the parameters of a subpath of the projects page."""
    row = Attachment.objects.get(public=True) if "pieces" in path else Project.objects.get(public=True)
    return path.replace("<int:pk>", str(row.pk))


URL_PARAMETERS = {
    ("/lecture/", "token"): token,
    ("/admin/regionalneed/transmettre/", "pk"): lambda: RegionalNeed.objects.get(topic="national").pk,
    **{(f"/admin/{name}/", "what"): lambda: "attachments" for name in ("agreement", "project", "call")},
    **{
        (f"/admin/{name}/piece/", "pk"): lambda name=name: Attachment.objects.exclude(**{name: None}).get().pk
        for name in ("agreement", "project", "call")
    },
}
