"""What is missing in a guideline before it may be validated (circulaire 2007/357). Pure."""

from dataclasses import dataclass, field
from enum import StrEnum


class Lack(StrEnum):
    LOCALISATION = "localisation"
    DERIVATION = "derivation"
    SOURCE_TEXT = "source_text"
    TEXT = "text"
    SOURCE = "source"
    METHOD = "method"
    TREE_TEXT = "tree_text"
    AUTHORS = "authors"
    DECLARATION = "declaration"


@dataclass(frozen=True)
class Lacking:
    """One lack; of: what it is about (the title of a tree, the name of an author)."""

    lack: Lack
    of: str = ""


@dataclass(frozen=True)
class Content:
    """What the rule reads of a text.

    procedure: it says how the network works, and treats no disease.
    levels: of each source, « national », « international » or other. trees: (title, text
    alternative). declarations: (name of an author, standing on the day: see people's rules).
    """

    procedure: bool = False
    localisation: bool = False
    derivation: str = ""
    source_text: bool = False
    text: bool = False
    levels: tuple = ()
    method: bool = False
    trees: tuple = ()
    declarations: tuple = field(default=())


#: What is adapted or adopted names the text it comes from.
DERIVED = frozenset({"adopted", "adapted", "interregional"})
COMPULSORY_LEVELS = frozenset({"national", "international"})
#: A declaration that expires within the month still holds.
HOLDS = frozenset({"valid", "expiring"})


def lacking(content):
    """The Lacking of a text, in the order of the page; an empty list: it may be validated."""
    found = []
    if not (content.localisation or content.procedure):
        found.append(Lacking(Lack.LOCALISATION))
    if not content.derivation:
        found.append(Lacking(Lack.DERIVATION))
    elif content.derivation in DERIVED and not content.source_text:
        found.append(Lacking(Lack.SOURCE_TEXT))
    if not content.text:
        found.append(Lacking(Lack.TEXT))
    found += [Lacking(Lack.TREE_TEXT, title) for title, text in content.trees if not text.strip()]
    if not (COMPULSORY_LEVELS & set(content.levels) or content.procedure):
        found.append(Lacking(Lack.SOURCE))
    if not content.method:
        found.append(Lacking(Lack.METHOD))
    if not content.declarations:
        found.append(Lacking(Lack.AUTHORS))
    return found + [
        Lacking(Lack.DECLARATION, name) for name, standing in content.declarations if standing not in HOLDS
    ]
