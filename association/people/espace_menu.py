"""The entries that the people app adds to the Mon espace menu."""

from django.http import HttpRequest

from association.people.espace.pages import get_linked_person
from association.people.espace.registry import Section, register_entry


def has_linked_person(request: HttpRequest) -> bool:
    """Return whether the signed-in account is linked to a person."""
    return get_linked_person(request.user) is not None


register_entry("Accueil", "espace_home", Section.HOME, order=0)
register_entry("Mon profil", "espace_profile", Section.ACCOUNT, order=10, shown=has_linked_person)
register_entry("Liens d’intérêts", "espace_declarations", Section.ACCOUNT, order=20, shown=has_linked_person)
register_entry("Mes consentements", "espace_consents", Section.ACCOUNT, order=30, shown=has_linked_person)
register_entry(
    "Ma fiche publique", "espace_public_profile", Section.ACCOUNT, order=60, shown=has_linked_person
)
register_entry("Sécurité", "espace_security", Section.ACCOUNT, order=80)
