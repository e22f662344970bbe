"""Benchmarks and drills of what a user waits for or relies on.

A `bench_*` module has a function `measure()` that returns its figures, and `__main__` says on which site it
runs. `databases` prepares that site, `serving` serves it and sends it requests, and `measuring` times them.
"""
