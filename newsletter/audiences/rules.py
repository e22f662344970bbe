"""Pure rules that evaluate the conditions of a segment and a recipient's subscription preferences.

A condition is `{"is": "specialty", "of": ["12", "40"]}`, and is true if one of the values applies. A tree is
a condition, `{"all": [trees]}`, `{"any": [trees]}` or `{"not": tree}`, in plain JSON. Staff write a segment
as lines, read from the top:

          Spécialité   oncologue médical, radiothérapeute
    et    Département  Gard
    ou    Groupe       Thorax
    sauf  Profession   directeur

« ou » starts an alternative group of conditions. « sauf » excludes people from all the groups.
"""

import re
from collections.abc import Callable, Iterable, Mapping
from datetime import datetime

AND = "and"
OR = "or"
EXCEPT = "except"


def build_condition_tree(lines: Iterable[dict]) -> dict:
    """Convert the lines of a segment into a condition tree.

    The join of the first line matters only if it is EXCEPT. A segment that has only exclusions starts from
    everybody. A segment without lines matches nobody.

    Args:
        lines: Dicts of the form `{"join": AND, OR or EXCEPT, "is": criterion, "of": [values]}`.
    """
    alternatives: list[dict] = []
    exclusions = []
    for line in lines:
        condition = {"is": line["is"], "of": list(line["of"])}
        if line["join"] == EXCEPT:
            exclusions.append(condition)
        elif line["join"] == OR or not alternatives:
            alternatives.append({"all": [condition]})
        else:
            alternatives[-1]["all"].append(condition)
    if not alternatives and not exclusions:
        return {"any": []}
    everybody: dict = {"all": []}
    return {"all": [{"any": alternatives} if alternatives else everybody, {"not": {"any": exclusions}}]}


def evaluate_tree[Result](
    tree: dict,
    condition: Callable[[str, list[str]], Result],
    match_all: Callable[[list[Result]], Result],
    match_any: Callable[[list[Result]], Result],
    negate: Callable[[Result], Result],
) -> Result:
    """Evaluate a condition tree from its leaves, with the given operators.

    Args:
        condition: Evaluates a leaf, from its criterion and its values.
        match_all: Combines a list of results with AND.
        match_any: Combines a list of results with OR.
        negate: Negates a result.
    """
    if "is" in tree:
        return condition(tree["is"], tree["of"])
    if "not" in tree:
        return negate(evaluate_tree(tree["not"], condition, match_all, match_any, negate))
    join = match_all if "all" in tree else match_any
    parts = tree["all"] if "all" in tree else tree["any"]
    return join([evaluate_tree(part, condition, match_all, match_any, negate) for part in parts])


def matches_tree(tree: dict, facts: Mapping[str, set[str]]) -> bool:
    """Return whether a person matches a condition tree, given their values for each criterion."""
    return evaluate_tree(
        tree,
        lambda code, values: bool(facts.get(code, set()) & set(values)),
        match_all=all,
        match_any=any,
        negate=lambda held: not held,
    )


def get_matching_conditions(
    lines: Iterable[dict], facts: Mapping[str, set[str]]
) -> list[tuple[str, list[str]]]:
    """Return the first group of conditions that a person meets, as (criterion, matching values) pairs."""
    alternatives: list[list[tuple[str, list[str]]]] = []
    for line in lines:
        if line["join"] == EXCEPT:
            continue
        if line["join"] == OR or not alternatives:
            alternatives.append([])
        alternatives[-1].append((line["is"], sorted(facts.get(line["is"], set()) & set(line["of"]))))
    return next((alternative for alternative in alternatives if all(values for _, values in alternative)), [])


def resolve_preference(
    for_newsletter: tuple[datetime, bool] | None, for_all: tuple[datetime, bool] | None
) -> bool | None:
    """Return True if a recipient is subscribed to a newsletter, False if they opted out, or else None.

    A later opt-out from all newsletters cancels a subscription. General consent subscribes to nothing by
    itself, and does not cancel an opt-out from one newsletter.

    Args:
        for_newsletter: The time and value of their latest preference for this newsletter.
        for_all: The same for newsletters in general.
    """
    all_refused_at = for_all[0] if for_all and not for_all[1] else None
    if for_newsletter and not (all_refused_at is not None and all_refused_at >= for_newsletter[0]):
        return for_newsletter[1]
    return None if all_refused_at is None else False


def mask_email(address: str) -> str:
    """Reduce an address to initials that its owner recognises, as in « c•••.d•••@c•••.fr ».

    The domain is masked too, because it may name an employer. An empty address stays empty.
    """
    if not address:
        return ""
    mailbox, _, domain = address.rpartition("@")
    initials = re.sub(r"([^._-])[^._-]*", r"\1•••", mailbox)
    return f"{initials}@{domain[:1]}•••.{domain.rpartition('.')[2]}"
