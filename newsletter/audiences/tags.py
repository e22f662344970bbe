"""The tags of contacts, as staff type them and as other tools export them.

They are the network's ordinary tags (association/custom_fields), except that naming one creates it.

- Mailchimp quotes each tag of its TAGS column: "Presse","Sage-femme".
- Brevo has no tags, but attributes. It brackets a list of values: ['Presse', 'Sage-femme'].
- In a spreadsheet, people separate them with commas, semicolons, vertical bars or line breaks.
"""

import re
from collections.abc import Iterable

from association.custom_fields.models import MAX_LABEL_LENGTH, CustomField, CustomFieldSet, fold_label
from association.custom_fields.services import get_or_create_field
from cms.core.cleaners import fold_text, normalize_line
from newsletter.audiences.models import Contact

SEPARATOR_PATTERN = re.compile(r"[,;|\n]")
#: A shorter word is often an acronym, whose final "s" counts: CCAS is not CCA.
MIN_PLURAL_LENGTH = 5
SHORT_PLURALS = frozenset({"amis", "elus", "ides", "ipas"})
#: Without their "s", these are other words.
INVARIABLE_WORDS = frozenset({"cours", "fonds", "paris", "tours"})
SINGULAR_ENDINGS = (("eaux", "eau"), ("aux", "al"), ("ss", "ss"), ("s", ""))


def _get_singular(word: str) -> str:
    is_short = len(word) < MIN_PLURAL_LENGTH and word not in SHORT_PLURALS
    if is_short or word in INVARIABLE_WORDS:
        return word
    for plural, singular in SINGULAR_ENDINGS:
        if word.endswith(plural):
            return word.removesuffix(plural) + singular
    return word


def fold_tag(label: str) -> str:
    """Return what identifies a tag: its `fold_label`, with each word in the singular."""
    return fold_label(re.sub("[a-z]+", lambda match: _get_singular(match[0]), fold_text(label)))


def remove_repeated_tags(labels: Iterable[str]) -> list[str]:
    """Return the first spelling of each tag, in order, as `fold_tag` tells them apart."""
    first_spellings: dict[str, str] = {}
    for label in labels:
        first_spellings.setdefault(fold_tag(label), label)
    return list(first_spellings.values())


def parse_tags(text: str) -> list[str]:
    """Return the tags that a text lists.

    Raises:
        ValueError: A tag is too long. The message is in French.
    """
    if text.startswith("[") and text.endswith("]"):
        text = text[1:-1]
    parts = (normalize_line(part).strip("\"' ") for part in SEPARATOR_PATTERN.split(text))
    labels = remove_repeated_tags(filter(None, parts))
    if any(len(label) > MAX_LABEL_LENGTH for label in labels):
        raise ValueError(
            f"Une étiquette a {MAX_LABEL_LENGTH} caractères au plus. Séparez les étiquettes par des virgules."
        )
    return labels


def get_or_create_tag_keys(labels: Iterable[str]) -> dict[str, str]:
    """Return the key of the tag that each label names, and create the tags that are missing.

    If the network has both the singular and the plural of a tag, each keeps its own name.
    """
    tags = CustomFieldSet(Contact).tags
    exact_keys = {fold_label(tag.label): tag.key for tag in tags}
    keys = {fold_tag(tag.label): tag.key for tag in tags}
    keys_by_label = {}
    for label in dict.fromkeys(labels):
        folded = fold_tag(label)
        if folded not in keys:
            keys[folded] = get_or_create_field(model=Contact, label=label, kind=CustomField.Kind.TAG).key
        keys_by_label[label] = exact_keys.get(fold_label(label), keys[folded])
    return keys_by_label
