"""The records, the checks and the exceptions of test_life_events.py."""
