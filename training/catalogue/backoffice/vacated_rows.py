"""The warning about the talks and the workshops that a form leaves without a speaker."""

from collections.abc import Iterator
from contextlib import contextmanager

from django.http import HttpRequest
from wagtail.admin import messages

from cms.core.french import format_list
from training.catalogue.models import Course, ProgrammeItem
from training.registration.models import Option


@contextmanager
def warn_of_vacated_rows(request: HttpRequest, course: Course) -> Iterator[None]:
    """Run a block that saves a course, then name the rows that had a speaker and no longer have any."""
    staffed = _get_titles(course, has_speaker=True)
    yield
    if vacant := [f"« {title} »" for title in _get_titles(course, has_speaker=False) if title in staffed]:
        text = f"Désormais sans intervenant : {format_list(vacant)}. Complétez avec « Modifier »."
        messages.warning(request, text)


def _get_titles(course: Course, *, has_speaker: bool) -> list[str]:
    """Return the titles of the saved talks and workshops that name a speaker, or that name none."""
    rows = [
        *ProgrammeItem.objects.filter(course=course).values_list("title", "speakers"),
        *Option.objects.filter(question__terms__course=course).values_list("label", "speakers"),
    ]
    return list(dict.fromkeys(title for title, speakers in rows if bool(speakers) == has_speaker))
