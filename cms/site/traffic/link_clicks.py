"""Counting of the clicks on newsletters' links, without those of mail security scanners.

Safe Links, Mimecast, Proofpoint and their like open the links of an e-mail when it arrives, often under the
name of an ordinary browser. What gives them away is their pace. So a click waits in a file until the next
run of the job in tasks.py, which sees it among its neighbours, counts it and deletes the file:

    7 201 12 1795512600.25    in campaign 7, source 201 opened link 12 at that time

A source is one byte, which many readers share. It identifies nobody.

A burst that is spread over several networks may be missed. The other methods need personal links, a trap link
that screen readers find, or lists of addresses that go out of date.
"""

import logging
import re
import time
import uuid
from collections import defaultdict

from django.http import HttpRequest
from django.utils.crypto import salted_hmac

from cms.site.traffic import buffer
from cms.site.traffic.downloads import LINK_KIND_CODE, SCANNED_LINK_KIND_CODE
from cms.site.traffic.rules import Click, find_bursts, is_download, truncate_ip_address
from cms.site.traffic.visit_filters import get_visitor_ip, is_staff

logger = logging.getLogger(__name__)

PENDING_FILE_NAME = "pending.clicks"
#: Beyond this size (about 300,000 clicks in five minutes), clicks are dropped.
MAX_FILE_BYTES = 8 * 1024 * 1024
LINE_PATTERN = re.compile(r"^(\d+ \d+) (\d+) (\d+\.\d\d)$", re.MULTILINE)


def record_click(request: HttpRequest, *, campaign_id: int, link_id: int) -> None:
    """Note a click, unless staff made it. It never writes to the database, so a GET view may call it."""
    if is_staff(request):
        return
    if not is_download(request.method or "", request.headers):
        buffer.record_download(SCANNED_LINK_KIND_CODE, link_id)
        return
    line = f"{campaign_id:d} {_get_source(request, campaign_id):d} {link_id:d} {time.time():.2f}\n"
    try:
        with (buffer.get_directory() / PENDING_FILE_NAME).open("a") as file:
            if file.tell() < MAX_FILE_BYTES:
                file.write(line)
    except OSError as error:
        logger.warning("A click could not be noted: %s", type(error).__name__)


def _get_source(request: HttpRequest, campaign_id: int) -> int:
    """Return a number below 256 for the client's network and browser. A scanner uses several addresses."""
    client = f"{truncate_ip_address(get_visitor_ip(request))} {request.headers.get('User-Agent', '')}"
    return salted_hmac(f"{__name__} {campaign_id}", client, algorithm="sha256").digest()[0]


def sort_pending_clicks() -> None:
    """Move the pending clicks to the buffer, each as a reader's or a scanner's. None is counted twice."""
    clicks_by_source = defaultdict(list)
    for source, link_id, seconds in LINE_PATTERN.findall(_take_pending_lines()):
        clicks_by_source[source].append(Click(float(seconds), int(link_id)))
    for clicks in clicks_by_source.values():
        scanned = find_bursts(clicks)
        for click in clicks:
            kind = SCANNED_LINK_KIND_CODE if click in scanned else LINK_KIND_CODE
            buffer.record_download(kind, click.link_id)


def _take_pending_lines() -> str:
    """Read and delete the pending file. It is renamed first, so that new clicks start another one."""
    pending = buffer.get_directory() / PENDING_FILE_NAME
    try:
        taken = pending.rename(pending.with_stem(uuid.uuid4().hex))
    except FileNotFoundError:
        return ""
    try:
        return taken.read_text(errors="replace")
    finally:
        taken.unlink()
