"""What happens to a person or an organisation: entered once, applied to all that it holds, and taken back.

An app registers the kinds of event that it owns in its `event_types.py` (registry.py). Each involvement
declares its outcomes. plans.py puts the two together, services.py applies them, and undoing.py reverses them.
"""
