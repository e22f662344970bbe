"""The difference between the wording of a text on the agenda and the wording put to the vote."""

import re
from difflib import SequenceMatcher

#: A word, or a number with the spaces between its thousands.
WORD_PATTERN = re.compile(r"(?:\S|(?<=\d)\s(?=\d))+")
#: Beyond this, the text is rewritten, and its two wordings are easier to read than a list of changes.
MAX_LISTED_CHANGES = 3
CHANGE_FORMATS = {
    "replace": "« {0} » est remplacé par « {1} »",
    "delete": "« {0} » est supprimé",
    "insert": "« {1} » est ajouté",
}


def describe_changes(before: str, after: str) -> list[str]:
    """Return a French clause for each passage that differs, or none if there are too many to list."""
    old_words = WORD_PATTERN.findall(before.removesuffix("."))
    new_words = WORD_PATTERN.findall(after.removesuffix("."))
    matcher = SequenceMatcher(a=old_words, b=new_words, autojunk=False)
    changes = []
    for kind, old_start, old_end, new_start, new_end in matcher.get_opcodes():
        if kind != "equal":
            old_passage = " ".join(old_words[old_start:old_end])
            new_passage = " ".join(new_words[new_start:new_end])
            changes.append(CHANGE_FORMATS[kind].format(old_passage, new_passage))
    return changes if len(changes) <= MAX_LISTED_CHANGES else []
