"""The differences between a charter version and the last signed one, for its signer."""

from collections.abc import Iterator

from cms.core.french import format_percent
from training.charter.documents import format_amount, format_interest

#: The compared fields of a funding line, as (key, French label, formatter).
COMPARED_LINE_FIELDS = (
    ("payer", "financeur", str),
    ("kind", "nature", str),
    ("amount", "montant", format_amount),
    ("category", "catégorie", str),
    ("purpose", "objet", str),
    ("agreement", "convention", str),
)
#: The compared fields of the course, in the same format.
COMPARED_COURSE_FIELDS = (
    ("title", "Titre", str),
    ("provider", "Organisme", str),
    ("objectives", "Objectifs", " ; ".join),
    ("year", "Année", str),
    ("budget", "Budget", format_amount),
    ("industry_share", "Part des entreprises", format_percent),
)


def describe_version_changes(before: dict, after: dict) -> list[str]:
    """Return a French sentence for each difference: the course and budget, then funding, then the team.

    Both arguments are in the format of signed content (see docs/funding-charter.md).
    """
    sentences = [
        f"{name} : {formatter(before[key])} devient {formatter(after[key])}."
        for key, name, formatter in COMPARED_COURSE_FIELDS
        if before[key] != after[key]
    ]
    sentences += [
        f"Motif de la modification du budget : {reason}"
        for _, _, reason, day in after["budget_changes"]
        if [reason, day] not in [change[2:] for change in before.get("budget_changes", [])]
    ]
    sentences += [
        f"La présentation cite désormais {name}."
        for name in after.get("named_companies", ())
        if name not in before.get("named_companies", ())
    ]
    if after["nothing_received"] and not before["nothing_received"]:
        sentences.append("La mention « Aucun financement industriel » a été ajoutée.")
    return [
        *sentences,
        *_describe_funding_changes(before["funding"], after["funding"]),
        *_describe_team_changes(before["team"], after["team"]),
    ]


def _describe_funding_changes(before: list[dict], after: list[dict]) -> Iterator[str]:
    old_lines = {line["reference"]: line for line in before if not line.get("withdrawn")}
    new_lines = {line["reference"]: line for line in after if not line["withdrawn"]}
    for reference, line in new_lines.items():
        if reference not in old_lines:
            yield f"Nouveau financement : {line['payer']} ({line['kind']}), {format_amount(line['amount'])}."
            continue
        for key, name, formatter in COMPARED_LINE_FIELDS:
            if line[key] != old_lines[reference][key]:
                old = formatter(old_lines[reference][key])
                new = formatter(line[key])
                yield f"{line['payer']}, {name} : {old or 'rien'} devient {new or 'rien'}."
    for reference, line in old_lines.items():
        if reference not in new_lines:
            yield f"Financement retiré : {line['payer']} ({line['kind']}), {format_amount(line['amount'])}."


def _describe_team_changes(before: list[dict], after: list[dict]) -> Iterator[str]:
    old_team = {member["name"]: member for member in before}
    new_team = {member["name"]: member for member in after}
    yield from (f"{name} rejoint les intervenants." for name in new_team if name not in old_team)
    yield from (f"{name} n’intervient plus." for name in old_team if name not in new_team)
    for name in sorted(new_team.keys() & old_team.keys()):
        interests = [format_interest(link) for link in new_team[name]["interests"]]
        if interests != [format_interest(link) for link in old_team[name]["interests"]]:
            yield f"{name} déclare d’autres liens : {', '.join(interests) or 'aucun'}."
        if new_team[name]["mitigation"] != old_team[name]["mitigation"]:
            yield f"Mesure prise pour les liens de {name} : {new_team[name]['mitigation'] or 'rien'}."
