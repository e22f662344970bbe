"""Public forms by which a private practitioner asks to be listed, and a contact asks for a new link."""

from django.http import Http404

from care.care_services.forms import PractitionerApplicationForm
from care.care_services.services import service_contacts
from care.models import HelpPage
from cms.site.pages.public_forms.visitor_forms import EmailAddressForm, VisitorFormView
from cms.site.pages.sections.site_sections import get_section_page


class JoinDirectoryView(VisitorFormView):
    template_name = "care/care_services/join.html"
    form_class = PractitionerApplicationForm
    success_url_name = "care_join_sent"

    def load_object(self):
        if get_section_page(self.request, HelpPage) is None:
            raise Http404

    def process_data(self, data):
        service_contacts.ask_to_join(values=PractitionerApplicationForm.values_from(data))


class RequestContactLinkView(VisitorFormView):
    template_name = "care/care_services/ask_link.html"
    form_class = EmailAddressForm
    success_url_name = "care_link_sent"

    def load_object(self):
        """Skip the check that the directory page exists: a listed professional can always withdraw."""

    def process_data(self, data):
        service_contacts.send_link(address=data["email"])
