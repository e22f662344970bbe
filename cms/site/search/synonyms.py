"""Search synonyms: for example, « subvention » also finds « financement »."""

from collections.abc import Iterable

from cms.core.words import get_inflected_forms, tokenize_text

#: Each line lists words that visitors type, a colon, then words that the relevant pages may use instead.
SYNONYM_TABLE = """
dirige dirigeant directeur directrice président présidente présidence : gouvernance instances
gouverne élus administrateurs : gouvernance instances
subvention budget argent financeur finance sponsor mécène paie : financement
aide secours soutien : accompagnement écoute
écoute parler psychologue moral : soutien accompagnement
rdv : consultation
docteur : médecin
clinique hôpital : établissement
chimio chimiothérapie : anticancéreux traitement médicament
cachet comprimé pilule : médicament
rayons : radiothérapie
rcp : concertation
emploi poste recrutement : recrutement emploi
adhérer rejoindre : adhésion adhérents
newsletter : lettre
lettre : newsletter
sein : mammaire
mammaire : sein
poumon : pulmonaire thoracique
pulmonaire bronches : poumon
côlon intestin : colorectal digestif
foie : hépatique digestif
rein : rénal
rénal : rein
cerveau : cérébral
peau : mélanome cutané
sang leucémie : hématologie
gorge bouche langue : orl
enfant : pédiatrie
vieux âge : gériatrie oncogériatrie
stérilité enceinte bébé : fertilité
douleur mal : antalgique support
cheveux perruque : support
"""


def _parse_synonym_table(table: str) -> dict[str, tuple[str, ...]]:
    synonyms = {}
    for line in table.strip().splitlines():
        typed_words, site_words = (tokenize_text(part) for part in line.split(":"))
        for word in typed_words:
            synonyms[word] = tuple(
                dict.fromkeys(
                    [*synonyms.get(word, ()), *(synonym for synonym in site_words if synonym != word)]
                )
            )
    return synonyms


_SYNONYMS = _parse_synonym_table(SYNONYM_TABLE)


def get_synonyms(variants: Iterable[str]) -> tuple[str, ...]:
    """Return the normalized, inflected synonyms of a word, given its inflected forms. Most have none."""
    synonyms = (synonym for word in variants for synonym in _SYNONYMS.get(word, ()))
    return tuple(dict.fromkeys(form for synonym in synonyms for form in get_inflected_forms(synonym)))
