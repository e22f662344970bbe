"""Registration of the back-office viewsets of the steering app."""

from wagtail import hooks

from steering import dashboard as dashboard
from steering.acknowledgements.backoffice import acknowledgement_round_viewset
from steering.agreements.backoffice import agreement_viewset
from steering.editorial_calendar.backoffice import schedules, watch
from steering.projects.backoffice import calls, projects


@hooks.register("register_admin_viewset")
def register_viewsets():
    return [
        agreement_viewset,
        projects,
        calls,
        acknowledgement_round_viewset,
        schedules,
        watch,
    ]
