"""When a mailing slows down or stops by itself, and who receives it first. Pure."""

import re

#: Below, two wrong addresses would stop everybody’s letter.
FEWEST_REFUSED = 10
HIGHEST_SHARE = 0.05
#: The letter of a crisis waits only where the fault is surely ours: a few false accounts must not stop it.
HIGHEST_SHARE_IN_CRISIS = 0.5

#: Who receives first, so that a mistake is seen by few: one in a hundred, of the mailings that are large.
LARGE, ONE_IN = 500, 100


#: RFC 3463: 4.7.x, a policy, for now.
FOR_NOW = re.compile(r"\b4\.7\.\d{1,3}\b")


def asks_to_slow_down(code, words):
    """Whether a provider says that it receives too much from us, and not that an address is wrong."""
    return code == 421 or (code is not None and 400 <= code <= 499 and bool(FOR_NOW.search(words)))


def is_refused_too_often(accepted, refused, *, in_crisis=False):
    """Whether more than one in twenty is refused, or in a crisis one in two; ten at least."""
    highest = HIGHEST_SHARE_IN_CRISIS if in_crisis else HIGHEST_SHARE
    return refused >= FEWEST_REFUSED and refused > highest * (accepted + refused)


def first_recipients(domains):
    """The places, in a list of the domains that a mailing goes to, of those who receive it first.

    They are spread over the domains: each mailbox provider of some size has its own. None of a small mailing.
    """
    if len(domains) < LARGE:
        return frozenset()
    ranked = sorted(range(len(domains)), key=lambda place: (domains[place], place))
    return frozenset(ranked[ONE_IN // 2 :: ONE_IN])
