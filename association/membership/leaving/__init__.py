"""The end of a membership: its actions (outcomes.py), and the letter of a resignation (services.py)."""
