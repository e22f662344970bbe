"""What « Rétablir » does for a person's e-mail addresses, which the edit form logs as one line each."""

from typing import Any

from django.utils.datastructures import MultiValueDict

from association.involvements.reversals import REVERT_ACTION, Reversal, set_form_value
from association.people.models import Person, PersonEmail
from cms.core.errors import BusinessRuleError

EMAILS = "emails"
#: What follows the preferred address in a logged line, today and in the first version.
PREFERRED_MARKS = ("adresse préférée", "à utiliser de préférence")
#: An address of these sources would come back as if staff vouched for it.
DOUBTFUL_SOURCES = (PersonEmail.FROM_SPACE, *PersonEmail.THIRD_PARTY_SOURCES)


def parse_lines(lines: list[str]) -> dict[str, bool]:
    """Return {address: whether it is preferred} from lines such as "eva@chu.fr, adresse préférée"."""
    parts = [line.partition(", ") for line in lines]
    return {address: rest.startswith(PREFERRED_MARKS) for address, _, rest in parts}


class PersonReversal(Reversal):
    record: Person

    def check(self) -> None:
        if self.record.is_erased:
            raise BusinessRuleError("Cette fiche est effacée : elle ne peut plus être modifiée.")
        super().check()

    def is_sure(self, name: str) -> bool:
        if name != EMAILS:
            return super().is_sure(name)
        if self.entry.action not in ("backoffice.edit", REVERT_ACTION):
            return False
        old, new = self.values[EMAILS]
        if not (isinstance(old, list) and isinstance(new, list)):
            return False
        before = parse_lines(old)
        # Up to version 1.2, the old lines lack the mark of an address that the edit made no longer preferred.
        if len(before) > 1 and not any(before.values()):
            return False
        doubtful = parse_lines([line for line in old if line.endswith(DOUBTFUL_SOURCES)])
        return before != parse_lines(new) and doubtful.keys() <= parse_lines(new).keys()

    def holds(self, name: str, logged: Any) -> bool:
        if name != EMAILS:
            return super().holds(name, logged)
        return parse_lines(logged) == {email.address: email.preferred for email in self.record.emails.all()}

    def fill(self, name: str, data: MultiValueDict) -> None:
        if name != EMAILS:
            return super().fill(name, data)
        old, _ = self.values[EMAILS]
        wanted = parse_lines(old)
        count = int(str(data["emails-TOTAL_FORMS"]))
        held = [str(data[f"emails-{index}-address"]) for index in range(count)]
        missing = [address for address in wanted if address not in held]
        # A row whose address was replaced takes the old one back. Other rows are deleted or added.
        rows = []
        for address in held:
            is_replaced = address not in wanted and missing
            rows.append(missing.pop(0) if is_replaced else address)
        rows += missing
        data["emails-TOTAL_FORMS"] = len(rows)
        for index, address in enumerate(rows):
            data[f"emails-{index}-address"] = address
            set_form_value(data, f"emails-{index}-preferred", wanted.get(address, False))
            set_form_value(data, f"emails-{index}-DELETE", address not in wanted)
        return None
