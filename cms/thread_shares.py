"""No visitor keeps all the threads of a process, whatever page they found that takes long.

What a request costs is only known once it ends (overload.py): eight slow ones sent together would leave
nobody else an answer until then.
"""

import threading
import time

#: Seconds after which a request is slow.
SLOW_AFTER = 2


class ThreadShares:
    """threads: how many the process has."""

    def __init__(self, threads):
        self.most = max(1, threads - 1)
        self.running = {}  # visitor: when each of their requests began
        self.changed = threading.Condition()

    def take(self, visitor):
        """Count one more request of a visitor, once they have fewer than the most. Returns what to hand to
        give_back(); None where all those they have are slow, which is known within SLOW_AFTER seconds."""
        with self.changed:
            while len(theirs := self.running.get(visitor, ())) >= self.most:
                left = theirs[-1] + SLOW_AFTER - time.monotonic()
                if left <= 0:
                    return None
                self.changed.wait(left)
            begun = time.monotonic()
            self.running.setdefault(visitor, []).append(begun)
            return visitor, begun

    def give_back(self, taken):
        visitor, begun = taken
        with self.changed:
            self.running[visitor].remove(begun)
            if not self.running[visitor]:
                del self.running[visitor]
            self.changed.notify_all()
