"""The steering app's panels on the back-office dashboard."""

from datetime import timedelta

from django.urls import reverse

from cms.backoffice import dashboard
from cms.backoffice.dashboard import MAX_PANEL_LINES, build_panel
from cms.core.dated import today
from steering.models import Agreement, Call, PublicationSchedule, Step


@dashboard.register(permission="steering.change_agreement")
def agreements_to_renew_panel(user):
    url = reverse("agreement:index", query={"due": "yes"})
    return build_panel("Conventions à renouveler", Agreement.objects.to_renew(), url)


@dashboard.register(permission="steering.change_call")
def closing_calls_panel(user):
    soon = Call.objects.to_answer().filter(closes_on__lte=today() + timedelta(days=30)).order_by("closes_on")
    return build_panel("Appels à projets bientôt clos", soon, reverse("call:index"))


@dashboard.register(permission="steering.change_project")
def overdue_steps_panel(user):
    late = list(Step.objects.overdue().select_related("project"))
    lines = [
        (f"{step.project} : {step}", step.project.get_backoffice_url()) for step in late[:MAX_PANEL_LINES]
    ]
    return dashboard.DashboardPanel("Projets : étapes en retard", len(late), reverse("project:index"), lines)


@dashboard.register(permission="steering.change_publicationschedule")
def due_publications_panel(user):
    return build_panel(
        "À publier",
        PublicationSchedule.objects.filter(owner=user).due(),
        reverse("publicationschedule:index"),
    )
