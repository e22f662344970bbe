"""Detection of names that can only belong to a legal entity, such as « CH de Dieppe »."""

import re

from association.organisations.rules.name_words import normalise_organisation_name

LEGAL_ENTITY_NAME_PATTERN = re.compile(
    r"(?:(?:centre|groupe) hospitalier|ch|chu|chru|chi|chic|ghu?|hopita(?:l|ux)|(?:poly)?clinique"
    r"|association|federation|fondation|ligue|mutualite|syndicat|urps|universite|agence regionale|gcs)\b"
    r"|.*\bassociation\b"
)


def is_legal_entity_name(name: str) -> bool:
    return bool(LEGAL_ENTITY_NAME_PATTERN.match(normalise_organisation_name(name)))
