import pytest
from wagtail import hooks

from cms.backoffice import dashboard, first_steps, overview


@pytest.fixture
def bare_home(monkeypatch):
    """Leave one first step on the home page, and none of the costly tasks, figures and deadlines."""
    hooks.search_for_hooks()  # The apps register theirs with their hooks.
    monkeypatch.setattr(dashboard, "_panels", [])
    monkeypatch.setattr(overview, "_figures", [])
    monkeypatch.setattr(overview, "_deadlines", [])
    choosing_modules = [step for step in first_steps._steps if step.is_done is first_steps.has_chosen_modules]
    monkeypatch.setattr(first_steps, "_steps", choosing_modules)
