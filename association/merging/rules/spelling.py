"""Compares words that differ by a letter or two."""

from os.path import commonprefix


def distance(first, second, most):
    """Letters to add, remove, change or swap with their neighbour to go from one word to the other.

    Counting stops past most: the answer is then most + 1 (optimal string alignment distance). The time
    grows with the length of the words, not with its square.
    """
    if abs(len(first) - len(second)) > most:
        return most + 1
    same = len(commonprefix([first, second]))
    first, second = first[same:], second[same:]
    if not (first and second):
        return len(first) + len(second)
    if most == 0:
        return 1
    left = [(first[1:], second), (first, second[1:]), (first[1:], second[1:])]
    if first[:2] == second[1::-1]:
        left.append((first[2:], second[2:]))
    return 1 + min(distance(*rest, most - 1) for rest in left)


def tolerance(word):
    """How many mistaken letters a word bears: none when short, one from four, two from eight."""
    return 0 if len(word) < 4 else 1 if len(word) < 8 else 2


def near(first, second):
    """Whether two words differ by a typing mistake or two."""
    most = min(tolerance(first), tolerance(second))
    return first == second or (most > 0 and distance(first, second, most) <= most)
