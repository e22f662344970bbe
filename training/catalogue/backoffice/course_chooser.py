"""The chooser of a course, and the base of the forms that attach a record to one."""

from cms.backoffice.choosers import RecordChooserViewSet
from cms.backoffice.link_permissions import get_current_user
from cms.core.primary_keys import parse_pk
from training.catalogue.backoffice.event_scope import EventScopeCreateView
from training.catalogue.event_access import filter_allowed
from training.catalogue.models import Course


class CourseChooserViewSet(RecordChooserViewSet):
    model = Course
    icon = "openquote"
    search_fields = ("search_text",)
    choose_one_text = "Choisir une formation"
    choose_another_text = "Choisir une autre formation"
    edit_item_text = "Modifier cette formation"

    def get_object_list(self):
        user = get_current_user()
        return filter_allowed(Course.objects.all(), user, "view") if user else Course.objects.all()


class CreateForCourseView(EventScopeCreateView):
    """A create view that preselects the course given in the query string (?course=12)."""

    def get_initial_form_instance(self):
        number = parse_pk(self.request.GET.get("course"))
        course = Course.objects.filter(pk=number).first() if number else None
        return self.model(course=course) if course else super().get_initial_form_instance()


course_chooser = CourseChooserViewSet("course_chooser")
