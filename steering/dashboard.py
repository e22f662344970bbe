"""The steering app's panels and deadlines on the back-office dashboard."""

from datetime import timedelta

from django.urls import reverse

from cms.backoffice import dashboard, overview
from cms.backoffice.dashboard import MAX_PANEL_LINES, build_panel
from cms.core.dated import today
from cms.core.french import french_date
from steering.models import Agreement, Call, PublicationSchedule, Step

dashboard.register_quick_link(
    "Conventions",
    "agreement:index",
    icon="doc-full",
    permission="steering.change_agreement",
    for_administrators=True,
)
dashboard.register_quick_link(
    "Projets", "project:index", icon="tasks", permission="steering.change_project", for_administrators=True
)


@dashboard.register(permission="steering.change_agreement", priority=dashboard.Priority.HIGH)
def agreements_to_renew_panel(user):
    agreements = Agreement.objects.to_renew()
    return dashboard.DashboardPanel(
        "Conventions à renouveler",
        len(agreements),
        reverse("agreement:index", query={"due": "yes"}),
        [
            (f"{agreement} : échéance le {french_date(agreement.ends_on)}", agreement.get_backoffice_url())
            for agreement in agreements[:MAX_PANEL_LINES]
        ],
        is_owned=any(agreement.owner_id == user.pk for agreement in agreements),
    )


@dashboard.register(permission="steering.change_call", priority=dashboard.Priority.HIGH)
def closing_calls_panel(user):
    soon = Call.objects.to_answer().filter(closes_on__lte=today() + timedelta(days=30)).order_by("closes_on")
    calls = list(soon)
    return dashboard.DashboardPanel(
        "Appels à projets bientôt clos",
        len(calls),
        reverse("call:index"),
        [
            (f"{call} : à déposer au plus tard le {french_date(call.closes_on)}", call.get_backoffice_url())
            for call in calls[:MAX_PANEL_LINES]
        ],
        is_owned=any(call.owner_id == user.pk for call in calls),
    )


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


@overview.register_deadlines(permission="steering.view_agreement")
def get_agreement_deadlines(day):
    ending = Agreement.objects.filter(last_on__isnull=False, renewal=None)
    return [
        overview.Deadline(
            agreement.ends_on, "Fin de convention", str(agreement), agreement.get_backoffice_url()
        )
        for agreement in ending
        if agreement.ends_on >= day
    ]


@overview.register_deadlines(permission="steering.view_call")
def get_call_deadlines(day):
    return [
        overview.Deadline(call.closes_on, "Appel à projets", str(call), call.get_backoffice_url())
        for call in Call.objects.to_answer()
    ]
