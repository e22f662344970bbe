"""Sends a part of a file when a browser asks for one (Range header): Safari plays no video otherwise."""

from django.http import FileResponse, HttpResponse

from knowledge.library.rules.byte_ranges import OutOfReach, matches_if_range, requested_range

CHUNK = 64 * 1024
#: Bytes of a film given to a player at a time: it asks for the next ones as it needs them.
PLAYED = 8 * 1024 * 1024


def partial_response(request, response):
    """The response cut to the part its request asks for (Range), or unchanged.

    Whoever calls has let the request through already: this only cuts what was about to leave. 206 for a part,
    416 for one that is not in the file.
    """
    file = getattr(response, "file_to_stream", None)
    if response.status_code != 200 or not isinstance(response, FileResponse) or not _may_be_sought(file):
        return response
    response["Accept-Ranges"] = "bytes"
    header = request.headers.get("Range", "")
    if request.method != "GET" or not header:
        return response
    if not matches_if_range(
        request.headers.get("If-Range", ""), response.get("ETag", ""), response.get("Last-Modified", "")
    ):
        return response
    size = int(response["Content-Length"])
    try:
        part = requested_range(header, size)
    except OutOfReach:
        file.close()
        return HttpResponse(status=416, headers={"Content-Range": f"bytes */{size}"})
    if part is None:
        return response
    if request.headers.get("Sec-Fetch-Dest") == "video":
        part = part[:PLAYED]
    file.seek(part.start)
    response.status_code = 206
    response["Content-Length"] = str(len(part))
    response["Content-Range"] = f"bytes {part.start}-{part.stop - 1}/{size}"
    response.streaming_content = _read(file, len(part))
    return response


def _may_be_sought(file):
    seekable = getattr(file, "seekable", None)
    return seekable is not None and seekable()


def _read(file, left):
    while left and (chunk := file.read(min(CHUNK, left))):
        left -= len(chunk)
        yield chunk
