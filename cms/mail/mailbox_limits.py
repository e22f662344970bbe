"""The limit on the e-mails that visitors can have sent to an address that they type.

Anybody can type anybody's address, so the limit must neither let a stranger flood a mailbox nor let them lock
its owner out. Requests are counted, not messages: a refusal says nothing about who is known at the address.
The amounts are in `cms/settings/rate_limits.py`.
"""

from allauth.core import context, ratelimit

from cms.core.cleaners import canonical_email, strip_plus_tag
from cms.core.errors import BusinessRuleError
from cms.security.rate_limits import get_ip_key, is_rate_limited

SUSPENDED_MESSAGE = (
    "Trop d’e-mails ont été demandés pour cette adresse : l’envoi est suspendu. Un lien déjà reçu reste "
    "valable."
)


def check_mailbox_limit(*, purpose: str, address: str) -> None:
    """Count a request for an e-mail. Call this before queueing it, whether or not the address is known.

    Beyond the day's allowance, one more e-mail leaves every five minutes. An IP address gets only a few of
    these, so that whoever used up the allowance cannot keep taking them from the owner.

    Args:
        purpose: The name of the form. Each has its own count.

    Raises:
        BusinessRuleError: No e-mail may be sent now. The message tells the visitor what to do.
    """
    key = _get_key(purpose, address)
    if not is_rate_limited(None, "mailbox", key=key):
        return
    ip_key = get_ip_key(context.request) if context.request else None
    visitor_key = f"{key}:{ip_key}"
    if is_rate_limited(None, "mailbox_extra_from_ip", key=visitor_key, dry_run=True):
        raise BusinessRuleError(
            f"{SUSPENDED_MESSAGE} Sinon, réessayez depuis une autre connexion Internet, comme celle de votre "
            "téléphone."
        )
    if is_rate_limited(None, "mailbox_extra", key=key):
        raise BusinessRuleError(f"{SUSPENDED_MESSAGE} Sinon, réessayez dans cinq minutes.")
    is_rate_limited(None, "mailbox_extra_from_ip", key=visitor_key)


def reset_mailbox_limit(*, purpose: str, address: str) -> None:
    """Renew the day's allowance of a mailbox whose owner has shown that the e-mails were wanted."""
    ratelimit.clear(context.request, action="mailbox", key=_get_key(purpose, address))


def _get_key(purpose: str, address: str) -> str:
    """Return what is counted. The +tags of a mailbox share one count, apart from its plain address."""
    address = canonical_email(address)
    mailbox = strip_plus_tag(address)
    return f"{purpose}:{mailbox}:{address == mailbox}"
