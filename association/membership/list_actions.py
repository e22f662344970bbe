"""The actions on memberships, for the rows of the list of organisations."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from django import forms
from django.db.models import QuerySet

from association.membership.backoffice.requirements import (
    annotate_missing_signatures,
    get_missing_requirements,
)
from association.membership.joining.services import admissions, signing
from association.membership.joining.services.admissions import DuesCall
from association.membership.models import Membership
from association.membership.rules.lifecycle import EventKind, Status
from association.membership.services import memberships
from association.people.recipients import Recipient
from cms.backoffice.list_actions.registry import NO_EMAIL, ListAction, Target, register
from cms.core.errors import get_refusal
from cms.core.french import format_count, format_list

NO_ADDRESS = "Aucune adresse e-mail n’est connue."


class MembershipAction(ListAction):
    """The base of the actions on the membership of each organisation that has one."""

    order = 200

    def get_targets(self, rows: QuerySet) -> Iterator[Target]:
        memberships = Membership.objects.open().filter(organisation__in=rows.order_by().values("pk"))
        current = annotate_missing_signatures(memberships.select_related("organisation", "application"))
        by_organisation = {membership.organisation_id: membership for membership in current}
        recipients = signing.get_signing_recipients(membership.organisation for membership in current)
        for organisation in rows:
            membership = by_organisation.get(organisation.pk)
            if membership is None:
                yield Target(organisation, "Cette organisation n’a pas d’adhésion en cours.")
                continue
            recipient = signing.choose_signing_recipient(membership, recipients)
            if refusal := self.get_refusal(membership, recipient):
                yield Target(organisation, refusal)
            else:
                yield Target(organisation, key=membership.pk, note=self.describe(membership, recipient))

    def get_refusal(self, membership: Membership, recipient: Recipient | None) -> str:
        raise NotImplementedError

    def describe(self, membership: Membership, recipient: Any) -> str:
        raise NotImplementedError


@register("organisation")
class AdmitCandidates(MembershipAction):
    slug = "admettre"
    label = "Admettre"
    permissions = ("membership.decide_membership",)
    consequences = [
        "Une organisation qui devient membre apparaît sur le site public, dans la liste et sur la carte."
    ]

    def get_form(self, **kwargs: Any) -> forms.Form:
        """Ask about the welcome and the dues here, since a list has no next screen."""
        from association.membership.backoffice.membership_forms import AdmissionForm

        form = AdmissionForm(**kwargs)
        form.fields["send_email"] = forms.BooleanField(
            label="Envoyer l’e-mail de bienvenue",
            required=False,
            initial=True,
            help_text=f"Sauf pour une admission de plus de {admissions.MAX_WELCOME_DELAY_DAYS} jours.",
        )
        if self.user.has_perm("membership.manage_due"):
            form.fields["call_dues"] = forms.BooleanField(
                label="Appeler la cotisation de l’année", required=False
            )
        return form

    def get_refusal(self, membership: Membership, recipient: Recipient | None) -> str:
        return get_refusal(memberships.check_event_allowed, membership, EventKind.ADMISSION)

    def describe(self, membership: Membership, recipient: Any) -> str:
        from association.membership.backoffice.welcome import describe_dues_offer

        sentences = ["Elle devient membre."]
        if lacking := get_missing_requirements(membership, Status.ADMITTED):
            sentences = [f"Pour être membre, il lui manquera {format_list(lacking)}."]
        if self.data["send_email"] and recipient is None:
            sentences.append(NO_ADDRESS)
        if self.data.get("call_dues") and (offer := admissions.get_dues_offer(membership)):
            sentences.append(describe_dues_offer(offer))
        return " ".join(sentences)

    def describe_emails(self, targets: Sequence[Target]) -> str:
        emails = {"send_email": "l’e-mail de bienvenue", "call_dues": "son appel de cotisation"}
        if chosen := [words for name, words in emails.items() if self.data.get(name)]:
            return f"Chaque organisation dont une adresse est connue reçoit {format_list(chosen)}."
        return NO_EMAIL

    def perform(self, key: int) -> None:
        membership = admissions.admit(
            membership=Membership.objects.get(pk=key),
            on=self.data["on"],
            decision=self.data["decision"],
            user=self.user,
        )
        dues_call = DuesCall.FULL if self.data.get("call_dues") else DuesCall.LATER
        admissions.welcome(
            membership=membership, send_email=self.data["send_email"], dues_call=dues_call, user=self.user
        )


@register("organisation")
class SendSigningLinks(MembershipAction):
    slug = "lien-de-signature"
    label = "Envoyer le lien de signature"
    icon = "mail"
    permissions = ("membership.sign_membership",)
    consequences = ["Les liens envoyés auparavant pour ces admissions ne seront plus valables."]

    def get_refusal(self, membership: Membership, recipient: Recipient | None) -> str:
        return get_refusal(signing.check_awaiting_signatures, membership) or ("" if recipient else NO_ADDRESS)

    def describe(self, membership: Membership, recipient: Any) -> str:
        return f"{recipient.name}, {recipient.address}"

    def describe_emails(self, targets: Sequence[Target]) -> str:
        count = format_count(len(targets), "lien")
        return f"{count} par e-mail. Les correspondants sont en copie, sans le lien."

    def perform(self, key: int) -> None:
        signing.send_signing_link(membership=Membership.objects.get(pk=key), user=self.user)
