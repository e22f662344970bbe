"""Names and test RPPS numbers for fictitious people."""

from stdnum import luhn

FIRST_NAMES = [
    "Aline", "Amadou", "Anaïs", "Anne-Marie", "Baptiste", "Benoît", "Camille", "Cécile", "Chloé",
    "Claire", "Denis", "Élodie", "Émile", "Farid", "Florence", "François-Xavier", "Gaëlle", "Hélène",
    "Hugo", "Inès", "Jean-Marc", "Jeanne", "Karim", "Léa", "Louis", "Maëlle", "Marie-Noëlle",
    "Mathieu", "Nadia", "Noé", "Odile", "Pauline", "Quentin", "Rachid", "Sandrine", "Théo", "Thị Mai",
    "Vincent", "Yasmine", "Zoé",
]  # fmt: skip
#: The first names of the fictitious men. The product itself never guesses a gender from a name.
MEN = frozenset(
    ["Amadou", "Baptiste", "Benoît", "Denis", "Émile", "Farid", "François-Xavier", "Hugo", "Jean-Marc",
     "Karim", "Louis", "Mathieu", "Noé", "Quentin", "Rachid", "Théo", "Vincent"]
)  # fmt: skip
LAST_NAMES = [
    "Abadie", "Azéma", "Barthès", "Bonnafous", "Bousquet", "Cabrol", "Castan", "Cazeneuve", "Da Costa",
    "Daumas", "De Lavaur", "Delmas", "Escande", "Fabre", "Galy", "Garrigues", "Gleizes", "Izard",
    "Jalabert", "Lacaze", "Lafforgue-Estève", "Laporte", "Le Goff", "Marty", "Mazars", "Nguyen",
    "Nougaret", "Olivier", "Pagès", "Pélissier", "Pujol", "Quinta", "Roques", "Sabatier", "Serres",
    "Teyssier", "Vaissière", "Vidal", "Viguier", "Ysern",
]  # fmt: skip

#: The start of the range that the agency in charge of the RPPS uses for its test cards.
TEST_NUMBERS = 99700_00000


def pick_full_name(rng):
    return f"{rng.choice(FIRST_NAMES)} {rng.choice(LAST_NAMES)}"


def make_rpps(rank):
    """Return a test RPPS number, with its check digit."""
    digits = str(TEST_NUMBERS + rank)
    return digits + luhn.calc_check_digit(digits)
