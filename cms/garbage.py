"""When Python looks for unreachable objects: not among what the modules fill the memory with, which stays.

Looking through it took a quarter of each start, and a sixth more as a command ended.
"""

import atexit
import gc

#: Objects made, and not freed, before the next search. Loading the project makes about 500,000.
WHILE_LOADING, AFTERWARDS = 1_000_000, 100_000


def before_loading():
    gc.set_threshold(WHILE_LOADING, 20, 100)
    atexit.register(gc.freeze)


def after_loading():
    gc.freeze()
    gc.set_threshold(AFTERWARDS)
