"""The tests. pytest and the processes of the drills import this package before the apps."""

import atexit
import gc

# As in manage.py: by default, the garbage collector takes a third of the time to start and to exit.
gc.set_threshold(20_000)
atexit.register(gc.freeze)
