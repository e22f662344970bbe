"""The courses, whose programme may link to files."""

from cms.site.pages.files.uses import FileSource, register
from training.catalogue.models import Course

register(FileSource(Course, get_public_records=Course.objects.online, is_listed=False))
