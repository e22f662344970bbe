"""The warning about people whom a programme still names although they are not among its speakers."""

from django.urls import reverse

from cms.backoffice.views.inspection import Notice
from cms.core.french import format_list
from training.catalogue.models import Course, ProgrammeItem, Trainer
from training.catalogue.speaker_names import SpeakerName, find_outsiders
from training.registration.services.terms import get_workshops


def get_cited_speaker_notices(course: Course, *, can_change: bool) -> list[Notice]:
    """Name the rows and the workshops that cite a trainer who is not in the team.

    Every trainer on file is looked for, because a draft or a copy keeps no trace of its former speakers.
    """
    rows = [(item.title, item.speakers) for item in ProgrammeItem.objects.filter(course=course)]
    rows += [(workshop.label, workshop.speakers) for workshop in get_workshops(course)]
    if not any(speakers for _, speakers in rows):
        return []
    names = Trainer.objects.order_by().values_list("person__first_name", "person__last_name")
    team = [SpeakerName.parse(*name) for name in names.filter(courses__course=course)]
    others = [SpeakerName.parse(*name) for name in names.exclude(courses__course=course)]
    citations = [
        f"{name} dans « {title} »"
        for title, speakers in rows
        for name in find_outsiders(speakers, team, others)
    ]
    if not citations:
        return []
    text = (
        "Le programme cite quelqu’un qui n’est pas, ou plus, parmi les intervenants : "
        f"{format_list(list(dict.fromkeys(citations)))}."
    )
    button = ("Corriger le programme", reverse("course:edit", args=[course.pk], fragment="programme"))
    return [Notice(text, button=button if can_change else None)]
