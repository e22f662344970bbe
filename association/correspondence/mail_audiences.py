"""The people of the address book, as « Écrire » reaches them."""

from association.correspondence import audiences
from association.correspondence.audiences import Audience, get_people_addressees

PEOPLE = audiences.register(
    Audience(
        code="people.message",
        read_permission="people.change_person",
        reason="Vous recevez cet e-mail parce que vous faites partie des contacts du réseau.",
        get_addressees=get_people_addressees,
    )
)
