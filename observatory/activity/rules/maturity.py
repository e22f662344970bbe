"""Sheets are typed late: what a fortnight will come to, from how earlier ones grew."""

#: A count made so many days later is taken for one of the same age.
SLACK = 3
#: Fewer earlier fortnights teach nothing.
LEAST_FORTNIGHTS = 3


def known_share(age, histories):
    """The share of files usually known `age` days after a fortnight: above 0, at most 1 (also when unknown).

    histories: {(board, settled fortnight): [(age, count)] in the order they were seen}.
    """
    early = final = 0
    fortnights = set()
    for (_, fortnight), seen in histories.items():
        if by_then := [count for when, count in seen if when <= age + SLACK]:
            early, final = early + by_then[-1], final + seen[-1][1]
            fortnights.add(fortnight)
    return early / final if len(fortnights) >= LEAST_FORTNIGHTS and 0 < early < final else 1


def once_complete(counts, histories):
    """What counts, [(age, count)], should add up to in the end."""
    shares = {age: known_share(age, histories) for age in {age for age, _ in counts}}
    return round(sum(count / shares[age] for age, count in counts))
