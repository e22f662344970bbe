"""Invented values: names, addresses, identifiers, dates and files. All of them follow from the seed."""

import io
import itertools
from datetime import date, timedelta
from functools import cache
from random import Random

import docx
from django.utils import timezone
from django.utils.text import slugify
from pypdf import PdfWriter
from stdnum import luhn

from benchmarks.years_drill.pages import Upload
from tests.images import make_png
from tests.wordpress_export import make_export, make_item

FIRST_NAMES = ("Anne", "Benoît", "Chloé", "Driss", "Élise", "Farid", "Gaëlle", "Hugo", "Inès", "Jean-Luc")
#: Three of these make a last name that nobody else has, and that no other text contains.
SYLLABLES = ("bar", "cou", "del", "fon", "gui", "lan", "mor", "nel", "pra", "ros", "tal", "ver", "zac", "jou")
SUBJECTS = ("Parcours", "Qualité", "Accès", "Coordination", "Évaluation", "Suivi", "Prévention", "Accueil")
TOPICS = ("des soins", "de l’annonce", "en gériatrie", "à domicile", "des RCP", "« ville & hôpital »")
ENDINGS = ("à revoir au printemps", "comme convenu", "selon l’avis du bureau", "pour 100 % des sites")


class Values:
    """A source of plausible values. Names, addresses and titles are never given twice."""

    def __init__(self, random: Random) -> None:
        self.random = random
        self._numbers = itertools.count(1)
        self._last_names = ["".join(parts).title() for parts in itertools.product(SYLLABLES, repeat=4)]
        random.shuffle(self._last_names)

    def first_name(self) -> str:
        return self.random.choice(FIRST_NAMES)

    def last_name(self) -> str:
        return self._last_names.pop()

    def person(self) -> tuple[str, str, str]:
        """Return a first name, a last name and an e-mail address."""
        first_name = self.first_name()
        last_name = self.last_name()
        return first_name, last_name, f"{slugify(first_name)}.{last_name.lower()}@sante.invalid"

    def email(self) -> str:
        return self.person()[2]

    def title(self) -> str:
        return f"{self.random.choice(SUBJECTS)} {self.random.choice(TOPICS)} {next(self._numbers)}"

    def sentence(self) -> str:
        return f"{self.title()}, {self.random.choice(ENDINGS)}."

    def code(self) -> str:
        return f"c{next(self._numbers)}"

    def url(self) -> str:
        return f"https://{self.code()}.exemple.invalid/"

    def digits(self, count: int) -> str:
        return str(self.random.randrange(10 ** (count - 1), 10**count))

    def phone(self) -> str:
        return f"03{self.digits(8)}"

    def siren(self) -> str:
        return _add_check_digit(self.digits(8))

    def siret(self) -> str:
        return _add_check_digit(f"{self.siren()}0001")

    def finess(self) -> str:
        return _add_check_digit(f"210{self.digits(5)}")

    def rpps(self) -> str:
        return _add_check_digit(f"10{self.digits(8)}")

    def day(self, first: int, last: int) -> date:
        """Return a date between two numbers of days from today, both included."""
        return timezone.localdate() + timedelta(days=self.random.randint(first, last))

    def pdf(self) -> Upload:
        writer = PdfWriter()
        file = io.BytesIO()
        writer.add_blank_page(595, 842)
        writer.add_metadata({"/Title": self.title()})
        writer.write(file)
        return Upload(f"{self.code()}.pdf", file.getvalue())

    def image(self) -> Upload:
        return Upload(f"{self.code()}.png", make_png(320, 240))

    def word_file(self) -> Upload:
        return Upload(f"{self.code()}.docx", _build_word_file())

    def wordpress_export(self) -> Upload:
        post = make_item(next(self._numbers), self.title(), f"/{self.code()}/", f"<p>{self.sentence()}</p>")
        return Upload(f"{self.code()}.xml", make_export([post]).read())

    def spreadsheet(self) -> Upload:
        rows = [("Prénom", "Nom", "E-mail"), self.person(), self.person()]
        return Upload(f"{self.code()}.csv", "".join(f"{';'.join(row)}\n" for row in rows).encode())


def _add_check_digit(digits: str) -> str:
    return digits + luhn.calc_check_digit(digits)


@cache
def _build_word_file() -> bytes:
    document = docx.Document()
    file = io.BytesIO()
    for subject in SUBJECTS[:3]:
        document.add_heading(subject, level=1)
        document.add_paragraph("Ce texte est inventé.")
    document.save(file)
    return file.getvalue()
