"""Pure rules for the sending of newsletters."""

from __future__ import annotations

import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, time, timedelta
from typing import Self

from django.db.models import TextChoices

# Checks of the DNS records of the sending domain: SPF (RFC 7208), DKIM (RFC 6376) and DMARC (RFC 7489). Since
# 2024, the large mailbox providers reject newsletters without them.


@dataclass(frozen=True)
class DomainCheck:
    """The result of one check of the sending configuration.

    Attributes:
        title: The title of the check.
        state: "good", "warning" or "bad".
        message: What was found, and what to do about it.
        record: The name and the value of a DNS record to publish.
    """

    title: str
    state: str
    message: str
    record: tuple[str, str] | None = None


def check_spf(domain: str, txt_records: list[str] | None) -> DomainCheck:
    """Check the SPF policy among a domain's TXT records, which are None if the DNS did not answer."""
    title = "SPF : serveurs autorisés à envoyer pour ce domaine"
    if txt_records is None:
        return _report_dns_failure(title)
    spf_records = [text for text in txt_records if text.lower().split(" ")[0] == "v=spf1"]
    if not spf_records:
        message = (
            "Aucun enregistrement n’est publié. Demandez à votre relais ce qu’il faut inclure, et publiez :"
        )
        return DomainCheck(title, "bad", message, (domain, "v=spf1 include:… -all"))
    if len(spf_records) > 1:
        return DomainCheck(
            title,
            "bad",
            "Plusieurs enregistrements sont publiés : ils sont tous ignorés. Réunissez-les en un seul.",
        )
    if spf_records[0].lower().split() == ["v=spf1", "-all"]:
        message = "« -all » seul n’autorise personne. Ajoutez ce que votre relais demande d’inclure."
        return DomainCheck(title, "bad", message)
    last = spf_records[0].lower().split()[-1]
    if last in ("+all", "all", "?all"):
        message = f"« {last} » laisse tout le monde envoyer en votre nom. Finissez par « -all »."
        return DomainCheck(title, "bad", message)
    return DomainCheck(title, "good", spf_records[0])


def check_dkim(domain: str, selector: str, txt_records: list[str] | None) -> DomainCheck:
    """Check the published DKIM key. The selector comes from the relay, and is empty if not configured."""
    title = "DKIM : signature des newsletters"
    if not selector:
        message = (
            "Demandez à votre relais le nom de sa clé, et transmettez-le à la personne qui héberge "
            "le site (« sélecteur DKIM »)."
        )
        return DomainCheck(title, "warning", message)
    if txt_records is None:
        return _report_dns_failure(title)
    name = f"{selector}._domainkey.{domain}"
    keys = [_parse_tags(text).get("p") for text in txt_records if "p" in _parse_tags(text)]
    if not keys:
        message = "La clé n’est pas publiée. Votre relais vous donne le texte de cet enregistrement :"
        return DomainCheck(title, "bad", message, (name, "v=DKIM1; k=rsa; p=…"))
    if not keys[0]:
        return DomainCheck(title, "bad", "La clé publiée est révoquée : demandez la nouvelle à votre relais.")
    return DomainCheck(title, "good", f"La clé « {selector} » est publiée.")


def check_dmarc(domain: str, txt_records: list[str] | None) -> DomainCheck:
    """Check the DMARC policy, given the TXT records of `_dmarc` under the domain or under its parent."""
    title = "DMARC : traitement des e-mails non authentifiés"
    if txt_records is None:
        return _report_dns_failure(title)
    policies = [_parse_tags(text) for text in txt_records if text.lower().startswith("v=dmarc1")]
    if len(policies) != 1:
        message = (
            "Aucun enregistrement n’est publié."
            if not policies
            else "Plusieurs enregistrements sont publiés : ils sont tous ignorés."
        )
        text = f"v=DMARC1; p=none; rua=mailto:dmarc@{domain}"
        return DomainCheck(title, "bad", f"{message} Pour commencer :", (f"_dmarc.{domain}", text))
    policy = policies[0].get("p", "").lower()
    if policy not in ("none", "quarantine", "reject"):
        message = "L’enregistrement n’a pas de règle valide. Ajoutez « p=none » après « v=DMARC1; »."
        return DomainCheck(title, "bad", message)
    if policy == "none":
        message = (
            "Publié, mais ne bloque encore aucun e-mail. Passez à « p=quarantine » une fois les rapports lus."
        )
        return DomainCheck(title, "warning", message)
    return DomainCheck(title, "good", f"Publié : p={policy}.")


