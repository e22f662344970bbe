"""Pure functions that decide which requests are counted, and estimate unique visitors."""

import ipaddress
import math
import re
from collections import Counter
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from decimal import ROUND_HALF_UP, Decimal

# Which requests count as a visit or a download. Robots and partial downloads do not.

#: User agents of robots that identify themselves (Cubot is a phone brand). A robot that poses as a browser is
#: counted.
ROBOT_USER_AGENT_PATTERN = re.compile(
    r"(?<!cu)bot\b|bot_|crawl|spider|slurp|archiver|facebookexternalhit|whatsapp|preview|monitor|uptime|"
    r"lighthouse|pagespeed|validator|scrapy|curl|wget|python|java/|go-http|okhttp|libwww|perl|ruby|php|"
    r"feed|rss|http-?client|headless ?render",
    re.IGNORECASE,
)
#: A Range header that starts at byte 0, which some video and PDF readers send to get the whole file.
RANGE_FROM_START_PATTERN = re.compile(r"bytes=0-(?P<last>[0-9]{0,18})", re.IGNORECASE)


def is_robot(user_agent: str) -> bool:
    """Return whether a user agent is a robot's. An empty one is treated as a robot."""
    return not user_agent or bool(ROBOT_USER_AGENT_PATTERN.search(user_agent))


def has_tracking_opt_out(headers: Mapping[str, str]) -> bool:
    """Return whether the request has a Do Not Track or Global Privacy Control header."""
    return headers.get("DNT") == "1" or headers.get("Sec-GPC") == "1"


def is_prefetch(headers: Mapping[str, str]) -> bool:
    """Return whether the browser is prefetching or prerendering the resource."""
    purpose = f"{headers.get('Sec-Purpose', '')} {headers.get('Purpose', '')}".lower()
    return "prefetch" in purpose or "prerender" in purpose


def is_download(
    method: str, headers: Mapping[str, str], file_hash: str = "", size: int | None = None
) -> bool:
    """Return whether a request downloads a whole file that the client does not already have.

    PDF readers request the file and then ranges of it, and the ranges are not counted. Neither is a
    conditional request whose If-None-Match matches, since no content is sent.

    Args:
        size: The file size in bytes, if known. Some players request the whole file as an explicit range.
    """
    if method != "GET" or is_robot(headers.get("User-Agent", "")) or is_prefetch(headers):
        return False
    range_header = headers.get("Range", "")
    if range_header and not _is_full_range(range_header, size):
        return False
    return f'"{file_hash}"' not in headers.get("If-None-Match", "")


def _is_full_range(range_header: str, size: int | None) -> bool:
    match = RANGE_FROM_START_PATTERN.fullmatch(range_header.strip())
    if match is None or not match["last"]:
        return match is not None
    return size is not None and size > 0 and int(match["last"]) >= size - 1


def truncate_ip_address(address: str) -> str:
    """Return the /24 (IPv4) or /48 (IPv6) network of an IP address, or "" if the address is invalid."""
    try:
        ip = ipaddress.ip_address(address)
    except ValueError:
        return ""
    if isinstance(ip, ipaddress.IPv6Address) and ip.ipv4_mapped:
        ip = ip.ipv4_mapped
    return str(ipaddress.ip_network((ip, 24 if ip.version == 4 else 48), strict=False).network_address)


# Which clicks on the links of an e-mail are a scanner's.

#: (number of different links, seconds). No reader opens that many links in that time. Scanners open them all
#: at once, or about one a second.
BURST_LIMITS = ((3, 1), (4, 6))


@dataclass(frozen=True, order=True)
class Click:
    seconds: float
    link_id: int


def find_bursts(clicks: Iterable[Click]) -> set[Click]:
    """Return, among the clicks of one source in one e-mail, those that are part of a burst."""
    ordered = sorted(clicks)
    bursts: set[Click] = set()
    for link_count, seconds in BURST_LIMITS:
        window: Counter[int] = Counter()
        start = 0
        first_unmarked = 0
        for end, click in enumerate(ordered, start=1):
            window[click.link_id] += 1
            while click.seconds - ordered[start].seconds > seconds:
                window -= Counter([ordered[start].link_id])
                start += 1
            if len(window) >= link_count:
                bursts.update(ordered[max(start, first_unmarked) : end])
                first_unmarked = end
    return bursts


# Percentages.


def get_percent_change(first: int | None, last: int | None) -> Decimal | None:
    """Return the change in percent, to one decimal, or None if a value is missing or the first is zero."""
    if not first or last is None:
        return None
    change = (Decimal(last) - Decimal(first)) * 100 / Decimal(first)
    return change.quantize(Decimal("0.1"), rounding=ROUND_HALF_UP)


# Unique visitors are estimated without being stored, with HyperLogLog (Flajolet, Fusy, Gandouet and Meunier,
# 2007). A sketch has one byte per register. Part of a visitor's hash selects a register, which stores the
# longest run of leading zeros seen in the rest of the hash: a number below 55. Thousands of visitors share
# each register state, so none can be recovered from it. Adding a visitor twice changes nothing, and two
# sketches merge by taking the maximum of each register. The standard error is 1.04 / √(number of registers),
# or 2.3 %. It is lower below about 5,000 visitors, where empty registers are counted instead.

REGISTER_INDEX_BITS = 11
REGISTER_COUNT = 1 << REGISTER_INDEX_BITS
HASH_BITS = 64
EMPTY_SKETCH = bytes(REGISTER_COUNT)
_HYPERLOGLOG_ALPHA = 0.7213 / (1 + 1.079 / REGISTER_COUNT)


@dataclass(frozen=True)
class RegisterUpdate:
    register: int
    value: int


def get_register_and_value(hashed: int) -> RegisterUpdate:
    """Return the register that a 64-bit hash selects, and the minimum value that it must then hold."""
    rest = hashed >> REGISTER_INDEX_BITS
    leading_zeros = HASH_BITS - REGISTER_INDEX_BITS - rest.bit_length()
    return RegisterUpdate(register=hashed & (REGISTER_COUNT - 1), value=leading_zeros + 1)


def merge_sketches(first: bytes, second: bytes) -> bytes:
    """Return the union of two sketches. Order and repetition do not affect the result."""
    return bytes(map(max, first, second, strict=False))


def estimate_visitors(sketch: bytes) -> int:
    """Return the estimated number of unique visitors in a sketch."""
    raw = _HYPERLOGLOG_ALPHA * REGISTER_COUNT**2 / sum(2.0**-value for value in sketch)
    empty = sketch.count(0)
    if raw <= 2.5 * REGISTER_COUNT and empty:
        raw = REGISTER_COUNT * math.log(REGISTER_COUNT / empty)
    return round(raw)
