"""The sections that describe a charter, on its own page and on that of its course."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import Decimal
from typing import TYPE_CHECKING

from django.urls import reverse
from django.utils.html import format_html, format_html_join

from association.finance.backoffice.seller import describe_vat_notice
from association.finance.models import FinanceSettings
from association.finance.seller import get_network
from cms.backoffice.display import Tone, status_tag
from cms.backoffice.link_permissions import link_if_allowed
from cms.backoffice.views.inspection import TableSection
from cms.core.french import euros, format_count, format_list, french_date
from cms.requests.kinds import get_kind
from training.charter.backoffice.missing_items import STEPS, describe_step, get_form_url, get_step_url
from training.charter.backoffice.payments import can_invoice, describe_payment
from training.charter.backoffice.row_actions import READ_DECLARATIONS_PERMISSION
from training.charter.documents import format_interest, format_line_amount
from training.charter.ledger import SignedLine
from training.charter.legal_routes import describe_legal_route
from training.charter.models import FundingCharter, ProgrammeInterest
from training.charter.rules.completeness import UnmetRequirement
from training.charter.rules.lifecycle import CharterState
from training.charter.services.content import (
    get_charter_lines,
    get_team_with_interests,
    get_year_funding,
    has_valid_declaration,
)
from training.charter.services.legal import get_required_filings

if TYPE_CHECKING:
    from association.people.models import User
    from training.catalogue.models import Course

CHANGE_PERMISSION = "charter.change_fundingcharter"


@dataclass
class SpeakersSection(TableSection):
    """The declarations of the team, with the button that asks for those that are missing."""

    ask_url: str = ""
    requests_url: str = ""
    template_name = "training/charter/backoffice/speakers.html"


def is_paid(course: Course) -> bool:
    return bool(course.price) or course.ticket_types.filter(price__gt=0).exists()


def build_checklist_section(charter: FundingCharter, unmet: list[UnmetRequirement]) -> TableSection:
    """List everything that a charter needs, done or not, each item linked to where it is filled in."""
    rows = [_build_row(step.label, get_step_url(step, charter), describe_step(step, unmet)) for step in STEPS]
    if is_paid(charter.course):
        rows.append(_build_seller_row(charter))
    rows.append(_build_signature_row(charter))
    return TableSection("Ce qu’il faut pour la signature", ["Élément", "État", "Reste à faire"], rows)


def _build_row(label: str, url: str, tasks: list[str]) -> list[str]:
    status = status_tag("À faire", Tone.WARNING) if tasks else status_tag("Fait", Tone.SUCCESS)
    return [link_if_allowed(url, label), status, " ".join(f"{task}." for task in tasks)]


def _build_seller_row(charter: FundingCharter) -> list[str]:
    settings = FinanceSettings.current()
    url = get_form_url(charter, "facturation")
    link, status, tasks = _build_row(
        "Coordonnées de facturation", url, _describe_missing_seller_details(settings)
    )
    vat_notice = describe_vat_notice(settings, is_training=charter.course.is_training)
    return [link, status, format_html("{} {}", tasks, vat_notice)]


def _describe_missing_seller_details(settings: FinanceSettings) -> list[str]:
    network = get_network(settings)
    details = {
        "le SIRET": network.siren,
        "l’adresse": network.address,
        "l’IBAN": settings.payment_instructions,
    }
    missing = [name for name, value in details.items() if not value]
    if not missing:
        return []
    return [f"Indiquer {format_list(missing)} du réseau, pour facturer. Cela ne retarde pas la publication"]


def _build_signature_row(charter: FundingCharter) -> list[str]:
    link = link_if_allowed(get_form_url(charter, "signataire"), "Signature par lien")
    signer = f"{charter.signatory}, {charter.capacity}"
    if charter.state == CharterState.SUBMITTED and charter.sent_at:
        sent = f"Lien envoyé le {french_date(charter.sent_at)} à {signer} ({charter.signer_email})."
        return [link, status_tag("En attente", Tone.WARNING), sent]
    task = "Indiquer qui signe : la présidence, ou une personne qui n’est ni vous ni un intervenant."
    if charter.signer_email:
        verb = "Renvoyer" if charter.is_changed_since_sent else "Envoyer"
        task = f"{verb} le dossier à {signer}."
    return [link, status_tag("À faire", Tone.WARNING), task]


def build_funding_section(
    charter: FundingCharter, signed_lines: Mapping[str, SignedLine], user: User
) -> TableSection:
    """List the funding lines under their funders' signed names, followed by the withdrawn lines."""
    lines = get_charter_lines(charter)
    funding = get_year_funding(charter, lines)
    is_final = charter.state in (CharterState.AMENDED, CharterState.CLOSED)
    can_change = not is_final and user.has_perm(CHANGE_PERMISSION)
    actions = [("fundingcharter:line", "Suivi")] if can_change else []
    payer_names = {line["reference"]: line["payer"] for line in funding}
    rows = []
    for line, route in get_required_filings(lines):
        signed = signed_lines.get(line.reference)
        invoice_actions = [("fundingcharter:invoice", "Facturer")] if can_invoice(line, signed, user) else []
        rows.append(
            [
                link_if_allowed(
                    reverse("funder:inspect", args=[line.funder_id]), payer_names[line.reference]
                ),
                f"{line.get_category_display()} : {line.purpose}",
                euros(line.amount),
                describe_payment(line, signed),
                line.agreement or "À indiquer",
                describe_legal_route(line, route),
                _render_action_links([*invoice_actions, *actions], line.pk),
            ]
        )
    can_record = can_change and charter.state == CharterState.PUBLISHED
    record_link = _render_action_links([("fundingcharter:recu", "Saisir le montant reçu")], charter.pk)
    for removed in funding:
        if removed["withdrawn"]:
            signed = signed_lines[removed["reference"]]
            is_unexplained = Decimal(removed["counted"]) > signed.invoiced
            action = record_link if can_record and is_unexplained else ""
            payment = describe_payment(signed.line, signed)
            rows.append(
                [
                    removed["payer"],
                    removed["purpose"],
                    format_line_amount(removed),
                    payment,
                    removed["agreement"],
                    "",
                    action,
                ]
            )
    headings = [
        "Financeur",
        "Objet",
        "Montant",
        "Statut",
        "Convention",
        "Démarche de l’entreprise",
        "Actions",
    ]
    label = "Modifier le financement" if rows else "Ajouter un financeur"
    add_link = (label, get_form_url(charter, "financeurs")) if can_change else None
    return TableSection("Financements", headings, rows, "Aucun.", add_link=add_link)


