"""Room for deep calls, which saves a page up to a tenth of its cost.

CPython keeps the frames of running functions in blocks of 16 kB. It asks the system for a block whenever a
call overflows the last one, and gives it back on return. Templates and queries call deeply, so a page did
this hundreds of times. A frame that is larger than a block gets one of twice its size, and all the calls
below it fit in the other half. Only the memory that is touched is really used.

Delete this module when every supported Python keeps a spare block: tests/project/test_patches.py tells.
"""

import threading
from collections.abc import Callable

from django.core.management import BaseCommand

#: Slots of 8 bytes. They leave room for about a thousand ordinary frames.
STACK_SLOTS = 2**15


def reserve_frame_stack(function: Callable) -> None:
    """Enlarge the frame of a long-running function. What it does is unchanged."""
    function.__code__ = function.__code__.replace(co_stacksize=STACK_SLOTS)


reserve_frame_stack(threading.Thread.run)  # gunicorn serves each request in a thread of its pool.
reserve_frame_stack(BaseCommand.execute)
