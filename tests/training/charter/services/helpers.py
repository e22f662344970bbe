"""What the tests of charter services share."""

#: What `Effects.emails` lists when the manager is told that it is their turn.
TURN = ("charter.turn", "gestion@reseau.invalid")
LINK = {
    "company": "Laboratoire Exemple",
    "nature": "speaking",
    "start_on": "2025-01-01",
    "amount_band": "none",
}
