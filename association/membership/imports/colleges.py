"""The colleges that the members' workbook names, and that its import creates if they are missing."""

from __future__ import annotations

from collections import Counter
from collections.abc import Collection, Iterable
from typing import TYPE_CHECKING

from django.db.models import Max
from django.utils.text import slugify

from association.membership.models import College
from cms.core.errors import BusinessRuleError
from cms.imports.attached_records import find_referencing_models
from cms.imports.columns import normalise_label
from cms.imports.widgets import AmbiguousCellError, LookupCellWidget, find_by_stem, stem_french_words

if TYPE_CHECKING:
    from association.people.models import User

#: The end of a cell whose college the user chose to create.
NEW_COLLEGE_SUFFIX = " (nouveau collège)"
MAX_NAME_LENGTH = 120
MAX_SHORT_NAME_LENGTH = 40


class CollegeWidget(LookupCellWidget):
    """A widget that cleans a college to its primary key, or to its name if it is to be created.

    While the network has no college, every name is a new one. After that, the user is asked.
    """

    def __init__(self) -> None:
        super().__init__(College, by=("name", "short_name", "slug"), ask_if_unknown=True)

    def __deepcopy__(self, memo):
        return type(self)()

    def clean(self, value, row=None, **kwargs):
        name = " ".join(value.removesuffix(NEW_COLLEGE_SUFFIX).split())
        try:
            return super().clean(name)
        except ValueError as error:
            if not normalise_label(name) or len(name) > MAX_NAME_LENGTH:
                raise
            if value.endswith(NEW_COLLEGE_SUFFIX) or not self.labels:
                return name
            if isinstance(error, AmbiguousCellError):
                error.choices.append((name + NEW_COLLEGE_SUFFIX, f"Créer le collège « {name} »"))
            raise


def get_new_college_name(period: dict | None) -> str:
    """Return the name of the college that a staged period needs to be created, or ""."""
    return period["college"] if period and isinstance(period["college"], str) else ""


def count_new_colleges(periods: Iterable[dict | None]) -> Counter[str]:
    """Return the number of staged periods by college to create, under the first spelling of each."""
    spellings: dict[str, str] = {}
    names = filter(None, map(get_new_college_name, periods))
    return Counter(spellings.setdefault(stem_french_words(name), name) for name in names)


def create_colleges(names: Iterable[str], *, user: User | None) -> dict[str, College]:
    """Create a college for each name, after the existing ones, and return them by name.

    Names that differ only by case, accents, gender or number get the same college.

    Raises:
        BusinessRuleError: The user may not create colleges.
    """
    by_spelling: dict[str, College] = {}
    colleges = {}
    for name in dict.fromkeys(names):
        if user and not user.has_perm("membership.add_college"):
            raise BusinessRuleError("Rien n’a été importé : vos rôles ne permettent pas de créer un collège.")
        colleges[name] = find_by_stem(name, by_spelling) or _create_college(name)
        by_spelling[normalise_label(name)] = colleges[name]
    return colleges


def _create_college(cell: str) -> College:
    """Create the college that a cell names. « 2 » or « B » is only its short name."""
    name = f"Collège {cell}" if cell.isdecimal() or len(cell) == 1 else cell
    order = (College.objects.aggregate(last=Max("order"))["last"] or 0) + 1
    short_name = cell
    if len(cell) > MAX_SHORT_NAME_LENGTH:
        short_name = cell[: MAX_SHORT_NAME_LENGTH - 5].rsplit(" ", 1)[0] + "…"
    if College.objects.filter(short_name=short_name).exists():
        short_name = f"{short_name[:-1]} {order}"
    slug = slugify(name)[:55].strip("-")
    if College.objects.filter(slug=slug).exists():
        slug = f"{slug}-{order}"
    return College.objects.create(name=name, short_name=short_name, slug=slug, order=order)


def delete_unused_colleges(pks: Collection[int]) -> list[College]:
    """Delete those of these colleges that nothing refers to, such as a member or a rate, and return them."""
    if not pks:
        return []
    used = {pk for pk, _ in find_referencing_models(College, pks)}
    unused = College.objects.filter(pk__in=pks).exclude(pk__in=used)
    deleted = list(unused)
    unused.delete()
    return deleted
