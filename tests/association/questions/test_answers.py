import pytest

from association.involvements.asking import NOW, Asking
from association.involvements.qualifiers import NumberRange
from association.organisations.models import Organisation
from association.people.models import Affiliation, Person, Profession
from association.questions.question import Condition, Group
from cms.backoffice.roles import Role
from tests.association.questions.helpers import ask
from tests.factories import OrganisationFactory, PersonFactory

pytestmark = pytest.mark.django_db


def test_question_crosses_the_link_both_ways(create_staff_user):
    user = create_staff_user(Role.MEMBERSHIP_ADMINISTRATOR)
    profession = Profession.objects.first()
    entity = OrganisationFactory(department_id="31")
    site = OrganisationFactory(department_id="34", kind=Organisation.Kind.SITE, parent=entity)
    empty = OrganisationFactory(department_id="34")
    worker = PersonFactory()
    worker.professions.add(profession)
    worker.save()
    Affiliation.objects.create(person=worker, organisation=site, function="Cadre de santé")
    has_profession = Group([Condition("profession", {"profession": [str(profession.pk)]})])

    def works_in(code):
        return Condition("post", period=NOW, linked=Group([Condition("department", {"department": [code]})]))

    assert ask(Person, user, works_in("34")) == {worker}
    assert ask(Person, user, works_in("31")) == set()
    assert ask(Person, user, Condition("post", {"function": ["SANTE"]})) == {worker}
    assert ask(Organisation, user, Condition("post", period=NOW, linked=has_profession)) == {entity, site}
    assert ask(Organisation, user, Condition("post", is_negated=True, linked=has_profession)) == {empty}


def test_decimal_bound_of_a_whole_number_is_not_rounded():
    first, second = PersonFactory.create_batch(2)
    bounds = [f"{first.pk}.5", ""]

    rows = NumberRange("key", "Clé", "pk").filter(Person.objects.all(), bounds, Asking(Person, None))

    assert set(rows) == {second}
