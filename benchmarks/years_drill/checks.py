"""What must hold after each simulated month."""

from collections.abc import Callable

from benchmarks.years_drill.engine import Drill

CHECKS: list[Callable[[Drill], None]] = []
