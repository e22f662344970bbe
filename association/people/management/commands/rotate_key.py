"""A command that re-encrypts second factors with the current DATA_KEY, so the old key can be retired."""

from __future__ import annotations

from allauth.mfa.models import Authenticator
from django.core.management.base import BaseCommand
from django.db import transaction
from django.db.models import QuerySet

from association.people.accounts.second_factors import SecretDecryptionError, reencrypt_authenticator_data
from cms.core.french import format_count
from cms.security import security_log
from cms.security.models import SecurityEvent

UNREADABLE_FACTORS_MESSAGE = (
    "Aucune clé connue ne permet de lire {}. Ajoutez la clé d’avant à "
    "DATA_KEY_FALLBACKS et recommencez ; si elle est perdue, « rotate_key --forget unreadable » les retire, "
    "et chacun en installe un autre."
)


def delete_factors(factors: QuerySet[Authenticator]) -> int:
    """Delete second factors, add a security log entry for each account, and return the number deleted."""
    for user in {factor.user for factor in factors.select_related("user")}:
        security_log.record(SecurityEvent.Kind.FACTOR_REMOVED, user=user)
    return factors.delete()[0]


class Command(BaseCommand):
    help = "Chiffre à nouveau les seconds facteurs avec la clé DATA_KEY d’aujourd’hui."

    def add_arguments(self, parser):
        parser.add_argument(
            "--forget",
            choices=("unreadable", "all"),
            help="retire les seconds facteurs qu’aucune clé ne lit, ou tous, après une fuite de la base",
        )

    @transaction.atomic
    def handle(self, *, forget, **options):
        # Passkeys store no secret on the server.
        encrypted = Authenticator.objects.exclude(type=Authenticator.Type.WEBAUTHN)
        if forget == "all":
            self.stdout.write(
                f"{format_count(delete_factors(encrypted), 'second facteur retiré')} : chacun en "
                "installe un autre."
            )
            return
        reencrypted_count = 0
        unreadable_ids = []
        for factor in encrypted.select_for_update():
            try:
                factor.data = reencrypt_authenticator_data(factor.data)
            except SecretDecryptionError:
                unreadable_ids.append(factor.pk)
                continue
            factor.save(update_fields=["data"])
            reencrypted_count += 1
        self.stdout.write(
            f"{format_count(reencrypted_count, 'second facteur chiffré')} avec la clé d’aujourd’hui."
        )
        if unreadable_ids and forget:
            delete_factors(encrypted.filter(pk__in=unreadable_ids))
            self.stdout.write(f"{format_count(len(unreadable_ids), 'retiré')}.")
        elif unreadable_ids:
            self.stdout.write(
                UNREADABLE_FACTORS_MESSAGE.format(format_count(len(unreadable_ids), "second facteur"))
            )
        self.stdout.write(
            "La dernière clé de DATA_KEY_FALLBACKS reste : elle reconnaît les adresses bloquées des "
            "newsletters."
        )
