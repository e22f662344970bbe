"""The provider of the network's name and contact details for e-mails and documents."""

from cms.mail import identity, openings
from cms.site.pages.models import NetworkSettings
from cms.site.pages.rules import get_colour_tokens


@identity.register_identity_provider
def get_network_identity() -> identity.SenderIdentity:
    # Every e-mail and document calls this, so it skips the related pages that NetworkSettings.current()
    # loads.
    settings = NetworkSettings.objects.first() or NetworkSettings()
    return identity.SenderIdentity(
        settings.name,
        settings.email,
        settings.phone,
        postal_address=settings.address,
        legal_details=settings.legal_line(),
        colour=get_colour_tokens(settings.accent)["teal"],
        openings={name: getattr(settings, name) for name in openings.registry},
    )
