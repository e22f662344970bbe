"""The custom fields and tags of the demo. Their values say nothing about a real facility's activity."""

from association.custom_fields.models import CustomField
from association.custom_fields.rules import YES
from association.organisations.models import Organisation
from association.people.models import Person

Kind = CustomField.Kind
CONTACT_METHODS = ("E-mail", "Téléphone", "Courrier")


def create_custom_fields():
    contact = CustomField.objects.create(
        label="Contact préféré", kind=Kind.CHOICE, choices=[[name, name] for name in CONTACT_METHODS]
    )
    visit = CustomField.objects.create(label="Visite à prévoir", kind=Kind.TAG)
    members = list(Organisation.objects.members().order_by("pk"))
    for rank, member in enumerate(members):
        member.custom_values = {contact.key: CONTACT_METHODS[rank % 3]} | (
            {} if rank % 8 else {visit.key: YES}
        )
    Organisation.objects.bulk_update(members, ["custom_values"])
    reviewer = CustomField.objects.create(
        label="Relecture de documents", kind=Kind.TAG, target=CustomField.Target.PERSON
    )
    Person.objects.filter(pk__in=list(Person.objects.values_list("pk", flat=True))[::25]).update(
        custom_values={reviewer.key: YES}
    )