def check_bounce_address(address: str, servers: list[str] | None) -> DomainCheck:
    """Check that the bounce address can receive mail, given the MX records of its domain."""
    title = "Rebonds : adresse de retour"
    if servers is None:
        return _report_dns_failure(title)
    if not servers:
        message = (
            f"Aucun serveur ne reçoit les e-mails adressés à {address} : les adresses invalides ne sont pas "
            "détectées."
        )
        return DomainCheck(title, "bad", message)
    return DomainCheck(title, "good", f"{address}, reçue par {servers[0]}.")


def _report_dns_failure(title: str) -> DomainCheck:
    return DomainCheck(title, "warning", "Le DNS ne répond pas : réessayez.")


def _parse_tags(text: str) -> dict[str, str]:
    """Parse a record such as `k=rsa; p=…` into a dict."""
    pairs = (part.partition("=") for part in text.split(";"))
    return {name.strip().lower(): value.strip() for name, separator, value in pairs if separator}


# Office hours, to which a newsletter may restrict its sending.

OFFICE_OPENING = time(8)
OFFICE_CLOSING = time(19)


def is_office_time(moment: datetime) -> bool:
    """Return whether a local time is between 8:00 and 19:00, Monday to Friday."""
    return moment.weekday() < 5 and OFFICE_OPENING <= moment.time() < OFFICE_CLOSING


def get_next_office_time(moment: datetime) -> datetime:
    """Return the first time within office hours at or after a local time."""
    while not is_office_time(moment):
        if moment.weekday() < 5 and moment.time() < OFFICE_OPENING:
            return moment.replace(hour=OFFICE_OPENING.hour, minute=0, second=0, microsecond=0)
        moment = (moment + timedelta(days=1)).replace(hour=0, minute=0, second=0, microsecond=0)
    return moment


# The states of campaigns and deliveries, and the transitions between them.


class CampaignState(TextChoices):
    """The state of a campaign: prepared → sending ⇄ paused → sent.

    SETTLING means that sending has ended and only uncertain deliveries remain to be resolved.
    """

    PREPARED = "prepared", "À approuver"
    SCHEDULED = "scheduled", "Programmé"
    SENDING = "sending", "En cours d’envoi"
    PAUSED = "paused", "En pause"
    SETTLING = "settling", "E-mails à vérifier"
    SENT = "sent", "Envoyé"
    CANCELLED = "cancelled", "Annulé"

    @classmethod
    def final(cls) -> frozenset[Self]:
        """Return the final states."""
        return frozenset({cls.SENT, cls.CANCELLED})


class CampaignAction(TextChoices):
    APPROVE = "approve", "Envoyer"
    SCHEDULE = "schedule", "Programmer"
    PAUSE = "pause", "Mettre en pause"
    RESUME = "resume", "Reprendre"
    CANCEL = "cancel", "Annuler"


STATE = CampaignState
#: For each action, the states that allow it and the state that it leads to.
CAMPAIGN_TRANSITIONS = {
    CampaignAction.APPROVE: ({STATE.PREPARED, STATE.SCHEDULED}, STATE.SENDING),
    CampaignAction.SCHEDULE: ({STATE.PREPARED, STATE.SCHEDULED}, STATE.SCHEDULED),
    CampaignAction.PAUSE: ({STATE.SENDING}, STATE.PAUSED),
    CampaignAction.RESUME: ({STATE.PAUSED}, STATE.SENDING),
    CampaignAction.CANCEL: ({STATE.PREPARED, STATE.SCHEDULED, STATE.SENDING, STATE.PAUSED}, STATE.CANCELLED),
}


def describe_audience(included: Sequence[str], excluded: Sequence[str]) -> str:
    """Join the names of the lists of a campaign: « Abonnés, Presse, sauf Bureau »."""
    return ", ".join([*included, *(f"sauf {name}" for name in excluded)])


def describe_publication(*, is_public: bool) -> str:
    """Return the sentence that says who will be able to read an issue online."""
    if is_public:
        return "Le numéro sera publié sur le site au moment de l’envoi : tout le monde pourra le lire."
    return "Le numéro ne sera pas publié sur le site : l’e-mail contient un lien privé pour le lire en ligne."


