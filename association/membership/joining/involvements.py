"""What a record tells of online applications, of signatures, and of the links that ask for them."""

from collections.abc import Sequence
from typing import Any

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.html import format_html

from association.involvements.events import ALL_EVENTS, DEPARTURES, MOVES, ORGANISATION_EVENTS, EventKind
from association.involvements.outcomes import Follow
from association.involvements.qualifiers import Choices, Records
from association.involvements.registry import Action, Line, Reading, Sentence, register
from association.involvements.resending import on_new_address
from association.involvements.year import Year, YearFacts
from association.membership import year_facts
from association.membership.involvements import CHANGE_PERMISSION, MembershipInvolvement
from association.membership.joining.outcomes import RevokeSigningLink
from association.membership.joining.resending import ResendSigningLink
from association.membership.models import Application, FoundingText, Signature, SigningLink
from association.membership.outcomes import ENDINGS
from association.membership.rules.founding_texts import TextKind
from association.membership.rules.lifecycle import Status
from cms.backoffice.display import Tone, link_to_record, status_tag
from cms.core.dated import ends_after_q, today
from cms.core.french import french_date
from cms.requests.kinds import get_kind

SIGN_PERMISSION = "membership.sign_membership"
OPEN_STATES = (Application.State.RECEIVED, Application.State.CORRECTION)
CONFIRMED_STATES = [
    choice for choice in Application.State.choices if choice[0] != Application.State.UNCONFIRMED
]


@register
class Applications(MembershipInvolvement[Application]):
    code = "application"
    label = "Candidatures en ligne"
    noun = "une candidature en ligne"
    past_values = {"state": sorted(set(Application.State) - set(OPEN_STATES))}
    qualifiers = (Choices("state", "Statut", "state", CONFIRMED_STATES),)
    model = Application
    permissions = ("membership.view_application",)
    organisation = ("organisation", "membership__organisation")
    start = "created_at"
    line = Line.OPEN
    position = 40
    outcomes = {EventKind.ABSORPTION: (Follow("Reste à examiner, ou à refuser, sur sa fiche"),)}
    unaffected_by = ORGANISATION_EVENTS - outcomes.keys()

    def get_rows(self) -> QuerySet[Application]:
        """Leave out those whose address is not confirmed: anybody can apply in the name of a hospital."""
        return Application.objects.exclude(state=Application.State.UNCONFIRMED)

    def get_current_filter(self) -> Q:
        return Q(state__in=OPEN_STATES)

    def describe(self, row: Application, reading: Reading) -> Sentence:
        from association.membership.joining.backoffice.applications import get_application_tone

        status = status_tag(row.get_state_display(), get_application_tone(row))
        return Sentence(
            link_to_record(row, "Candidature en ligne"), [f"Contact : {row.contact_name}"], status
        )

    def summarise(self, rows: Sequence[Application], reading: Reading) -> list[str]:
        return [link_to_record(row, f"Candidature : {row.get_state_display().lower()}") for row in rows]


@register
class Signatures(MembershipInvolvement[Signature]):
    code = "signature"
    logged_as = ("membership.sign",)
    label = "Signatures"
    noun = "un texte fondateur signé"
    qualifiers = (
        Choices("kind", "Texte", "text__kind", TextKind.choices),
        Records("text", "Version", "text", lambda _: FoundingText.objects.all()),
    )
    model = Signature
    start = "signed_on"
    recorded_at = "created_at"
    related = ("text", "online")

    def describe(self, row: Signature, reading: Reading) -> Sentence:
        online = getattr(row, "online", None)
        details = [row.signed_by, "en ligne" if online else "sur papier"]
        if row.scan:
            details.append("exemplaire joint")
        actions = []
        # These files bear a signature or an address, so their views want one of these permissions.
        if reading.user.has_perm(CHANGE_PERMISSION) or reading.user.has_perm(SIGN_PERMISSION):
            if online:
                actions.append(Action("Preuve (PDF)", reverse("membership:proof", args=[online.pk])))
            if row.scan:
                actions.append(Action("Exemplaire signé", reverse("membership:scan", args=[row.pk])))
        return Sentence(f"Signature : {row.text}", [" · ".join(details)], actions=actions)


@register
class SigningLinks(MembershipInvolvement[SigningLink]):
    """The requests to sign. One is current while it works and its signature is awaited."""

    code = "signing_link"
    label = "Liens de signature"
    noun = "une demande de signature"
    current_words = "en attente"
    qualifiers = (Records("text", "Texte à signer", "campaign__text", lambda _: FoundingText.objects.all()),)
    model = SigningLink
    permissions = (SIGN_PERMISSION,)
    person = ("person",)
    start = "asked_on"
    line = Line.OPEN
    position = 45
    outcomes = {
        **dict.fromkeys(MOVES | DEPARTURES, (RevokeSigningLink(),)),
        **dict.fromkeys(ENDINGS, (Follow("Ne permet plus de signer une fois l’adhésion terminée"),)),
        **on_new_address(ResendSigningLink()),
    }
    unaffected_by = ALL_EVENTS - outcomes.keys()

    def get_current_filter(self) -> Q:
        for_admission = Q(campaign=None, membership__status=Status.ADMITTED, expires_on__gte=today())
        for_admission &= ends_after_q(today(), "membership__ended_on")
        return Q(revoked_at=None) & (get_kind(SigningLink).get_awaited_filter() | for_admission)

    def prepare(self, rows: QuerySet[SigningLink], reading: Reading) -> QuerySet[SigningLink]:
        rows = rows.select_related("campaign__text", "person", "membership__organisation")
        return rows.annotate(is_awaited=self.get_current_filter())

    def describe(self, row: Any, reading: Reading) -> Sentence:
        text = format_html("Lien de signature : {}", self.name_subject(row, reading))
        recipient = row.email
        if row.person and not reading.is_person:
            recipient = format_html("{} ({})", link_to_record(row.person), row.email)
        details = [format_html("Envoyé à {}", recipient) if row.email else "Pas encore envoyé"]
        if row.revoked_at or row.withdrawn_on:
            details.append("Annulé")
        elif row.campaign:
            details.append(f"À signer avant le {french_date(row.campaign.due_on)}")
        else:
            details.append(f"Valable jusqu’au {french_date(row.expires_on)}")
        status = status_tag("Signature attendue", Tone.WARNING) if row.is_awaited else ""
        return Sentence(text, details, status)

    def summarise(self, rows: Sequence[SigningLink], reading: Reading) -> list[str]:
        return [format_html("Signature attendue : {}", self.name_subject(row, reading)) for row in rows]

    def name_subject(self, link: SigningLink, reading: Reading) -> str:
        subject = link_to_record(link.campaign, str(link.campaign.text)) if link.campaign else "admission"
        if reading.is_person:
            return format_html("{}, pour {}", subject, link_to_record(link.membership.organisation))
        return subject

    def get_year_facts(self, year: Year) -> dict[int, YearFacts]:
        return year_facts.get_signature_steps(year, get_kind(SigningLink).get_awaited())
