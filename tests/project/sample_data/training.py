"""Test objects for every training URL, including data that is not public yet."""

from django.core.files.base import ContentFile
from wagtail.models import Page

from association.finance.models import Invoice
from tests import factories
from tests.training import factories as training_factories
from training.catalogue.models import CataloguePage, Course, CourseSession, SessionMaterial, TrainingNeed
from training.charter.models import (
    CharterText,
    FunderSignature,
    FundingCharter,
    FundingLine,
    FundingRegisterPage,
    IndependenceThresholds,
)
from training.charter.request_kinds import InterestsLink
from training.charter.services import funders, interests, received, texts
from training.charter.services.approval import SigningLink
from training.charter.services.versions import open_version

ONLINE = "Annoncer une maladie grave"
PREPARED = "En préparation"


def populate(canary):
    """Create a published course with a funder and an amendment, and a non-public draft course."""
    home = Page.objects.get(slug="accueil-essai")
    home.add_child(instance=CataloguePage(title="Formations", slug="formations"))
    home.add_child(instance=FundingRegisterPage(title="Financements", slug="financements"))
    published_course = training_factories.create_course(ONLINE)
    session = training_factories.create_session(
        published_course, remote_link=f"https://exemple.invalid/{canary}"
    )
    slides = ContentFile(b"%PDF", "support.pdf")
    SessionMaterial.objects.create(session=session, title="Diapositives", file=slides, size=4, is_public=True)
    funder = training_factories.create_funder()
    funder.notes = canary
    funder.save()
    funder.signatures.get().scan.save("essai.pdf", ContentFile(b"%PDF"))
    charter = training_factories.publish_with_charter(published_course, payers=[funder])
    reference = FundingLine.objects.get().reference
    received.record_received_amounts(charter=charter, received={reference: 900}, source="Relevé")
    funders.request_kind_change(funder=funder, kind="foundation", siren="732829320", reason="Erreur")
    open_version(course=published_course)
    interests.request_missing_declarations(charter=training_factories.create_course(PREPARED).charters.get())
    training_factories.create_course(f"{canary} pas encore signée")
    texts.prepare()
    IndependenceThresholds.objects.create(start_on="2020-01-01", decision="CA")
    TrainingNeed.objects.create(subject=f"{canary} besoin", person=factories.create_person())


def get_public_course():
    return Course.objects.get(title=ONLINE)


def get_draft_charter():
    """Return the unsigned charter, for which a speaker was asked to declare interests."""
    return FundingCharter.objects.get(course__title=PREPARED)


def get_signed_charter():
    return FundingCharter.objects.get(state="published")


def get_pending_declaration():
    """Return the pending declaration of interest."""
    return get_draft_charter().interests.get()


URL_PARAMETERS = {
    ("/admin/chartertext/", "pk"): lambda: CharterText.objects.get(adopted_on=None).pk,
    ("/admin/fundingcharter/", "pk"): lambda: get_draft_charter().pk,
    ("/admin/fundingcharter/signee/", "pk"): lambda: get_signed_charter().pk,
    ("/admin/fundingcharter/avenant/", "pk"): lambda: get_signed_charter().pk,
    ("/admin/fundingcharter/clore/", "pk"): lambda: get_signed_charter().pk,
    ("/admin/fundingcharter/recu/", "pk"): lambda: get_signed_charter().pk,
    ("/admin/fundingcharter/relire-recu/", "pk"): lambda: get_signed_charter().pk,
    ("/admin/fundingcharter/renouveler/", "pk"): lambda: get_signed_charter().pk,
    ("/admin/fundingcharter/financement/<int:pk>/modifier/", "pk"): lambda: FundingLine.objects.first().pk,
    ("/admin/fundingcharter/financement/<int:pk>/facturer/", "pk"): lambda: FundingLine.objects.first().pk,
    ("/admin/fundingcharter/facture/", "pk"): lambda: Invoice.objects.first().pk,
    ("/admin/fundingcharter/liens/<int:pk>/ecrire/", "pk"): lambda: get_pending_declaration().pk,
    ("/admin/fundingcharter/liens/<int:pk>/papier/", "pk"): lambda: get_pending_declaration().pk,
    ("/admin/funder/exemplaire/", "pk"): lambda: FunderSignature.objects.first().pk,
    ("/formation/", "slug"): lambda: get_public_course().slug,
    ("/financement-a-signer/", "token"): lambda: SigningLink(get_signed_charter()).token,
    ("/interets/", "token"): lambda: InterestsLink(get_pending_declaration()).token,
    ("/<path:index>/formations.ics", "index"): lambda: "formations",
    ("/<path:index>/session-", "index"): lambda: "formations",
    ("/<path:index>/session-", "pk"): lambda: CourseSession.objects.get().pk,
    ("/<path:index>/support-", "index"): lambda: "formations",
    ("/<path:index>/support-", "pk"): lambda: SessionMaterial.objects.get().pk,
    ("/<path:index>/financements.", "index"): lambda: "financements",
    ("/<path:index>/charte-", "index"): lambda: "financements",
    ("/<path:index>/charte-", "pk"): lambda: get_signed_charter().pk,
}


def fill_subpath(path, page):
    """Return the part of a URL below a training page, with its parameters filled in."""
    if isinstance(page, FundingRegisterPage):
        return path.replace("<slug:reference>", FundingLine.objects.first().reference.lower())
    return path.replace("<slug:slug>", get_public_course().slug)
