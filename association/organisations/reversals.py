"""What « Rétablir » does for an organisation's department, which its form derives from the postcode."""

from typing import Any

from django.utils.datastructures import MultiValueDict

from association.involvements.reversals import Reversal

DEPARTMENT = "department"


class OrganisationReversal(Reversal):
    """The department is logged as a label. That only serves to check what the form derives."""

    derived_names = (DEPARTMENT, "order_year")

    def is_sure(self, name: str) -> bool:
        if name == DEPARTMENT:
            return "postcode" in self.values and all(self.values[DEPARTMENT])
        return super().is_sure(name)

    def holds(self, name: str, logged: Any) -> bool:
        if name != DEPARTMENT:
            return super().holds(name, logged)
        department = self.record.department
        return department is not None and logged in (str(department), department.code)

    def fill(self, name: str, data: MultiValueDict) -> None:
        if name != DEPARTMENT:
            super().fill(name, data)
