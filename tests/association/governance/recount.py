"""An oracle that recounts a ballot from its result sheet. It shares no code with the application."""

from collections import Counter
from fractions import Fraction


def recount(result_sheet: dict) -> tuple[list[str], list[str]]:
    """Recount a result sheet, and return the steps of the count and the discrepancies, in French."""
    steps = [f"{result_sheet['body']}, {result_sheet['day']} : {result_sheet['question']}"]
    errors = []
    votes = Counter()
    blank = 0
    void = 0
    valid = 0
    if not result_sheet["urns"]:
        return steps, [
            "les voix de ce scrutin secret ne sont pas publiées, le résultat ne peut pas être recalculé"
        ]
    for index, box in enumerate(result_sheet["urns"]):
        if box["ballots"] > box["electors"]:
            errors.append(f"{box['name']} : {box['ballots']} bulletins pour {box['electors']} votants")
        if not result_sheet["secret"] and Counter(box["votes"]) != count_recorded_votes(result_sheet, index):
            errors.append(f"{box['name']} : les votes des électeurs ne donnent pas ce décompte")
        for option, number in box["votes"].items():
            votes[option] += number * box["voices"]
        blank += box["blank"] * box["voices"]
        void += box["void"] * box["voices"]
        valid += (box["ballots"] - box["blank"] - box["void"]) * box["voices"]
    steps += [f"  {label} : {votes[option]} voix" for option, label in result_sheet["options"].items()]
    steps.append(f"  Blancs, abstentions et nuls : {blank + void} voix")
    if result_sheet["kind"] == "election":
        errors += check_election(result_sheet, votes, valid, steps)
    else:
        outcome = compute_outcome(result_sheet, votes, blank + void, steps)
        if outcome != result_sheet["outcome"]:
            errors.append(f"le calcul donne « {outcome} », la feuille « {result_sheet['outcome']} »")
    return steps, errors


def count_recorded_votes(result_sheet: dict, box_index: int) -> Counter[str]:
    """Add up the recorded votes of a ballot box's electors and those counted by show of hands."""
    votes = Counter(result_sheet["by_hand"][box_index]["votes"])
    for elector in result_sheet["electors"]:
        if elector["urn"] == box_index:
            votes.update(elector["choice"] or [])
    return votes


def compute_outcome(result_sheet: dict, votes: Counter[str], others: int, steps: list[str]) -> str:
    """Return the outcome of a vote on a text. `others` is the number of blank and void votes."""
    rule = result_sheet["rule"]
    for_ = votes["for"]
    against = votes["against"]
    whole = {"cast": for_ + against, "ballots": for_ + against + others, "present": result_sheet["present"]}
    whole = whole.get(
        rule["base"], result_sheet["present"]
    )  # For a majority of all members, "present" holds the votes of all members, present or not.
    share = Fraction(rule["numerator"], rule["denominator"])
    steps.append(f"  Il fallait {rule['words']} : {share} de {whole}, et il y a {for_} pour")
    if for_ and (for_ > share * whole if rule["strict"] else for_ >= share * whole):
        return "adopted"
    if for_ == against and "casting_vote" in result_sheet:
        settled = result_sheet["casting_vote"] != "nobody"
        steps.append(f"  À égalité, {'la présidence a tranché' if settled else 'sans voix prépondérante'}")
        return "adopted" if result_sheet["casting_vote"] == "for" else "rejected"
    return "tied" if result_sheet["outcome"] == "tied" and for_ == against else "rejected"


def check_election(result_sheet: dict, votes: Counter[str], valid: int, steps: list[str]) -> list[str]:
    """Return an error if the elected are not those with the most votes and the required minimum."""
    needed = valid // 2 + 1 if result_sheet["absolute"] else 1
    steps.append(f"  {result_sheet['seats']} à élire, avec {needed} voix au moins")
    steps += [f"  Siège obtenu : {result_sheet['options'][key]}" for key in result_sheet["elected"]]
    if "won" in result_sheet:
        same = allocate_list_seats(result_sheet, votes, needed) == result_sheet["won"]
        return [] if same else ["les sièges des listes ne sont pas ceux que donnent les voix"]
    winners = set()
    contests = result_sheet.get("contests", [(result_sheet["seats"], result_sheet["options"])])
    is_by_contest = result_sheet["version"] >= 6 and result_sheet["absolute"] and len(contests) > 1
    for index, (seats, options) in enumerate(contests):
        if is_by_contest:
            expressed = sum(votes[key] for key in options) if seats == 1 else valid
            needed = expressed // 2 + 1
            steps.append(f"  Poste {index + 1} : {needed} voix au moins sur {expressed}")
            if result_sheet["majorities"][index] != {"valid": expressed, "needed": needed}:
                return ["la majorité absolue d’un poste n’est pas celle que donnent les voix"]
        eligible = [key for key in options if votes[key] >= needed]
        winners |= {key for key in eligible if sum(votes[other] >= votes[key] for other in eligible) <= seats}
    return (
        [] if winners == set(result_sheet["elected"]) else ["les élus ne sont pas ceux que donnent les voix"]
    )


def allocate_list_seats(result_sheet: dict, votes: Counter[str], needed: int) -> dict[str, int]:
    """Return the seats won by each list, stopping when more lists are tied than there are seats left."""
    lists = list(result_sheet["options"])
    left = result_sheet["seats"]
    if result_sheet["method"] == "winner":
        first = [key for key in lists if votes[key] == max(votes[other] for other in lists)]
        return {first[0]: left} if len(first) == 1 and votes[first[0]] >= needed else {}
    total = sum(votes[key] for key in lists)
    won = dict.fromkeys(lists, 0)
    if result_sheet["method"] == "remainder" and total:
        won = {key: votes[key] * left // total for key in lists}
        left -= sum(won.values())
    scores = {key: votes[key] * result_sheet["seats"] % max(total, 1) for key in lists}
    while left:
        if result_sheet["method"] == "average":
            scores = {key: Fraction(votes[key], won[key] + 1) for key in lists}
        highest = max(scores.values())
        first = [key for key in scores if scores[key] == highest]
        if not highest or len(first) > left:
            break
        for key in first:
            won[key] += 1
            scores[key] = 0
        left -= len(first)
    return {key: number for key, number in won.items() if number}