class DeliveryState(TextChoices):
    """The state of a delivery: queued → claimed → sending → accepted, rejected or uncertain.

    SMTP cannot tell whether an e-mail arrived if the connection ends between its last byte and the reply.
    Such a delivery is uncertain, and is never resent automatically.
    """

    EXCLUDED = "excluded", "Exclu"
    QUEUED = "queued", "En attente"
    CLAIMED = "claimed", "Pris en charge"
    SENDING = "sending", "En cours d’envoi"
    ACCEPTED = "accepted", "Délivré"
    REJECTED = "rejected", "Refusé"
    UNCERTAIN = "uncertain", "À vérifier"
    CANCELLED = "cancelled", "Annulé"

    @classmethod
    def in_progress(cls) -> frozenset[Self]:
        return frozenset({cls.QUEUED, cls.CLAIMED, cls.SENDING})


def is_action_allowed(state: str, action: CampaignAction) -> bool:
    """Return whether an action is allowed on a campaign in this state."""
    return state in CAMPAIGN_TRANSITIONS[action][0]


# Rate limiting.

#: Unused capacity stays available for this long, because a sender process takes e-mails in batches.
BURST_WINDOW = timedelta(seconds=6)


@dataclass(frozen=True)
class SendingAllowance:
    """How many e-mails may be sent now, and when the next one may."""

    count: int
    next_send_at: datetime


def apply_rate_limit(
    next_send_at: datetime | None, now: datetime, per_minute: int, requested: int
) -> SendingAllowance:
    """Return how many of the requested e-mails may be sent now, and when the next one may.

    Over any period, the total never exceeds the rate for that period plus six seconds.

    Args:
        next_send_at: The time returned by the previous call, or None for the first call.

    Raises:
        ValueError: `per_minute` is less than 1.
    """
    if per_minute < 1:
        raise ValueError("a rate is at least one a minute: to stop, pause")
    interval = timedelta(minutes=1) / per_minute
    start = max(next_send_at or now, now - max(BURST_WINDOW, interval))
    due_count = int((now - start) / interval) + 1 if start <= now else 0
    number = max(0, min(requested, due_count))
    return SendingAllowance(count=number, next_send_at=start + interval * number)


# Safeguards: slowing down, pausing automatically, and the first batch.

#: Without this minimum, two wrong addresses could pause a whole campaign.
MIN_FAILURES_TO_PAUSE = 10
MAX_FAILURE_RATE = 0.05
#: A crisis alert pauses only if the fault is clearly the sender's: a few fake accounts must not stop it.
MAX_FAILURE_RATE_IN_CRISIS = 0.5

#: A large campaign first goes to one recipient in FIRST_BATCH_STEP, so that few people see a mistake.
MIN_SIZE_FOR_FIRST_BATCH = 500
FIRST_BATCH_STEP = 100


#: An enhanced status code of 4.7.x is a temporary rejection for policy reasons (RFC 3463).
TEMPORARY_POLICY_STATUS_PATTERN = re.compile(r"\b4\.7\.\d{1,3}\b")


def is_throttling_reply(code: int | None, reply: str) -> bool:
    """Return whether an SMTP reply asks the sender to slow down, rather than reporting a bad address."""
    return code == 421 or (
        code is not None and 400 <= code <= 499 and bool(TEMPORARY_POLICY_STATUS_PATTERN.search(reply))
    )


def is_failure_rate_too_high(accepted: int, refused: int, *, in_crisis: bool = False) -> bool:
    """Return whether at least ten e-mails failed, and more than 5% of the total (50% in a crisis)."""
    max_rate = MAX_FAILURE_RATE_IN_CRISIS if in_crisis else MAX_FAILURE_RATE
    return refused >= MIN_FAILURES_TO_PAUSE and refused > max_rate * (accepted + refused)


def select_first_batch(domains: Sequence[str]) -> frozenset[int]:
    """Return the indexes of the recipients of the first batch, given the domain of each recipient.

    The batch is spread over the domains, so that it covers every sizeable mailbox provider. A small campaign
    has no first batch.
    """
    if len(domains) < MIN_SIZE_FOR_FIRST_BATCH:
        return frozenset()
    ranked = sorted(range(len(domains)), key=lambda index: (domains[index], index))
    return frozenset(ranked[FIRST_BATCH_STEP // 2 :: FIRST_BATCH_STEP])
