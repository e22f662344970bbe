"""Keeps threads free for pages while the site itself sends whole films.

nginx takes all of a file at once, even for a visitor who reads none of it, and a thread serves it meanwhile.
"""

from threading import Lock
from weakref import WeakKeyDictionary

from cms.overload import busy_response, visitor_of

#: Bytes: more than any document but a film.
LONG = 21 * 1024 * 1024
#: In a process, which has four threads; a visitor has one.
AT_ONCE = 2

_visitors = WeakKeyDictionary()  # by response; one that an error dropped goes by itself
_lock = Lock()


def unless_too_many(request, response):
    """The response that sends a file; a 503 where it is long, and too many such are being sent."""
    if request.method == "HEAD" or int(response.get("Content-Length", 0)) <= LONG:
        return response
    visitor = visitor_of(request)
    with _lock:
        served = [who for sent, who in _visitors.items() if not sent.closed]
        if visitor not in served and len(served) < AT_ONCE:
            _visitors[response] = visitor
            return response
    busy = busy_response()
    busy._resource_closers += response._resource_closers  # its file
    return busy
