"""The catalogue permissions of each role."""

from cms.backoffice.roles import Role, grant

MODEL_NAMES = ("course", "coursesession", "trainer", "trainingprovider", "trainingneed")
EDIT_ACTIONS = ("add", "change", "view")

# The network administrator is not listed, because that role has the permissions of all the others.
grant(Role.TRAINING_MANAGER, *(f"catalogue.{verb}_{model}" for model in MODEL_NAMES for verb in EDIT_ACTIONS))
# The picture of a course and the portraits of its speakers are in the site's image library.
grant(Role.TRAINING_MANAGER, "wagtailimages.add_image", "wagtailimages.choose_image")
# The newsletter manager announces upcoming courses to the members.
grant(Role.NEWSLETTER_MANAGER, *(f"catalogue.view_{model}" for model in ("course", "coursesession")))
# See event_access.py.
grant(Role.COMMUNICATION_OFFICER, "catalogue.manage_events")
