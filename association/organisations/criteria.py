"""The fields by which organisations are listed."""

from association.involvements.asking import Link
from association.involvements.qualifiers import Records
from association.organisations.models import Department, Organisation
from association.questions.criteria import Field, register

register(
    Organisation,
    Field(
        "le département",
        Records("department", "Département", "department", lambda _: Department.objects.all()),
        lambda _: [Link(Organisation.objects.exclude(department=None), "pk")],
    ),
)
