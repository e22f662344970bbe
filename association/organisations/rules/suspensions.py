"""A temporary interruption of care, at a facility or in one of its services."""

from dataclasses import dataclass
from datetime import date

from cms.core.french import french_date


@dataclass(frozen=True)
class Suspension:
    """A period without activity.

    Attributes:
        start_on: The first day without activity.
        resumes_on: The day activity resumes, or None if it is not known.
        reason: A French sentence for the public.
    """

    start_on: date
    resumes_on: date | None
    reason: str

    def __str__(self) -> str:
        resumption = f", reprise le {french_date(self.resumes_on)}" if self.resumes_on else ""
        return f"Suspension à partir du {french_date(self.start_on)}{resumption}"

    def is_over(self, day: date) -> bool:
        return self.resumes_on is not None and self.resumes_on <= day

    def covers(self, day: date) -> bool:
        return self.start_on <= day and not self.is_over(day)
