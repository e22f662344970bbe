"""The messages to participants that name a company which the funding file does not."""

from association.correspondence.models import Correspondence
from association.correspondence.services import Draft
from tests.effects import record_effects
from tests.training.rows import create_seat, refused
from training.registration.mail_audiences import PARTICIPANTS
from training.registration.services.staff_messages import send_to_participants


def test_undeclared_company_must_be_confirmed_which_is_logged_once(lesson, admin_user):
    seat = create_seat(lesson, "Aubry")

    def send(body, **options):
        return send_to_participants(
            draft=Draft(PARTICIPANTS, [seat.pk], "Dîner", body), user=admin_user, **options
        )

    with refused("cite Pfizer"):
        send("<p>Offert par <b>Pfizer</b></p>")
    with record_effects() as effects:
        send("La gare est à dix minutes.")
        for _ in range(2):
            send("Offert par Pfizer", confirms_companies=True)
    assert (Correspondence.objects.count(), effects.actions.count("registration.write")) == (2, 1)
