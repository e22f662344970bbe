"""Tests of the reading of pasted names and addresses."""

from hypothesis import given
from hypothesis import strategies as st

from association.groups.backoffice.group_actions import CreateGroupForm
from association.groups.rules.address_lists import parse_entry, split_entries
from association.groups.services.colleagues import Colleague

ANNE = ("a@chu.invalid", "Petit", "Anne")
READINGS = {
    "Anne Petit <a@chu.invalid>": ANNE,
    "PETIT Anne <a@chu.invalid>": ANNE,
    '"Petit, Anne" <a@chu.invalid>': ANNE,
    "Petit, Anne <a@chu.invalid>": ANNE,
    "'Dr Anne PETIT (CHU)' <a@chu.invalid>": ANNE,
    "Yann Le Goff <y@chu.invalid>": ("y@chu.invalid", "Le Goff", "Yann"),
    "a@chu.invalid <a@chu.invalid>": ("a@chu.invalid", "", ""),
    "LE GOFF <y@chu.invalid>": ("y@chu.invalid", "Le Goff", ""),
    "Petit <a@chu.invalid>": ("a@chu.invalid", "Petit", ""),
    "a@chu.invalid": ("a@chu.invalid", "", ""),
    "1000 1234 565": ("1000 1234 565", "", ""),
}


@given(st.permutations(list(READINGS)), st.sampled_from([";", "; ", ",", ", ", "\r\n"]))
def test_entries_are_read_in_any_order_with_any_separator(entries, separator):
    found = split_entries(separator.join(entries) + separator)
    assert [parse_entry(entry) for entry in found] == [READINGS[entry] for entry in entries]


def test_lead_of_a_new_group_may_be_pasted(db):
    group = {"name": "Sein", "kind": "project", "start_on": "03/05/2024"}
    form = CreateGroupForm(group | {"lead_email": "Anne Petit <a@chu.invalid>"})
    assert form.is_valid()
    assert form.cleaned_data["lead"] == Colleague(*ANNE)