def build_speakers_sections(charter: FundingCharter, user: User) -> list[TableSection]:
    """List the interests of the team: as signed or, while they can declare, as they stand."""
    title = "Liens d’intérêts des intervenants"
    headings = ["Personne", "Rôle", "Liens d’intérêts"]
    if not charter.accepts_declarations:
        rows = [_build_signed_member_row(member) for member in charter.signed_content["team"]]
        return [TableSection(title, headings, rows)] if rows else []
    can_change = user.has_perm(CHANGE_PERMISSION)
    team = get_team_with_interests(charter)
    rows = []
    for member, interest in team:
        actions = ""
        if can_change and interest:
            actions = _render_action_links(_get_interest_actions(interest, user), interest.pk)
        rows.append(
            [str(member.trainer.person), member.get_role_display(), declaration_label(interest), actions]
        )
    section = SpeakersSection(title, [*headings, "Actions"], rows)
    if can_change and not all(has_valid_declaration(interest) for _, interest in team):
        section.ask_url = reverse("fundingcharter:demander", args=[charter.pk])
    kind = get_kind(ProgrammeInterest)
    if any(interest and interest.due_on for _, interest in team):
        section.requests_url = kind.get_campaign_url(charter)
    return [section] if rows else []


def _build_signed_member_row(member: dict) -> list[str]:
    interests = ", ".join(format_interest(link) for link in member["interests"])
    if not interests:
        interests = "Aucun" if member["declared_on"] else "Non déclarés"
    return [member["name"], member["role"], interests]


def declaration_label(interest: ProgrammeInterest | None) -> str:
    """Describe the state of a person's declaration of interests, in French."""
    if interest is None or interest.declaration is None:
        sent_on = interest.sent_on if interest else None
        return f"Demandés le {french_date(sent_on)}" if sent_on else "À demander"
    declaration = interest.declaration
    if not has_valid_declaration(interest):
        return f"Déclaration du {french_date(declaration.declared_on)}, à renouveler"
    if declaration.nothing_to_declare:
        return f"Aucun, déclaré le {french_date(declaration.declared_on)}"
    links = format_count(len(declaration.links.all()), "lien")
    if not interest.relevance:
        return links if interest.charter.is_signed else f"{links}, à examiner"
    mitigation = f" : {interest.get_mitigation_display().lower()}" if interest.mitigation else ""
    return f"{links}, {interest.get_relevance_display().lower()}{mitigation}"


def _get_interest_actions(interest: ProgrammeInterest, user: User) -> list[tuple[str, str]]:
    """Return the actions available on a person's interests, as (URL name, label) pairs."""
    if has_valid_declaration(interest):
        return [("fundingcharter:ask", "Redemander")]
    actions = [("fundingcharter:ask", "Demander")]
    if not interest.charter.is_signed and user.has_perm(READ_DECLARATIONS_PERMISSION):
        actions.append(("fundingcharter:paper_declaration", "Déclaration papier"))
    return actions


def _render_action_links(actions: Iterable[tuple[str, str]], pk: int) -> str:
    return format_html_join(
        " · ", '<a href="{}">{}</a>', ((reverse(name, args=[pk]), label) for name, label in actions)
    )
