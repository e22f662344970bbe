"""What people may change on their own record."""

from datetime import timedelta

import pytest

from association.people.models import Person, PersonEmail, Profession, Specialty
from association.people.services import own_profile
from cms.core import audit
from cms.core.errors import BusinessRuleError
from tests.association.people.services.helpers import OTHER_RPPS, RPPS, reload
from tests.association.row_factories import create_representative
from tests.clock import advance_clock
from tests.effects import record_effects
from tests.factories import create_person

PHONE = "05 61 00 00 00"


def edit(person, **values):
    return reload(own_profile.edit_own_profile(person=person, user=person.user, **values))


def test_only_what_changes_is_saved_and_logged(anne):
    values = {"title": "mme", "first_name": "Anne", "last_name": " MARTÎN ", "phone": PHONE, "notes": "Moi"}

    with record_effects() as effects:
        edit(anne, rpps=" ".join(RPPS), **values)
        person = edit(anne, rpps=OTHER_RPPS, professions=[], **values)

    assert (person.formal_name, person.phone, person.rpps, person.notes) == (
        "Mme Anne MARTÎN",
        PHONE,
        RPPS,
        "",
    )
    assert (effects.actions, effects.emails) == (["people.edit_own_profile"], [])
    assert set(effects.entries[0].data["fields"]) == {"title", "last_name", "phone", "rpps"}


@pytest.mark.parametrize(
    ("values", "refusal"),
    [
        ({"last_name": "Célèbre"}, "contactez le réseau"),
        ({"last_name": "Martin !!!"}, "contactez le réseau"),
        ({"last_name": "Anne", "first_name": "Martin"}, "contactez le réseau"),
        ({"title": "pr"}, "contactez le réseau"),
        ({"last_name": "MARTIN", "first_name": "evil.example/compte"}, "ni adresse"),
        ({"rpps": "10001234561"}, "pas valide"),
        ({"rpps": OTHER_RPPS}, "une autre fiche"),
    ],
)
def test_edit_is_refused(anne, values, refusal):
    create_person(rpps=OTHER_RPPS)

    with pytest.raises(BusinessRuleError, match=refusal):
        edit(anne, **values)


def test_odd_name_entered_by_staff_does_not_block_other_edits(anne):
    Person.objects.update(last_name="Martin 2")

    assert edit(anne, last_name="Martin 2", phone=PHONE).phone == PHONE


def test_unconfirmed_person_changes_name_until_named_by_a_member_or_an_applicant(anne):
    Person.objects.update(to_confirm=Person.ToConfirm.IDENTITY)
    assert edit(anne, last_name="Roy", title="dr").formal_name == "Dr Anne Roy"

    Person.objects.update(source=PersonEmail.FROM_APPLICATION)
    with pytest.raises(BusinessRuleError, match="contactez le réseau"):
        edit(anne, last_name="Célèbre")

    Person.objects.update(source="")
    create_representative(anne)
    with pytest.raises(BusinessRuleError, match="contactez le réseau"):
        edit(anne, last_name="Célèbre")


def test_added_specialty_awaits_confirmation_but_a_removed_profession_does_not(anne):
    first, second = Profession.objects.all()[:2]
    anne.professions.add(first, second)

    assert edit(anne, professions=[first]).to_confirm == ""
    assert edit(anne, specialties=[Specialty.objects.first()]).to_confirm == Person.ToConfirm.WORK
    assert (anne.professions.get(), anne.specialties.count()) == (first, 1)


def test_edits_are_limited_for_a_day(anne, monkeypatch):
    monkeypatch.setattr(own_profile, "MAX_PROFILE_EDITS_PER_DAY", 1)
    audit.record(anne, "people.add_email")
    edit(anne, phone=PHONE)

    with pytest.raises(BusinessRuleError, match="demain"):
        edit(anne, phone="")
    advance_clock(timedelta(days=1, minutes=1))
    assert edit(anne, phone="").phone == ""
