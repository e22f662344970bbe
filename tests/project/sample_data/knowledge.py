"""Test objects for every URL of the knowledge app."""

from datetime import date

from django.core.files.base import ContentFile
from wagtail.actions.publish_page_revision import PublishPageRevisionAction
from wagtail.documents.models import Document
from wagtail.models import Page

from cms.site.pages.models import HomePage, Theme
from knowledge import models as knowledge
from knowledge.changes.models import ChangeNote
from tests import factories

#: Marks what editors prepare or receive, which the public must not read.
DRAFT = "SERIN"


def populate():
    create_guidelines()
    create_requested_review()
    create_knowledge_pages()
    create_other_networks()


def create_guidelines():
    """Create a draft guideline with a review request, a published one, and private reader feedback."""
    home = HomePage.objects.get()
    index = home.add_child(instance=knowledge.GuidelineIndexPage(title="Référentiels", slug="referentiels"))
    page = index.add_child(
        instance=knowledge.GuidelinePage(
            title="Référentiel publié", slug="publie", patient_summary="<p>En bref.</p>"
        )
    )
    page.authors.add(knowledge.GuidelineAuthor(person=factories.create_person(last_name="Autrice")))
    revision = page.save_revision()
    version = page.versions.create(
        number=1, validated_on=date(2026, 1, 5), validating_body="Conseil scientifique",
        review_due=date(2028, 1, 5), published_at=factories.now(), content=revision.content,
    )  # fmt: skip
    knowledge.GuidelineLifecycle.objects.filter(page=page).update(
        state="published", current_version=version, public_revision=revision
    )
    PublishPageRevisionAction(revision).execute(skip_permission_checks=True)
    create_change_note(page)
    drafted = index.add_child(
        instance=knowledge.GuidelinePage(title=f"{DRAFT} brouillon", slug="brouillon", method=DRAFT)
    )
    drafted.save_revision()
    drafted.reviews.create(
        version=1, stage="internal", person=factories.create_person(last_name=f"{DRAFT} relectrice"),
        asked_on=date(2026, 1, 5), comment=f"{DRAFT} remarques",
    )  # fmt: skip
    knowledge.Follower.objects.create(page=page, email="canari.suit@exemple.invalid")
    page.feedback.create(
        version=1, reader_type="other", usefulness="no", message=f"{DRAFT} avis", name=f"{DRAFT} lectrice",
        email="canari.lectrice@exemple.invalid",
    )  # fmt: skip


def create_change_note(page):
    ChangeNote.objects.create(page=page, published_on=date(2026, 1, 5), sentence="Une dose est précisée.")


def create_requested_review():
    """Create a guideline under review whose reviewer was e-mailed a link that shows the text."""
    index = knowledge.GuidelineIndexPage.objects.get()
    page = index.add_child(instance=knowledge.GuidelinePage(title="Référentiel relu", slug="relu"))
    page.save_revision()
    knowledge.GuidelineLifecycle.objects.filter(page=page).update(
        state="external_review", submitted_revision=page.latest_revision
    )
    page.reviews.create(
        version=1, stage="external", person=factories.create_person(email="canari.relit@exemple.invalid"),
        asked_on=date(2026, 1, 5), sent_at=factories.now(),
    )  # fmt: skip


def create_knowledge_pages():
    """Create a drug sheet, a dossier, the library and a document whose earlier version is private."""
    home = Page.objects.get(slug="accueil-essai")
    drug = knowledge.Drug.objects.create(name="Démotinib")
    index = home.add_child(instance=knowledge.DrugIndexPage(title="Fiches", slug="fiches"))
    sheet = index.add_child(
        instance=knowledge.DrugSheetPage(title="Démotinib", slug="demotinib", drug=drug, variant="patients")
    )
    create_change_note(sheet)
    cancers = home.add_child(instance=knowledge.CancerIndexPage(title="Par cancer", slug="cancers"))
    cancers.add_child(
        instance=knowledge.CancerPage(
            title="Cancer du sein", localisation=Theme.objects.get(slug="senologie")
        )
    )
    home.add_child(instance=knowledge.DossierPage(title="Dossier", slug="dossier"))
    home.add_child(instance=knowledge.LibraryPage(title="Bibliothèque", slug="bibliotheque"))
    document = Document.objects.order_by("pk").first()
    knowledge.Resource.objects.create(document=document)
    knowledge.DocumentVersion.objects.create(
        document=document, number=1, filename="ancien.pdf", size=1, sha1="0" * 40, note=f"{DRAFT} raison",
        file=ContentFile(b"%PDF-1.4 " + DRAFT.encode(), name="ancien.pdf"),
    )  # fmt: skip


def create_other_networks():
    """Create a followed network and one of its news items."""
    network = knowledge.OtherNetwork.objects.create(name="Voisins", url="https://voisins.invalid/")
    network.items.create(kind="news", url="https://voisins.invalid/a", title="Une annonce des voisins")
