"""The joining and leaving sections of a member's detail page, and the related dashboard panels."""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.html import format_html

from association.membership.backoffice.dashboard import build_list_panel
from association.membership.joining.rules.campaigns import CampaignState
from association.membership.models import Application, Membership, SignatureCampaign
from association.membership.rules.lifecycle import Status
from cms.backoffice import dashboard
from cms.backoffice.display import display_value, link_to_record
from cms.backoffice.views.inspection import FieldsSection, TableSection
from cms.core.dated import get_last_day
from cms.core.dated import today as this_day
from cms.core.french import french_date

if TYPE_CHECKING:
    from association.people.models import User


def get_joining_sections(membership: Membership, user: User) -> list[FieldsSection | TableSection]:
    """Return the sections for the application, signing links and resignation.

    A section is omitted if it is empty or the user lacks its permission.
    """
    visible: list[FieldsSection | TableSection] = []
    application = getattr(membership, "application", None)
    if application and user.has_perm("membership.view_application"):
        visible.append(
            FieldsSection(
                "Candidature en ligne",
                [
                    ("Demande", link_to_record(application)),
                    ("Déposée le", display_value(application.created_at)),
                    ("Contact", application.contact_name),
                ],
            )
        )
    if user.has_perm("membership.sign_membership"):
        visible += _signing_links_section(membership)
    if user.has_perm("membership.change_membership"):
        visible += _resignation_section(membership)
    return visible


def _signing_links_section(membership: Membership) -> list[TableSection]:
    links = list(membership.signing_links.select_related("campaign__text", "person"))
    if not links and membership.status != Status.ADMITTED:
        return []
    rows = []
    for link in links:
        subject = link_to_record(link.campaign) if link.campaign else "Admission"
        validity = "annulé" if link.revoked_at else f"jusqu’au {link.expires_on:%d/%m/%Y}"
        rows.append([subject, str(link.person or ""), link.email, display_value(link.sent_at), validity])
    return [
        TableSection(
            "Liens de signature",
            ["Objet", "À", "Adresse", "Dernier envoi", "Validité"],
            rows,
            "Aucun lien envoyé.",
            tab="Adhésion",
        )
    ]


def _resignation_section(membership: Membership) -> list[FieldsSection]:
    resignation = getattr(membership, "resignation", None)
    if resignation is None:
        return []
    rows = [
        ("Lettre du", french_date(resignation.letter_date)),
        ("Reçue le", french_date(resignation.received_on)),
        ("Membre jusqu’au", french_date(get_last_day(resignation.effective_on))),
        ("Signée par", ", ".join(part for part in (resignation.signatory, resignation.capacity) if part)),
    ]
    rows = [(label, value) for label, value in rows if value]
    if resignation.letter:
        url = reverse("membership:resignation_letter", args=[resignation.pk])
        rows.append(("Lettre", format_html('<a href="{}">Télécharger la lettre</a>', url)))
    return [FieldsSection("Démission", rows)]


# Dashboard panels.


@dashboard.register(permission="membership.decide_application")
def pending_applications_panel(user):
    waiting = Application.objects.awaiting_review().order_by("created_at", "pk")
    return build_list_panel(
        "Candidatures en ligne à étudier", waiting, "application:index", state=Application.State.RECEIVED
    )


@dashboard.register(permission="membership.change_signaturecampaign")
def overdue_campaigns_panel(user):
    late = SignatureCampaign.objects.filter(state=CampaignState.OPEN, deadline__lt=this_day())
    late = late.select_related("text").order_by("deadline", "pk")
    return build_list_panel("Campagnes de signature à clôturer", late, "signaturecampaign:index")


dashboard.register_quick_link(
    "Candidatures en ligne", "application:index", icon="mail", permission="membership.view_application"
)
