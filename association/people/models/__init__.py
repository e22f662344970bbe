"""Models of the people app: accounts, people, affiliations, consents, declarations and staff roles.

It also holds the lists of professions and specialties.
"""

from association.people.models.affiliations import Affiliation
from association.people.models.consents import Consent, ConsentPurpose, ConsentText
from association.people.models.interests import DeclarationAccess, InterestDeclaration, InterestLink
from association.people.models.people import Person, PersonEmail
from association.people.models.profiles import PublicProfile
from association.people.models.reference import Profession, Specialty
from association.people.models.staff import Invitation, RoleAssignment
from association.people.models.user import User, UserManager

__all__ = [
    "Affiliation",
    "Consent",
    "ConsentPurpose",
    "ConsentText",
    "InterestDeclaration",
    "InterestLink",
    "DeclarationAccess",
    "Invitation",
    "Person",
    "PersonEmail",
    "Profession",
    "PublicProfile",
    "RoleAssignment",
    "Specialty",
    "User",
    "UserManager",
]
