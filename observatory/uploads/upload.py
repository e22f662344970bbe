"""An upload handler that keeps files of counts off the disk, where Django writes those above 2.5 MB."""

from io import BytesIO

from django.core.files.uploadedfile import InMemoryUploadedFile
from django.core.files.uploadhandler import FileUploadHandler, StopFutureHandlers

FILE_FIELD_NAME = "counts_file"
MAX_UPLOAD_BYTES = 2 * 1024 * 1024


class InMemoryCountsUploadHandler(FileUploadHandler):
    """An upload handler that holds the file of the field named FILE_FIELD_NAME in memory.

    It comes first in FILE_UPLOAD_HANDLERS, so it applies to every user and URL. It keeps one byte more than
    the limit, so that an oversized file can be detected. Other fields are left to Django's handlers.
    """

    content = None

    def new_file(self, field_name, *args, **kwargs):
        super().new_file(field_name, *args, **kwargs)
        if field_name != FILE_FIELD_NAME:
            return
        self.content = self.content or BytesIO()
        self.content.seek(0)
        self.content.truncate()  # If a request has several such files, only one is held at a time.
        raise StopFutureHandlers

    def receive_data_chunk(self, raw_data, start):
        if self.field_name != FILE_FIELD_NAME:
            return raw_data
        self.content.write(raw_data[: max(MAX_UPLOAD_BYTES + 1 - start, 0)])
        return None

    def file_complete(self, file_size):
        if self.field_name != FILE_FIELD_NAME:
            return None
        size = self.content.tell()
        self.content.seek(0)
        return InMemoryUploadedFile(
            self.content, FILE_FIELD_NAME, self.file_name, self.content_type, size, self.charset
        )
