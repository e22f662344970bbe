"""An object for every URL of the project. `site.populate()` creates them all, app by app."""
