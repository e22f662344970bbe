"""Members who arrive in a spreadsheet or apply online, who correct their record, or are merged by mistake."""

from datetime import timedelta

from association.involvements.events import EventKind
from association.membership.models import (
    Application,
    ChangeProposal,
    College,
    Confirmation,
    ConfirmationCampaign,
    FoundingText,
    Membership,
    SignatureCampaign,
)
from association.merging.models import Merge
from association.people.models import Person
from benchmarks.years_drill.browser import Browser
from benchmarks.years_drill.calendar.network import (
    COLLEGES,
    create_person,
    invent_assistant,
    sign_in_to_espace,
    sign_required_texts,
)
from benchmarks.years_drill.calendar.steps import choose, find_link, find_links, hand_over, plan_step, press
from benchmarks.years_drill.engine import Drill
from benchmarks.years_drill.life_events import enter_event
from benchmarks.years_drill.pages import Upload, url
from cms.backoffice.roles import Role
from cms.imports.models import ImportBatch

HEADINGS = (
    "Organisation",
    "N° SIRET",
    "Code postal",
    "Commune",
    "Collège",
    "Admission le",
    "Représentant : nom",
    "Représentant : prénom",
    "Représentant : e-mail",
)


def _get_secretary(drill: Drill) -> Browser:
    return drill.as_role(Role.MEMBERSHIP_ADMINISTRATOR)


def _choose_college(drill: Drill) -> College:
    return choose(drill, College.objects.filter(slug__in=COLLEGES, in_use=True).order_by("pk"), "college")


def import_members(drill: Drill) -> None:
    """Correct and import a spreadsheet, import it again, undo that, and leave a third one in preview."""
    college = _choose_college(drill).name
    rows = []
    for _ in range(3):
        first_name, last_name, email = drill.values.person()
        member = [f"Centre {drill.values.last_name()}", drill.values.siret(), "21000", "Dijon", college]
        rows.append([*member, f"{drill.today:%d/%m/%Y}", last_name, first_name, email])
    secretary = _get_secretary(drill)
    batch = _upload(drill, [[cell.replace(rows[0][1], "123") for cell in row] for row in rows])
    form = secretary.get(url("imports:correct", batch, 2)).form()
    wrong = [name for name, control in form.controls.items() if control.values == ["123"]]
    secretary.submit(form, dict.fromkeys(wrong, rows[0][1]))
    press(secretary, url("imports:tick", batch, 4), {"retenir": "non"})
    press(secretary, url("imports:analyse", batch), {})
    _confirm(drill, batch)
    again = _upload(drill, rows)
    _confirm(drill, again)
    secretary.submit(url("imports:undo", again))
    drill.send_mail()
    # A name close to a known one raises a question.
    hand_over(drill, url("imports:batch", _upload(drill, [[rows[0][0][:-1], "", *rows[0][2:]], rows[2]])))


def _upload(drill: Drill, rows: list[list[str]]) -> ImportBatch:
    file = Upload(
        f"{drill.values.code()}.csv", "".join(f"{';'.join(row)}\n" for row in (HEADINGS, *rows)).encode()
    )
    _get_secretary(drill).submit(url("imports:upload", "memberships"), {"file": file})
    drill.send_mail()
    return ImportBatch.objects.latest("pk")


def _confirm(drill: Drill, batch: ImportBatch) -> None:
    secretary = _get_secretary(drill)
    page = secretary.get(url("imports:batch", batch))
    for form in page.forms:
        if form.action == url("imports:answer", batch):
            answers = {
                name: next(filter(None, field.options), None)
                for name, field in form.controls.items()
                if field.options
            }
            page = secretary.submit(form, answers)
    confirming = [form for form in page.forms if form.action.startswith(url("imports:confirm", batch))]
    secretary.submit(choose(drill, confirming, "import to confirm"))
    drill.send_mail()


def receive_applications(drill: Drill) -> None:
    """Have an applicant correct their application when asked, and leave it to the staff with two others."""
    secretary = _get_secretary(drill)
    since = drill.now
    first, *others = [_apply(drill) for _ in range(3)]
    secretary.submit(url("application:corriger", first))
    link = find_link(drill, "/adherer/suivi/", since=since, to=first.contact_email)
    drill.visitor().submit(link, {"street": "4 rue Basse"})
    hand_over(drill, *(url("application:inspect", application) for application in (first, *others)))
    hand_over(drill, url("organisation:index"), url("membership:inspect", Membership.objects.latest("pk")))


def _apply(drill: Drill) -> Application:
    applicant = drill.visitor()
    email = drill.values.email()
    since = drill.now
    values = {
        "name": f"Maison {drill.values.last_name()}",
        "college": _choose_college(drill),
        "contact_email": email,
    }
    applicant.submit(url("apply"), values)
    applicant.submit(find_link(drill, "/adherer/suivi/", since=since, to=email))
    return Application.objects.get(contact_email=email)


