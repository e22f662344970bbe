"""The courses, with their picture and the files that their programme links to, and their speakers."""

from django.db.models import QuerySet

from cms.site.pages.files.uses import FileSource, register
from training.catalogue.models import Course, Trainer


def get_public_trainers() -> QuerySet[Trainer]:
    return Trainer.objects.filter(courses__course__in=Course.objects.with_page())


register(FileSource(Course, get_public_records=Course.objects.with_page, is_listed=False))
register(FileSource(Trainer, get_public_records=get_public_trainers, is_listed=False))
