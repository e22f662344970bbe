"""Who represents a member: one holder a day at most, and nobody twice on one day."""

from django.db.models import Exists, OuterRef
from django.utils import timezone

from association.membership.models import Membership, SigningLink
from association.membership.representatives.models import Representative
from association.membership.representatives.services.holder_warnings import holders_warned
from association.people.models import Person
from association.records.term_services import TermService
from association.records.terms import HOLDER, Objection


def revoke_stale(organisations):
    """Kill the links nobody signed by, of people who do not represent these organisations today.

    organisations: keys. What was signed by a link keeps its page: it is the proof.
    """
    speaking = Representative.objects.active().filter(
        organisation=OuterRef("membership__organisation"), person=OuterRef("person")
    )
    links = SigningLink.objects.filter(
        ~Exists(speaking), membership__organisation__in=organisations, person__isnull=False, revoked_at=None
    )
    links.filter(signatures=None).update(revoked_at=timezone.now())


class RepresentativeService(TermService):
    """A new holder puts an end to the one in place, and is deputy no more."""

    model = Representative
    within = "organisation"
    clashes = {
        Objection.TWICE: lambda one, other: one.person == other.person,
        Objection.TAKEN: lambda one, other: one.role == other.role == HOLDER,
    }
    replaced = HOLDER
    designated = "membership.designate"
    ended = "membership.end_representative"
    corrected = "membership.correct_representative"
    logged = ("organisation", "person")
    refusals = {
        Objection.TWICE: "Cette personne représente déjà cette organisation comme {role}\u00a0: "
        "{row.person}, {since}.",
        Objection.TAKEN: "Cette organisation a déjà un titulaire\u00a0: {row.person}, {since}. "
        "Remplacez-le, ou terminez-le.",
        "over": "Cette représentation se termine déjà le {row.end_on:%d/%m/%Y}.",
        "early": "{row.person} représente l’organisation depuis le {row.start_on:%d/%m/%Y}\u00a0: "
        "la fin vient après.",
        "not_replaced": "Seul un titulaire est remplacé\u00a0: un suppléant est désigné ou terminé.",
        "same": "{person} est déjà titulaire.",
        "replaced_early": "{row.person} est titulaire depuis le {row.start_on:%d/%m/%Y}\u00a0: "
        "choisissez un jour plus tard.",
    }

    def gives_way(self, other, row):
        return row.kind == HOLDER

    def warning(self, place):
        return holders_warned([place.pk])

    def follow_up(self, row, user):
        revoke_stale([row.organisation_id])

    def end_with_membership(self, *, organisation, on, user=None):
        """End the terms of an organisation that is a member no more, and tell its holder. Returns the rows as
        they were."""
        with self.warning(organisation):
            return self.end_all(organisation=organisation, on=on, user=user)

    def remarks(self, *, organisation, person, start_on):
        """What staff should know before they designate somebody: a list of French sentences."""
        said = []
        if not Person.objects.working_at(organisation).filter(pk=person.pk).exists():
            said.append(
                f"{person} n’a pas d’affiliation en cours à cette organisation, ni à l’un de ses sites."
            )
        if person.preferred_email is None:
            said.append(f"{person} n’a pas d’adresse e-mail\u00a0: le réseau ne pourra pas lui écrire.")
        membership = Membership.objects.open().filter(organisation=organisation).first()
        if membership is None:
            said.append("Cette organisation n’a pas d’adhésion en cours.")
        elif membership.active_from is None or start_on < membership.active_from:
            since = membership.active_from
            known = f" (membre depuis le {since:%d/%m/%Y})" if since else ""
            said.append(f"Le {start_on:%d/%m/%Y}, l’organisation n’était pas encore membre{known}.")
        return said


representatives = RepresentativeService()
