"""`manage.py migrate --one-by-one` on an empty database, several times faster.

After each operation Django builds again every model that is related, however remotely, to the one it changed:
here, nearly all of them. This builds the changed model and its direct neighbours only. An error of this
shortcut shows in the upgrade test, which compares the tables of a new site with those of an upgraded one, and
in .ci/same-schema, since a release writes the snapshots without it.
"""

import sys
from functools import cache
from pathlib import Path

import django
from django.apps import apps
from django.core.management import call_command
from django.db.migrations.state import ProjectState

sys.path.insert(0, str(Path(__file__).parents[1]))
django.setup()

reload_model = ProjectState.reload_model


def add_model(state, model_state):
    """Nothing refers to a new model yet: it is built alone."""
    state.models[model_state.app_label, model_state.name_lower] = model_state
    if state._relations is not None:
        state.resolve_model_relations((model_state.app_label, model_state.name_lower))
    if "apps" in vars(state):
        state.is_delayed = True  # a data migration then builds all the models anew
        state.apps.render_multiple([model_state])


ProjectState.add_model = add_model
ProjectState.reload_model = lambda state, app_label, name, delay=False: reload_model(
    state, app_label, name, True
)
# Django forgets these answers whenever it builds a model; they never change.
apps.get_swappable_settings_name = cache(apps.get_swappable_settings_name)

call_command("migrate", one_by_one=True, verbosity=0)
