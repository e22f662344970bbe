"""The Evidence of an indicator, and the functions that make it."""

from dataclasses import dataclass, field

from django.db.models import QuerySet
from django.urls import reverse

from training.catalogue.models import Course

#: Records named one by one at most; the others are counted.
NAMED = 3


@dataclass
class Evidence:
    """where: [(label, address)], the screens that show the proof. lacks: [(sentence, address)], each fault
    with where it is mended. asks: what no record tells, and staff add by hand; empty where nothing is."""

    where: list = field(default_factory=list)
    lacks: list = field(default_factory=list)
    asks: str = ""


functions = {}


def proves(number):
    """Decorate the function that makes the Evidence of an indicator."""

    def add(function):
        functions[number] = function
        return function

    return add


def our_courses():
    """The trainings of the network that the public may read."""
    return Course.objects.filter(provider__is_network=True).online().order_by("search_text", "pk")


def courses_screen():
    return (f"Vos formations en ligne ({our_courses().count()})", f"{reverse('course:index')}?online=yes")


def course_lacks(courses, sentence, column):
    """The faults of these courses, « Titre » n’a pas de programme, each leading to the field of the form."""
    return lines(
        courses,
        lambda course: f"«\u00a0{course}\u00a0» {sentence}",
        lambda course: f"{reverse('course:edit', args=[course.pk])}#id_{column}",
    )


def sheet(record):
    return record.get_backoffice_url()


def _count(records):
    return records.count() if isinstance(records, QuerySet) else len(records)


def lines(records, said, address=sheet):
    """[(sentence, address)] of the first few records, the last one telling how many others there are."""
    found = [(said(one), address(one)) for one in records[:NAMED]]
    if len(found) == NAMED and (others := _count(records) - NAMED):
        label, url = found[-1]
        found[-1] = (f"{label}, et {others} autre{'s' if others > 1 else ''}", url)
    return found
