"""Parsing and validation of the userinfo claims from Pro Santé Connect.

`SubjectNameID` is the national identifier: 8 followed by the 11-digit RPPS number. A user without `exercices`
is not a practising professional and is rejected.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, cast

from association.people.rules.rpps import clean_rpps


class NotAProfessional(Exception):
    """The error raised when the claims do not identify a professional. Its French message is displayed."""


@dataclass(frozen=True)
class PscIdentity:
    rpps: str
    first_name: str
    last_name: str


def parse_psc_identity(claims: Mapping[str, Any]) -> PscIdentity:
    """Return the professional's identity from the userinfo claims.

    Raises:
        NotAProfessional: The claims list no professional practice, or no valid RPPS number.
    """
    reference = claims.get("SubjectRefPro")
    exercises = reference.get("exercices") if isinstance(reference, dict) else None
    if not isinstance(exercises, list) or not exercises or not isinstance(exercises[0], dict):
        raise NotAProfessional(
            "Aucun exercice professionnel n’est enregistré pour vous dans Pro Santé Connect."
        )
    number = parse_national_identifier(claims.get("SubjectNameID"))
    first_name = exercises[0].get("prenomDexercice") or claims.get("given_name") or ""
    last_name = exercises[0].get("nomDexercice") or claims.get("family_name") or ""
    return PscIdentity(rpps=number, first_name=_clean_name(first_name), last_name=_clean_name(last_name))


def _clean_name(claim: object) -> str:
    return str(claim).replace("\0", "")[:80]  # PostgreSQL cannot store NUL characters.


def parse_national_identifier(identifier: object) -> str:
    """Return the RPPS number in a national identifier, or raise NotAProfessional if it has none."""
    if not isinstance(identifier, str) or len(identifier) != 12 or not identifier.startswith("8"):
        raise NotAProfessional("Pro Santé Connect n’a pas fourni de numéro RPPS : connectez-vous autrement.")
    try:
        return cast(str, clean_rpps(identifier))
    except ValueError:
        raise NotAProfessional("Le numéro RPPS fourni par Pro Santé Connect n’est pas valable.") from None


def get_claims_to_store(claims: Mapping[str, Any]) -> dict[str, Any]:
    """Return only the identifier and name claims. Workplaces and addresses are not needed or stored."""
    identity = parse_psc_identity(claims)
    practice = {"prenomDexercice": identity.first_name, "nomDexercice": identity.last_name}
    return {"SubjectNameID": claims["SubjectNameID"], "SubjectRefPro": {"exercices": [practice]}}
