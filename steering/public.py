"""The public pages of the projects (with hosted units and linked networks) and of the funders."""

from django.shortcuts import get_object_or_404
from wagtail.contrib.routable_page.models import RoutablePageMixin, path

from cms.backoffice.uploaded_documents import document_response
from cms.core.dated import today
from cms.core.french import euros
from cms.site.pages.fields import BodyField
from cms.site.pages.models.base import IntroducedPage
from cms.site.pages.sections.site_sections import get_section_page
from steering.agreements.models import Agreement
from steering.attachments import Attachment
from steering.projects.models import Phase, Project
from training.charter.models import FundingRegisterPage


class ProjectsPage(RoutablePageMixin, IntroducedPage):
    template = "steering/projects.html"
    search_keywords = "projets, études, évaluations, liste"
    max_count = 1
    subpage_types = []

    class Meta:
        verbose_name = "page des projets"

    @path("", name="list")
    def projects(self, request):
        projects = Project.objects.filter(public=True).with_progress().order_by("-pk")
        linked = Agreement.objects.in_force().filter(public=True, kind__in=Agreement.PUBLIC_KINDS)
        linked = linked.order_by("title")
        context = {
            "running": [project for project in projects if project.phase not in Phase.FINAL_PHASES],
            "over": [project for project in projects if project.phase in Phase.FINAL_PHASES],
            "linked": linked,
            "is_empty": not projects and not linked,
        }
        return self.render(request, context_overrides=context)

    @path("<int:pk>/", name="project")
    def project(self, request, pk):
        project = get_object_or_404(
            Project.objects.with_progress().select_related("body", "group"), pk=pk, public=True
        )
        context = {
            "project": project,
            "partners": project.partners.select_related("organisation"),
            "funding": [(grant.funder, euros(grant.amount)) for grant in project.funding()],
            "attachments": project.attachments.filter(public=True),
            "breadcrumbs": [*self.breadcrumbs(request), (project.title, request.path)],
        }
        return self.render(request, template="steering/project.html", context_overrides=context)

    @path("pieces/<int:pk>/", name="attachment")
    def attachment(self, request, pk):
        attachment = get_object_or_404(Attachment, pk=pk, public=True, project__public=True)
        return document_response(attachment.file, attachment.title)


class FundersPage(IntroducedPage):
    """The funding agreements that staff made public. It shows no total, because their periods differ."""

    body = BodyField(verbose_name="texte", blank=True, help_text="Affiché sous la liste des financements.")

    template = "steering/funders.html"
    search_keywords = "financeurs, financement, subventions, budget"
    max_count = 1
    subpage_types = []
    content_panels = [*IntroducedPage.content_panels, "body"]

    class Meta:
        verbose_name = "page des financeurs"

    def get_context(self, request, *args, **kwargs):
        agreements = Agreement.objects.filter(
            public=True, kind__in=Agreement.FUNDING_KINDS, start_on__lte=today()
        ).select_related("organisation")
        ended = [agreement for agreement in agreements if agreement.ends_on and agreement.ends_on < today()]
        running = [agreement for agreement in agreements if agreement not in ended]
        running.sort(key=lambda agreement: agreement.amount or 0, reverse=True)
        periods = (("Financements en cours", running), ("Financements terminés", ended))
        return super().get_context(request, *args, **kwargs) | {
            "periods": [(heading, rows) for heading, rows in periods if rows],
            "register_page": get_section_page(request, FundingRegisterPage),
        }
