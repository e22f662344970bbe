"""A seekable file object that streams from an S3-compatible store."""

from __future__ import annotations

import io
from typing import TYPE_CHECKING, Any, BinaryIO

if TYPE_CHECKING:
    from _typeshed import WriteableBuffer


class ObjectReader(io.RawIOBase):
    """A reader that fetches an S3 object lazily, with range requests.

    When a browser asks for two bytes of a video, only one buffer is loaded into memory.

    Args:
        stored: A boto3 Object whose metadata has been loaded.
        failures: The exceptions of the store. They are raised as OSError, like disk errors.
    """

    def __init__(self, stored: Any, failures: tuple[type[Exception], ...] = ()) -> None:
        self.stored = stored
        self.size = stored.content_length
        self.failures = failures
        self.position = 0
        self.body: BinaryIO | None = None

    def readable(self) -> bool:
        return True

    def seekable(self) -> bool:
        return True

    def seek(self, offset: int, whence: int = io.SEEK_SET) -> int:
        position = offset + {io.SEEK_SET: 0, io.SEEK_CUR: self.position, io.SEEK_END: self.size}[whence]
        if position != self.position:
            self._close_body()
        self.position = position
        return position

    def readinto(self, buffer: WriteableBuffer) -> int:
        if self.position >= self.size:
            return 0
        view = memoryview(buffer)
        try:
            if self.body is None:
                self.body = self.stored.get(Range=f"bytes={self.position}-")["Body"]
            chunk = self.body.read(len(view))
        except self.failures as error:
            raise OSError(type(error).__name__) from None
        view[: len(chunk)] = chunk
        self.position += len(chunk)
        return len(chunk)

    def close(self) -> None:
        self._close_body()
        super().close()

    def _close_body(self) -> None:
        if self.body is not None:
            self.body.close()
            self.body = None
