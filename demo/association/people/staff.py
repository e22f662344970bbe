"""The fictitious coordination team and the staff accounts of the demo."""

from allauth.account.models import EmailAddress
from django.contrib.auth.hashers import make_password
from django.contrib.auth.models import Group

from association.people.models import RoleAssignment, User
from cms.backoffice.roles import Role, sync_roles
from cms.core.demonstration import DEMO_PASSWORD
from demo.key_dates import FOUNDING

#: (site, department, [(name, job title)]).
TEAM = [
    ("Toulouse", "Pôle administratif", [
        ("Florence Delmas", "Directrice"),
        ("Odile Marty", "Secrétaire des instances"),
        ("Karim Bousquet", "Chargé des adhésions"),
        ("Sandrine Galy", "Comptable"),
    ]),
    ("Toulouse", "Pôle système d’information", [
        ("Mathieu Teyssier", "Responsable du système d’information"),
        ("Inès Castan", "Cheffe de projet dossier communicant"),
        ("Hugo Lacaze", "Assistance aux utilisateurs"),
        ("Rachid Pujol", "Gestionnaire de données"),
    ]),
    ("Toulouse", "Pôle médical", [
        ("Claire Vaissière", "Médecin coordonnatrice"),
        ("Émile Roques", "Pharmacien"),
        ("Nadia Serres", "Coordinatrice des référentiels"),
        ("Baptiste Jalabert", "Chargé de la recherche clinique"),
        ("Pauline Azéma", "Coordinatrice oncogériatrie"),
    ]),
    ("Montpellier", "Pôle administratif", [
        ("Gaëlle Barthès", "Directrice adjointe"),
        ("Louis Fabre", "Chargé des formations"),
        ("Anaïs Mazars", "Chargée de communication"),
        ("Aline Izard", "Rédactrice en chef du site"),
    ]),
    ("Montpellier", "Pôle système d’information", [
        ("Quentin Abadie", "Administrateur des systèmes"),
        ("Chloé Daumas", "Chargée des newsletters"),
        ("Noé Cabrol", "Développeur"),
    ]),
    ("Montpellier", "Pôle médical", [
        ("Denis Nougaret", "Médecin coordonnateur adjoint"),
        ("Jeanne Escande", "Coordinatrice des soins de support"),
        ("Théo Quinta", "Coordinateur des réunions de concertation"),
        ("Yasmine Laporte", "Infirmière coordinatrice"),
    ]),
]  # fmt: skip

#: (e-mail address, first name, last name, role). A role of None means a superuser.
ACCOUNTS = [
    ("administration@demo.invalid", "Mathieu", "Teyssier", None),
    ("reseau@demo.invalid", "Florence", "Delmas", Role.NETWORK_ADMINISTRATOR),
    ("adhesions@demo.invalid", "Karim", "Bousquet", Role.MEMBERSHIP_ADMINISTRATOR),
    ("instances@demo.invalid", "Odile", "Marty", Role.GOVERNANCE_SECRETARY),
    ("communication@demo.invalid", "Anaïs", "Mazars", Role.COMMUNICATION_OFFICER),
    ("redaction@demo.invalid", "Aline", "Izard", Role.EDITOR_IN_CHIEF),
    ("formations@demo.invalid", "Louis", "Fabre", Role.TRAINING_MANAGER),
    ("lettres@demo.invalid", "Chloé", "Daumas", Role.NEWSLETTER_MANAGER),
    ("annuaires@demo.invalid", "Théo", "Quinta", Role.DIRECTORY_MANAGER),
    ("observatoire@demo.invalid", "Rachid", "Pujol", Role.OBSERVATORY_MANAGER),
    ("comptabilite@demo.invalid", "Nadia", "Cazals", Role.ACCOUNTANT),
]
#: The accounts of Mon espace, which other modules create: (role, e-mail address).
ESPACE_SIGN_INS = [
    ("Présidence", "presidence@demo.invalid"),
    ("Représentant d’un adhérent", "representant@demo.invalid"),
    ("Médecin", "medecin@demo.invalid"),
    ("Secrétaire de 3C", "secretariat-3c@demo.invalid"),
]
STAFF_SIGN_INS = [(role.label if role else "Tous les droits", email) for email, _, _, role in ACCOUNTS]


def get_password_hash() -> str:
    """Return the hash that all the accounts share, because hashing is slow."""
    return User.objects.get(email=ACCOUNTS[0][0]).password


def create_staff_accounts():
    """Create the accounts and return them by e-mail address."""
    sync_roles()
    groups = {group.name: group for group in Group.objects.all()}
    password = make_password(DEMO_PASSWORD)  # All accounts share one hash, because hashing is slow.
    accounts = {}
    for email, first_name, last_name, role in ACCOUNTS:
        user = User.objects.create(
            email=email,
            password=password,
            first_name=first_name,
            last_name=last_name,
            is_superuser=role is None,
            is_staff=role is None,
        )
        EmailAddress.objects.create(user=user, email=email, verified=True, primary=True)
        if role:
            RoleAssignment.objects.create(user=user, role=role, start_on=FOUNDING)
            user.groups.add(groups[role.label])
        accounts[email] = user
    return accounts
