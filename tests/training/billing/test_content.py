"""What an invoice says of the ticket and the options of a seat."""

from tests.training.rows import create_option, create_seat, issue_for, update


def test_option_that_has_become_free_is_invoiced_at_its_agreed_price(session):
    lunch = create_option(session, "Repas", 25)
    fee = {"payer": "person", "is_flat": True, "options_price": 25}
    seat = create_seat(session, "Aubry", fee=fee | {"billed_to": "Albi"}, options=[lunch])
    update(lunch, price=0)

    description = issue_for(seat).lines.get().description

    assert " ".join(description.split()).endswith("inscription 75,00 €, options 25,00 €.")
