"""Password validators in addition to Django's (CNIL, délibération 2022-100; ASVS 6.2).

There is no rule of composition (ASVS 6.2.5), and no outside list of leaked passwords is queried.
"""

from __future__ import annotations

from typing import TYPE_CHECKING

from django.contrib.auth.password_validation import validate_password
from django.core.exceptions import ValidationError

from association.organisations.models import Department
from association.records.names import normalize_for_search
from cms.core.demonstration import DEMO_PASSWORD
from cms.core.errors import BusinessRuleError

if TYPE_CHECKING:
    from association.people.models import User


MIN_STAFF_PASSWORD_LENGTH = 15
MAX_PASSWORD_LENGTH = 128

#: The words that an attacker would try first, besides place names: terms from the network and from
#: healthcare, and popular French passwords that are missing from Django's list of 20,000 English ones.
GUESSABLE_WORDS = [
    "maillage", "cancerologie", "oncologie", "onco", "cancer", "reseau", "regional", "medecin",
    "docteur", "infirmiere", "infirmier", "pharmacien", "hopital", "clinique", "sante", "patient",
    "secretariat", "motdepasse", "password", "monmotdepasse", "azertyuiop", "azerty", "qwerty",
    "qsdfghjklm", "wxcvbn", "bonjour", "bienvenue", "administrateur", "administration", "admin",
    "soleil", "doudou", "loulou", "chouchou", "jetaime", "marseille", "france", "paris", "nicolas",
    "camille", "princesse", "chocolat", "amour", "coucou", "vacances", "juillet", "septembre",
    "printemps", "automne",
]  # fmt: skip
MIN_REMAINING_LETTERS = 6
MIN_DISTINCT_CHARACTERS = 6


class MaximumLengthValidator:
    def validate(self, password: str, user: User | None = None) -> None:
        if len(password) > MAX_PASSWORD_LENGTH:
            raise ValidationError(
                f"Ce mot de passe est trop long : {MAX_PASSWORD_LENGTH} caractères au plus."
            )

    def get_help_text(self) -> str:
        return f"Votre mot de passe ne doit pas dépasser {MAX_PASSWORD_LENGTH} caractères."


class StaffLengthValidator:
    """A validator that requires a longer password from staff."""

    def validate(self, password: str, user: User | None = None) -> None:
        if user is not None and user.pk and user.has_perm("wagtailadmin.access_admin"):
            validate_staff_password_length(password)

    def get_help_text(self) -> str:
        return (
            f"Pour les membres de l’équipe, il doit contenir au moins {MIN_STAFF_PASSWORD_LENGTH} "
            "caractères. Vous pouvez utiliser une phrase."
        )


class GuessableWordsValidator:
    """A validator that rejects passwords made mostly of guessable words, or of a few repeated characters.

    The names of regions, departments and prefectures count as guessable words.
    """

    def validate(self, password: str, user: User | None = None) -> None:
        if password == DEMO_PASSWORD:
            raise ValidationError("Ce mot de passe est celui de la démonstration, que tout le monde connaît.")
        normalised = normalize_for_search(password).replace(" ", "")
        if len(set(password.casefold())) < MIN_DISTINCT_CHARACTERS:
            raise ValidationError("Ce mot de passe répète les mêmes caractères.")
        remainder = normalised
        for word in sorted({*GUESSABLE_WORDS, *_get_place_names()}, key=len, reverse=True):
            remainder = remainder.replace(word, "")
        remaining_letters = [character for character in remainder if character.isalpha()]
        if remainder != normalised and len(remaining_letters) < MIN_REMAINING_LETTERS:
            raise ValidationError("Ce mot de passe est composé de mots trop faciles à deviner.")

    def get_help_text(self) -> str:
        return "Il ne doit pas se limiter à des mots faciles à deviner, comme « cancérologie » ou « azerty »."


def _get_place_names() -> set[str]:
    """Return normalised region, department and prefecture names, such as « illeetvilaine » and « rennes »."""
    names = Department.objects.values_list("region__name", "name", "prefecture")
    return {normalize_for_search(name).replace(" ", "") for row in names for name in row if name}


def validate_staff_password_length(password: str) -> None:
    """Raise ValidationError if a password is shorter than the minimum for staff."""
    if len(password) < MIN_STAFF_PASSWORD_LENGTH:
        raise ValidationError(
            f"Pour un membre de l’équipe, il faut au moins {MIN_STAFF_PASSWORD_LENGTH} caractères."
        )


def check_staff_password(password: str, user: User) -> None:
    """Check the password of an account that is about to join the staff.

    Raises:
        BusinessRuleError: The password is too weak. The message gives the reasons.
    """
    try:
        validate_password(password, user)
        validate_staff_password_length(password)
    except ValidationError as error:
        raise BusinessRuleError(" ".join(error.messages)) from None