def receive_proposals(drill: Drill) -> None:
    """Have a representative propose a change to their organisation's record, twice."""
    representative = sign_in_to_espace(drill)
    links = [link for _, link in representative.get(url("espace_organisation")).links if "/proposer/" in link]
    link = choose(drill, links, "organisation to correct")
    for _ in range(2):
        representative.submit(link, {"address_extra": drill.values.title()})
        hand_over(drill, url("changeproposal:inspect", ChangeProposal.objects.latest("pk")))


def merge_by_mistake(drill: Drill) -> None:
    """Merge two namesakes and undo it. They then wait among the possible duplicates."""
    administrator = drill.as_role(Role.NETWORK_ADMINISTRATOR)
    first = create_person(drill)
    second = create_person(drill)
    administrator.submit(
        url("person:edit", second), {"first_name": first.first_name, "last_name": first.last_name}
    )
    administrator.submit(url("merging_compare", "personnes", first, second))
    administrator.submit(url("merging_undo", Merge.objects.latest("pk")))
    if Person.objects.filter(last_name=first.last_name).count() != 2:
        drill.report("merge not undone", f"{first} and their namesake are not two people again.")
    plan_step(drill, drill.today + timedelta(days=32), review_duplicates)


def review_duplicates(drill: Drill) -> None:
    """Leave to the staff the pairs that the monthly search has found."""
    hand_over(drill, url("merging", genre="personnes"), url("merging", genre="personnes", etat="ecartes"))


def chase_members(drill: Drill) -> None:
    """Ask the members to confirm their record and to sign new rules. One answers, with a remark."""
    secretary = _get_secretary(drill)
    # A random action may have opened a campaign, and a year has only one.
    for running in ConfirmationCampaign.objects.running():
        secretary.submit(url("requests:close", "confirmation", running))
    year = drill.today.year
    while ConfirmationCampaign.objects.filter(year=year).exists():
        year += 1
    since = drill.now
    deadline = drill.today + timedelta(days=30)
    secretary.submit(url("confirmationcampaign:add"), {"year": year, "deadline": deadline})
    link = choose(drill, find_links(drill, "/mon-organisation/", since=since).values(), "member to confirm")
    member = drill.visitor()
    link = member.get(link).link("Corriger")
    member.submit(link, {"remarks": drill.values.sentence()}, button="Transmettre les corrections")
    text = {"kind": "Règlement intérieur", "version": drill.values.code(), "adopted_on": drill.today}
    secretary.submit(url("foundingtext:add"), text)
    secretary.submit(
        url("signaturecampaign:add"), {"text": FoundingText.objects.latest("pk"), "due_on": deadline}
    )
    signing = SignatureCampaign.objects.latest("pk")
    secretary.submit(url("signaturecampaign:ouvrir", signing))
    pages = [
        url("confirmation:inspect", Confirmation.objects.exclude(remarks="").latest("pk")),
        url("confirmationcampaign:inspect", ConfirmationCampaign.objects.latest("pk")),
        url("signaturecampaign:inspect", signing),
    ]
    plan_step(drill, drill.today + timedelta(days=15), hand_over, *pages)


def welcome_hospital(drill: Drill) -> None:
    """Add a member in one form. Its assistant gives an order number, and its director changes."""
    secretary = _get_secretary(drill)
    since = drill.now
    name = f"Hôpital {drill.values.last_name()}"
    assistant = invent_assistant(drill)
    address = {
        "street": "1 rue des Essais",
        "postcode": "21000",
        "city": "Dijon",
        "siret": drill.values.siret(),
    }
    member = {"name": name, "college": _choose_college(drill), "contact_email": assistant}
    secretary.submit(url("membership:add"), member | address | _invent_director(drill))
    membership = Membership.objects.get(organisation__name=name)
    sign_required_texts(drill, membership)
    secretary.submit(url("membership:page_link", membership.organisation), {"addresses": assistant})
    link = find_link(drill, "/mon-organisation/", since=since, to=assistant)
    drill.visitor().submit(link, {"order_number": f"EJ-{drill.values.digits(4)}"})
    plan_step(drill, drill.today + timedelta(days=20), change_director, membership)


def change_director(drill: Drill, membership: Membership) -> None:
    enter_event(_get_secretary(drill), membership.organisation, EventKind.DIRECTOR, _invent_director(drill))
    hand_over(drill, url("membership:inspect", membership))


def _invent_director(drill: Drill) -> dict[str, object]:
    return dict(zip(("first_name", "last_name", "email"), drill.values.person(), strict=True))
