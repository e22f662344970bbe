"""One image is decoded at a time in each process.

One may take hundreds of MB; several people may send some together, and anybody may ask for a missing size.
"""

import threading
from functools import wraps

TURN = threading.RLock()


def one_at_a_time(draw):
    @wraps(draw)
    def in_turn(*args, **kwargs):
        with TURN:
            return draw(*args, **kwargs)

    return in_turn
