"""One real object behind every address of the directories, and what only their keepers read."""

from django.core.files.base import ContentFile

from association.organisations.models import CancerActivity
from care.boards.services.reviews import answer_review
from care.entries.services import batches, changes
from care.models import AssociatedSite, DeclaredActivity, ErrorReport, TumorBoard, ValidationBatch
from cms.pages.models import HomePage
from tests.care import making


def build(canary):
    """A public board with a request to check; an associated site in a batch whose link is open."""
    making.pages(HomePage.objects.get())
    hospital, small = making.facility("Hôpital des annuaires", "ME025"), making.facility()
    centre = making.centre(hospital)
    making.secretary(centre)
    secrets = {"notes": canary, "professional_email": f"{canary}@exemple.invalid"}
    made = making.board(organisation=hospital, centre=centre.pk, rhythm="1er jeudi, 8 h", **secrets)
    changes.propose(entry=made, values={"place": f"{canary} salle"}, checked=False)
    answer_review(board=made, quorum_met="always", rhythm_kept="always", guidelines=canary)
    values = {"title": "Chimio", "organisation": small.pk, "partner": hospital.pk, "agreed_on": "2025-01-06"}
    changes.open_entry(model=AssociatedSite, values=values | secrets, checked=True)
    batches.send_link(batch=batches.make_batch(), to="ars@exemple.invalid")
    ValidationBatch.objects.get().file.save("lettre.pdf", ContentFile(b"%PDF-1.4 " + canary.encode()))
    ErrorReport.objects.create(organisation=hospital, entry=made, topic="other", message=canary)
    DeclaredActivity.objects.create(
        organisation=hospital, activity=CancerActivity.objects.first(), year=2025, count=3
    )


def board():
    return TumorBoard.objects.get()


def token():
    return batches.token_of(ValidationBatch.objects.get())


ADDRESSES = {
    ("/annuaires/", "slug"): lambda: board().slug,
    ("/annuaires/agendas/", "kind"): lambda: "rcp",
    ("/annuaires/erreur/", "kind"): lambda: "fiche",
    ("/annuaires/validation/", "token"): token,
    ("/espace/rcp/", "pk"): lambda: board().pk,
    ("/espace/rcp/", "act"): lambda: "annuler",
}
