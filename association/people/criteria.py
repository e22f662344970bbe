"""The fields by which people are listed."""

from django.db.models import Q

from association.involvements.asking import Link
from association.involvements.qualifiers import Records
from association.people.models import Person, Profession
from association.questions.criteria import Field, register

register(
    Person,
    Field(
        "la profession",
        Records("profession", "Profession", "profession", lambda _: Profession.objects.all(), Q(in_use=True)),
        lambda _: [Link(Person.professions.through.objects.all(), "person")],
    ),
)
