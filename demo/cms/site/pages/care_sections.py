"""The sections « Patients et proches » and « Parcours de soins », linked from the home page."""

from django.utils import timezone

from cms.site.pages.models import HomePage, LandingPage, StandardPage
from demo.cms.site.pages import pathway_pages, patient_pages
from demo.cms.site.pages.text import add_page, build_medical_warning
from knowledge.cancers.default_pages import create_default_pages
from knowledge.models import CancerIndexPage


class SectionBuilder:
    """A builder for a section and its child pages, each of which ends with a medical warning."""

    def __init__(self, author, audience):
        self.author = author
        self.audience = audience

    def open(self, title, slug, introduction):
        """Create the section page without a body, since the body links to its child pages."""
        self.page = self._add(HomePage.objects.get(), title, slug, introduction, show_in_menus=True)
        return self.page

    def open_landing_page(self, title, slug, description):
        """Create the section page as an empty landing page, which landing_pages.py fills in."""
        now = timezone.now()
        page = LandingPage(
            title=title, slug=slug, search_description=description, audience=self.audience,
            show_in_menus=True,
            owner=self.author, first_published_at=now, last_published_at=now,
        )  # fmt: skip
        self.page = HomePage.objects.get().add_child(instance=page)

    def add(self, title, slug, introduction, *body):
        return self._add(self.page, title, slug, introduction, body=[*body, build_medical_warning()])

    def close(self, *body):
        """Set the body of the section page, once its child pages exist."""
        page = StandardPage.objects.get(pk=self.page.pk)
        page.body = [*body, build_medical_warning()]
        page.save()

    def _add(self, parent, *words, **fields):
        fields |= {"audience": self.audience, "published_at": timezone.now()}
        return add_page(parent, self.author, StandardPage, *words, **fields)


def create_care_sections(author, pictures):
    """Create both sections. The resources and site pages must already exist."""
    patient_pages.create_patient_pages(SectionBuilder(author, "patients"), pictures)
    pathway_pages.create_pathway_pages(SectionBuilder(author, "professionals"), pictures)
    index = add_page(
        HomePage.objects.get(), author, CancerIndexPage, "Par cancer", "cancers",
        "Choisissez un cancer pour voir les soins et les ressources de la région.",
        published_at=timezone.now(),
    )  # fmt: skip
    create_default_pages(index)
