"""The viewset of the actions on representatives, and their bulk invitation."""

from django.utils.functional import cached_property

from association.membership.representatives import services
from association.membership.representatives.backoffice.representative_actions import (
    REPRESENTATIVE_ACTION_VIEWS,
    DesignateRepresentativeView,
)
from association.membership.representatives.models import Representative
from cms.backoffice.action_viewsets import ActionViewSet
from cms.backoffice.display import link_to_record
from cms.backoffice.transitions import ActionView
from cms.core.french import format_count


class InviteAllView(ActionView):
    """The action that invites every representative who has no account to create one."""

    model = Representative
    label = "Inviter les représentants"
    icon = "mail"
    permission_required = "add"
    template_name = "association/membership/backoffice/dues_action.html"
    reject_stale_preview = True
    success_message = "Les représentants sont invités à créer leur compte."

    @cached_property
    def preview(self) -> list[services.Invitation]:
        """The invitations. Those that cannot be sent come first, because they need attention."""
        return sorted(services.get_invitations(), key=lambda invitation: not invitation.obstacle)

    def get_consequences(self):
        sendable = [invitation for invitation in self.preview if not invitation.obstacle]
        email_count = format_count(len(sendable), "invitation")
        sentences = [
            f"{email_count} par e-mail, aux représentants qui n’ont pas encore de compte.",
            "L’e-mail explique comment créer un compte avec l’adresse qui l’a reçu.",
            (
                f"Une personne est invitée au plus une fois tous les {services.MIN_DAYS_BETWEEN_INVITATIONS} "
                "jours."
            ),
        ]
        if without_email := sum(1 for invitation in self.preview if not invitation.address):
            without_email_label = format_count(without_email, "représentant")
            sentences.insert(
                1,
                f"{without_email_label} sans adresse e-mail, en tête de liste : ajoutez l’adresse sur "
                "la fiche.",
            )
        return sentences

    def get_context_data(self, **kwargs):
        rows = [
            [
                link_to_record(invitation.person),
                ", ".join(invitation.organisations),
                invitation.obstacle or invitation.address,
            ]
            for invitation in self.preview
        ]
        headings = ("Représentant", "Organisation", "Adresse e-mail")
        return super().get_context_data(**kwargs) | {"headings": headings, "rows": rows}

    def perform(self, data):
        services.invite_all(user=self.request.user)


class RepresentativeViewSet(ActionViewSet):
    """The actions on representatives, who are displayed in the list of members and on a member's page."""

    name = "representative"
    model = Representative
    index_url_name = "organisation:index"
    index_label = "Organisations"
    transitions = REPRESENTATIVE_ACTION_VIEWS
    extra_views = [("new/", DesignateRepresentativeView, "add"), ("inviter/", InviteAllView, "inviter")]


representatives = RepresentativeViewSet()
