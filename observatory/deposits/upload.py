"""Keeps an uploaded file of counts in memory: Django writes those above 2.5 MB to a temporary file."""

from io import BytesIO

from django.core.files.uploadedfile import InMemoryUploadedFile
from django.core.files.uploadhandler import FileUploadHandler, StopFutureHandlers

FIELD = "counts_file"
MOST_BYTES = 2 * 1024 * 1024


class KeptInMemory(FileUploadHandler):
    """The first of FILE_UPLOAD_HANDLERS, so that it holds whoever sends and wherever to.

    Takes the field named FIELD, of which it keeps one byte more than allowed; leaves the others to Django.
    """

    content = None

    def new_file(self, field_name, *args, **kwargs):
        super().new_file(field_name, *args, **kwargs)
        if field_name != FIELD:
            return
        self.content = self.content or BytesIO()
        self.content.seek(0)
        self.content.truncate()  # of several files in one request, one is held at a time
        raise StopFutureHandlers

    def receive_data_chunk(self, raw_data, start):
        if self.field_name != FIELD:
            return raw_data
        self.content.write(raw_data[: max(MOST_BYTES + 1 - start, 0)])
        return None

    def file_complete(self, file_size):
        if self.field_name != FIELD:
            return None
        size = self.content.tell()
        self.content.seek(0)
        return InMemoryUploadedFile(
            self.content, FIELD, self.file_name, self.content_type, size, self.charset
        )
