"""Benchmark data: an open general assembly and its voters."""

import re
from datetime import date, timedelta
from urllib.parse import urlencode

from django.conf import settings
from django.core.management import call_command
from django.test import Client
from django.utils import timezone

from association.governance.bodies.services.proposed_bodies import create_default_bodies
from association.governance.meetings.models.participants import Participant, Presence
from association.governance.meetings.services import opening_and_closing
from association.governance.meetings.services.agendas import plan_meeting
from association.governance.models import Body, ItemKind, Meeting
from association.membership.models import College
from association.membership.representatives.models import Representative
from association.organisations.models import Organisation
from association.people.models import Person, User
from association.people.services.staff import grant_role
from benchmarks.measuring import progress
from benchmarks.people import build_person
from benchmarks.serving import send_request
from cms.backoffice.roles import Role

COLLEGES = 4


def open_assembly(colleges):
    """Create an open assembly without participants and this many colleges, and return both."""
    now = timezone.now()
    meeting = plan_meeting(
        body=create_default_bodies(on=timezone.localdate())[Body.Kind.ASSEMBLY],
        title="Assemblée mesurée",
        starts_at=now + timedelta(minutes=5),
        ends_at=now + timedelta(hours=3),
    )
    Meeting.objects.filter(pk=meeting.pk).update(state=Meeting.State.OPEN)
    return meeting, College.objects.bulk_create(
        College(name=f"Collège mesuré {rank}", short_name=f"M{rank}", slug=f"mesure-{rank}")
        for rank in range(colleges)
    )


def assembly(number):
    """An open assembly of so many members, all in the room, on its first item to decide."""
    progress(f"Creating an assembly of {number}")
    call_command("sync_roles", verbosity=0)
    call_command("load_reference", verbosity=0)
    meeting, colleges = open_assembly(COLLEGES)
    lines = Participant.objects.bulk_create(
        Participant(
            meeting=meeting,
            organisation=organisation,
            person=person,
            college=colleges[rank % COLLEGES],
            invited_at=timezone.now(),
        )
        for rank, (organisation, person) in enumerate(represented(number))
    )
    Representative.objects.bulk_create(
        Representative(organisation=line.organisation, person=line.person, start_on=date(2022, 1, 3))
        for line in lines
    )
    now = timezone.now()
    Presence.objects.bulk_create(Presence(participant=line, arrived_at=now) for line in lines)
    opening_and_closing.start_agenda_item(item=meeting.items.filter(kind=ItemKind.DECISION).first())
    return Meeting.objects.get(pk=meeting.pk)


def represented(number):
    """Create and return (organisation, representative) pairs. Each representative has an account."""
    organisations = [
        Organisation(
            name=f"MEMBRE {rank}",
            display_name=f"Membre {rank}",
            slug=f"membre-mesure-{rank}",
            kind=Organisation.Kind.LEGAL_ENTITY,
        )
        for rank in range(number)
    ]
    accounts = User.objects.bulk_create(User(email=f"votant{rank}@demo.invalid") for rank in range(number))
    people = [build_person(rank) for rank in range(number)]
    for person, account in zip(people, accounts, strict=True):
        person.user = account
    for record in (*organisations, *people):
        record.prepare_for_save()
    Organisation.objects.bulk_create(organisations)
    Person.objects.bulk_create(people)
    return list(zip(organisations, people, strict=True))


def secretary():
    """The account of somebody who runs the meetings."""
    account = User.objects.create(email="secretariat@demo.invalid")
    grant_role(user=account, role=Role.GOVERNANCE_SECRETARY, by=None)
    return account


def signed_in(account):
    """Sign the account in to a new session and return its cookie."""
    client = Client()
    client.force_login(account)
    return f"{settings.SESSION_COOKIE_NAME}={client.cookies[settings.SESSION_COOKIE_NAME].value}"


class Browser:
    """An HTTP client without a session that loads the form at `path` and submits it with the `answers`."""

    def __init__(self, path, **answers):
        self.path = path
        self.answers = answers

    def opens(self, port):
        """Load the page and store its form fields and CSRF cookie."""
        answer, page = send_request(port, "GET", self.path, {})
        csrf_cookie = re.search(r"csrftoken=[^;]+", "; ".join(answer.headers.get_all("Set-Cookie", ())))[0]
        fields = re.findall(r'name="(csrfmiddlewaretoken|scrutin|envoi|pour)"\s+value="(\w+)"', page)
        self.form = urlencode([*fields, *self.answers.items()])
        self.headers = {"Cookie": csrf_cookie, "Content-Type": "application/x-www-form-urlencoded"}

    def sends(self, port, path):
        """Post the stored form to the path and return the response."""
        answer, _ = send_request(port, "POST", path, self.headers, self.form)
        return answer
