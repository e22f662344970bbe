"""The ordinary year of the network."""

from benchmarks.years_drill.engine import Drill


def plan(drill: Drill) -> None:
    """Schedule the events of the ordinary year."""
