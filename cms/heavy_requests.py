"""What keeps a request from costing much as it is read, before any view or limit has seen it."""

import re
from contextlib import suppress

from django.conf import settings
from django.core.exceptions import BadRequest, RequestDataTooBig, TooManyFieldsSent, ValidationError
from django.core.signals import request_started
from django.dispatch import receiver
from django.forms import IntegerField
from django.http import HttpResponseNotAllowed, multipartparser
from django.utils.deprecation import MiddlewareMixin

#: Of what is not plain ASCII in a form, such as « %E9 »: Python 3.11 takes up to 190 bytes to read each.
MOST_ESCAPES = 100_000
PLAIN = bytes(range(128)).replace(b"%", b"")
#: In all the texts of a form; the minutes of a group, the longest outside the back office, have 50,000.
MOST_LETTERS = 150_000
#: Lines of a form of which no field is sent.
MOST_EMPTY_LINES = 200
#: The forms of accounts are short; a passkey with its certificates, the longest, has 10 kB.
ACCOUNTS, MOST_BYTES_FOR_ACCOUNTS = "/compte/", 32_000
#: A line in the head of one part of a form with files, as browsers write it: no escaped quotation mark.
VALUE = rb'(?:"[^"\r\n]*(?<!\\)"|[\w.-]+)'
LINE = re.compile(
    rb"content-disposition: ?form-data; ?name=%s(; ?filename=%s)?" % (VALUE, VALUE)
    + rb"|content-(type|length): [\w.+/;=,\x22 -]{0,120}|content-transfer-encoding: ([78]bit|binary)",
    re.IGNORECASE,
)
MOST_LINES = 4
#: Python reads a head again from its beginning at each of them.
MOST_SEMICOLONS = 12
#: Characters, and words, of a search in the back office that count.
LONGEST_SEARCH, MOST_WORDS = 254, 12
#: Characters of a header; of those that browsers and relays make longer.
LONGEST_HEADER = 400
LONGER_HEADERS = {"HTTP_COOKIE": 8_192, "HTTP_REFERER": 4_096, "HTTP_AUTHORIZATION": 2_048}


@receiver(request_started)
def forget_long_headers(environ, **kwargs):
    """Drop the headers that no browser makes so long: some take a third of a second to parse.

    Those of the proxy stay: limits by address depend on them.
    """
    for name in [one for one in environ if one.startswith("HTTP_") and "_X_FORWARDED_" not in one]:
        if len(environ[name]) > LONGER_HEADERS.get(name, LONGEST_HEADER):
            del environ[name]


@receiver(request_started)
def forget_charsets(environ, **kwargs):
    """Have every request read in UTF-8, as our pages are written, whatever its headers say.

    Django takes any charset, for the address too: some take hours (punycode), others would put in the cache
    the page of another address, and Python remembers for ever the names it does not know.
    """
    kind, *parameters = environ.get("CONTENT_TYPE", "").split(";")
    if parameters:
        boundary = [one for one in parameters if one.strip().lower().startswith("boundary=")]
        environ["CONTENT_TYPE"] = ";".join([kind, *boundary[:1]])[:LONGEST_HEADER]
    if re.search("['%]", environ.get("HTTP_ACCEPT", "")):  # how a parameter names its charset (RFC 2231)
        del environ["HTTP_ACCEPT"]


def short_search(text):
    """The beginning of a search: each word may cost the database a subquery, and their plan its memory."""
    words = text[:LONGEST_SEARCH].split()
    return " ".join(words[:MOST_WORDS]) if len(words) > MOST_WORDS else text[:LONGEST_SEARCH]


def letters_in(request):
    """The characters of a form, without its files."""
    return sum(len(name) + sum(map(len, texts)) for name, texts in request.POST.lists())


class HeavyFormMiddleware(MiddlewareMixin):
    """Refuses a form that would fill the memory as it is read, or take long to check."""

    def process_view(self, request, *view):
        """Before the check against CSRF, which reads the form."""
        read_head(request)
        if request.path.startswith("/admin/") and (typed := request.GET.get("q", "")) != short_search(typed):
            request.GET = request.GET.copy()
            request.GET["q"] = short_search(typed)
        if request.path.startswith(ACCOUNTS) and request.method not in ("GET", "POST"):
            return HttpResponseNotAllowed(["GET", "POST"])  # allauth would count it as a form
        if request.path.startswith(ACCOUNTS) and len(request.body) > MOST_BYTES_FOR_ACCOUNTS:
            raise RequestDataTooBig("A form of accounts that is too long.")
        if _is_heavy(request) and not request.user.has_perm("wagtailadmin.access_admin"):
            raise RequestDataTooBig("A form with too much text.")
        if _lines_announced(request) > len(request.POST) + MOST_EMPTY_LINES:
            raise TooManyFieldsSent("A form that announces lines it does not hold.")
        return None


def read_head(request):
    """Read the query and « Accept » now. Raises what Django answers 400 to, for those that cannot be.

    Django reads them at their first use: the sender could have a view stop between an act and its warning.
    """
    try:
        return request.GET, request.accepted_types
    except (TypeError, ValueError):
        raise BadRequest("An Accept that cannot be read.") from None


def _lines_announced(request):
    """Django makes a form for each, and each line of a page may announce a thousand lines of its own."""
    lines = 0
    for name in request.POST:
        if name.endswith("-TOTAL_FORMS"):
            with suppress(ValidationError):  # Django makes none then
                lines += max(0, IntegerField().clean(request.POST[name]))
    return lines


def _is_heavy(request):
    is_escaped = request.content_type == "application/x-www-form-urlencoded"
    if is_escaped and len(request.body.translate(None, PLAIN)) > MOST_ESCAPES:
        return True
    return letters_in(request) > MOST_LETTERS


class BoundedParser(multipartparser.Parser):
    """Reads the parts of a form with files as browsers write them.

    Django counts only the parts that have a name, and reads any lines, in any charset, in the head of each.
    """

    def __iter__(self):
        most = settings.DATA_UPLOAD_MAX_NUMBER_FIELDS + settings.DATA_UPLOAD_MAX_NUMBER_FILES + 1
        for number, part in enumerate(multipartparser.InterBoundaryIter(self._stream, self._separator)):
            if number > most:
                raise TooManyFieldsSent("A form with too many parts.")
            beginning = part.read(multipartparser.MAX_TOTAL_HEADER_SIZE)
            part.unget(beginning)
            head, has_head, _ = beginning.partition(b"\r\n\r\n")
            if has_head and not _is_usual(head):
                raise multipartparser.MultiPartParserError("A part that no browser writes.")
            yield multipartparser.parse_boundary_stream(part, multipartparser.MAX_TOTAL_HEADER_SIZE)


def _is_usual(head):
    lines = head.removeprefix(b"\r\n").split(b"\r\n")
    return (
        len(lines) <= MOST_LINES and head.count(b";") <= MOST_SEMICOLONS and all(map(LINE.fullmatch, lines))
    )


multipartparser.Parser = BoundedParser
