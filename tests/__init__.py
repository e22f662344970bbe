"""The tests. pytest and the processes of the drills import this package before the apps."""

import gc

# Collect garbage less often, as Django's own runtests.py does: most objects of a test run last until its end.
gc.set_threshold(100_000)
