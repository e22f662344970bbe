"""The opening of the e-mail that announces an admission, with or without texts to sign."""

from association.membership.joining.services.signing import SIGNING_LINK_LIFETIME, get_required_texts
from cms.core.dated import today
from cms.mail.openings import SAMPLE_NAME, SAMPLE_ORGANISATION, EmailOpening, register


def get_sample_context() -> dict[str, object]:
    """Return the context of an invented admission."""
    return {
        "name": SAMPLE_NAME,
        "membership": SAMPLE_ORGANISATION,
        "texts": get_required_texts() or ["Charte du réseau"],
        "token": "exemple",
        "link": {"expires_on": today() + SIGNING_LINK_LIFETIME},
    }


register(
    EmailOpening(
        "welcome_opening",
        permission="membership.decide_membership",
        templates=(
            "association/membership/joining/emails/welcome.html",
            "association/membership/joining/emails/signing_link.html",
        ),
        get_sample_context=get_sample_context,
    )
)
