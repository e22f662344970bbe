"""The dashboard panels of online applications and of signature campaigns."""

from association.membership.backoffice.dashboard import build_list_panel
from association.membership.models import Application, SignatureCampaign
from cms.backoffice import dashboard
from cms.core.dated import today as this_day


@dashboard.register(permission="membership.decide_application")
def pending_applications_panel(user):
    waiting = Application.objects.awaiting_review().order_by("created_at", "pk")
    return build_list_panel(
        "Candidatures en ligne à étudier", waiting, "application:index", state=Application.State.RECEIVED
    )


@dashboard.register(permission="membership.change_signaturecampaign")
def overdue_campaigns_panel(user):
    late = SignatureCampaign.objects.filter(opened_at__isnull=False, closed_on=None, due_on__lt=this_day())
    late = late.select_related("text").order_by("due_on", "pk")
    return build_list_panel("Campagnes de signature à clôturer", late, "signaturecampaign:index")


dashboard.register_quick_link(
    "Candidatures en ligne", "application:index", icon="mail", permission="membership.view_application"
)
