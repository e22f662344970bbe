"""Monitoring of tumour board (RCP) activity, fortnight by fortnight.

The public reads a `Bulletin`, which never changes once published. Staff see the current counts and their
deviation from the expected counts. A large drop raises an `Alert`, which staff must explain before forwarding
it to an authority. `series.py` loads the counts, `rules.py` assesses them, and `services.py` raises alerts,
publishes bulletins and sends reminders. `comparison.py` compares any two periods, meeting by meeting.

Levels are computed at each read. A board counts before the authority has validated it, because validation
decides what the directory publishes, not whether a board met.
"""
