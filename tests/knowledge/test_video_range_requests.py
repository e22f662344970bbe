"""Tests of HTTP range requests on videos, which phones need for playback, including on private videos."""

import pytest
from django.core.handlers.base import BaseHandler
from django.test import Client
from hypothesis import given
from hypothesis import strategies as st

from cms.site.traffic.models import Downloads
from cms.site.traffic.tasks import load_traffic_counts
from knowledge.library.byte_ranges import RangeNotSatisfiableError, matches_if_range, parse_range_header
from tests.cms.site.traffic.conftest import FIREFOX
from tests.public_site import create_public_document, create_restricted_collection

CONTENT = bytes(range(256)) * 1000
SIZE = len(CONTENT)


@pytest.fixture
def film(db, settings, tmp_path):
    settings.DATA_DIR = tmp_path  # Downloads are logged there for counting.
    return create_public_document("Film", "film.mp4", CONTENT)


def ask(film, method="get", **headers):
    response = getattr(Client(), method)(film.url, headers={"User-Agent": FIREFOX} | headers)
    response.body = b"".join(response.streaming_content) if response.streaming else response.content
    for close in response._resource_closers:
        close()
    return response


def part(film, asked_for, **headers):
    return ask(film, Range=asked_for, **headers)


@pytest.mark.parametrize(
    ("asked_for", "first", "last"),
    [
        ("bytes=0-1", 0, 1),  # Safari's first request.
        ("bytes=0-", 0, SIZE - 1),
        ("bytes=100000-200000", 100_000, 200_000),
        ("bytes=255000-", 255_000, SIZE - 1),
        ("bytes=-500", SIZE - 500, SIZE - 1),
        ("bytes=10-99999999", 10, SIZE - 1),
        ("bytes=-99999999", 0, SIZE - 1),
    ],
)
def test_range_request_returns_part_with_content_range(film, asked_for, first, last):
    response = part(film, asked_for)
    assert response.status_code == 206
    assert response.body == CONTENT[first : last + 1]
    assert response["Content-Range"] == f"bytes {first}-{last}/{SIZE}"
    assert response["Content-Length"] == str(len(response.body))
    assert response["Content-Type"] == "video/mp4"
    assert response["Content-Security-Policy"] == "default-src 'none'; sandbox"


def test_full_response_advertises_accept_ranges(film):
    for method in ("get", "head"):
        response = ask(film, method)
        assert response.status_code == 200
        assert response["Accept-Ranges"] == "bytes"
        assert "Content-Encoding" not in response
        assert response["Content-Length"] == str(SIZE)
    assert ask(film, "head", Range="bytes=0-1").status_code == 200


@pytest.mark.parametrize("asked_for", ["bytes=256000-", "bytes=999999-1000000", "bytes=-0"])
def test_unsatisfiable_range_is_rejected(film, asked_for):
    response = part(film, asked_for)
    assert response.status_code == 416
    assert response["Content-Range"] == f"bytes */{SIZE}"
    assert response.body == b""


@pytest.mark.parametrize(
    "asked_for", ["bytes=5-2", "bytes=-", "bytes=0-1,5-9", "lines=0-1", "bytes=a-b", "bytes=٣-", "x" * 5000]
)
def test_malformed_range_returns_whole_video(film, asked_for):
    response = part(film, asked_for)
    assert response.status_code == 200
    assert response.body == CONTENT


def test_stale_if_range_returns_whole_video(film):
    full_response = ask(film)
    for current in (full_response["ETag"], full_response["Last-Modified"]):
        assert part(film, "bytes=9-", **{"If-Range": current}).status_code == 206
    for stale in ('"another"', f"W/{full_response['ETag']}", "Mon, 01 Jan 2024 00:00:00 GMT", "yesterday"):
        response = part(film, "bytes=9-", **{"If-Range": stale})
        assert response.status_code == 200
        assert response.body == CONTENT
    assert part(film, "bytes=9-", **{"If-None-Match": full_response["ETag"]}).status_code == 304


def test_range_request_on_private_video_is_denied(film):
    film.collection = create_restricted_collection()
    film.save()
    for byte_range in ("bytes=0-1", "bytes=0-", "bytes=999999-"):
        response = part(film, byte_range)
        assert response.status_code == 302
        assert "Content-Range" not in response


def test_range_requests_count_as_one_download(film):
    """Safari requests two bytes, then the whole file, then each position the viewer seeks to."""
    for byte_range in ("bytes=0-1", f"bytes=0-{SIZE - 1}", "bytes=100000-", "bytes=200000-200100"):
        part(film, byte_range)
    load_traffic_counts()
    assert [row.count for row in Downloads.objects.filter(kind="documents", object_id=film.pk)] == [1]


@given(st.integers(0, 10_000), st.one_of(st.none(), st.integers(0, 20_000)), st.integers(0, 9_000))
def test_served_range_matches_request_within_file_size(first, last, size):
    header = f"bytes={first}-{'' if last is None else last}"
    expected = {byte for byte in range(size) if byte >= first and (last is None or byte <= last)}
    try:
        served = parse_range_header(header, size)
    except RangeNotSatisfiableError:
        assert not expected
        return
    if served is None:
        assert last is not None
        assert last < first
    else:
        assert expected == set(served) != set()


@given(st.integers(0, 20_000), st.integers(0, 9_000))
def test_suffix_range_returns_last_bytes(number, size):
    try:
        assert list(parse_range_header(f"bytes=-{number}", size)) == list(range(size))[-number:]
    except RangeNotSatisfiableError:
        assert number == 0 or size == 0


@given(st.text(max_size=40), st.integers(0, 100))
def test_range_parser_never_raises(text, size):
    for header in (text, f"bytes={text}"):
        try:
            part = parse_range_header(header, size)
        except RangeNotSatisfiableError:
            continue
        assert part is None or set(part) <= set(range(size))


@given(st.text(max_size=20), st.text(max_size=20))
def test_if_range_never_matches_another_version(if_range, etag):
    if matches_if_range(if_range, f'"{etag}"', ""):
        assert if_range.strip() in ("", f'"{etag}"')


def test_head_request_does_not_read_video(film, rf):
    """This bypasses the test client, which drops the body of a HEAD response itself."""
    handler = BaseHandler()
    handler.load_middleware()
    response = handler.get_response(rf.head(film.url))
    assert (response["Content-Length"], list(response.streaming_content)) == (str(SIZE), [])
    for close in response._resource_closers:
        close()


def test_open_ended_range_from_video_player_is_capped(film, monkeypatch):
    monkeypatch.setattr("knowledge.library.serving.MAX_VIDEO_RANGE_BYTES", 1000)
    response = part(film, "bytes=0-", **{"Sec-Fetch-Dest": "video"})
    assert (response["Content-Range"], response.body) == (f"bytes 0-999/{SIZE}", CONTENT[:1000])
