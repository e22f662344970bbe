"""The permissions of each role on registrations."""

from wagtail.permissions import register_permission_policy

from cms.backoffice.roles import Role, grant
from training.catalogue.event_access import EventPolicy
from training.catalogue.models import Course, CourseSession
from training.registration.models import Registration, SignUpTerms

# The network administrator inherits the permissions of every role. No other role can view the
# registrations of training, because the funder of a course must never learn who took it.
for model in ("registration", "signupterms"):
    grant(Role.TRAINING_MANAGER, *(f"registration.{verb}_{model}" for verb in ("add", "change", "view")))

for policy in (
    EventPolicy(Course, "kind"),
    EventPolicy(CourseSession, "course__kind"),
    EventPolicy(SignUpTerms, "course__kind"),
    # Adding a registration means choosing a person from the address book, which is not open to them.
    EventPolicy(Registration, "session__course__kind", actions=("change", "view")),
):
    register_permission_policy(policy.model, policy)
