"""The blocks with which a new page starts: a text area, or the template of a congress, campaign or press kit.

What is left to write is a required field or a « [à compléter] » placeholder, so it blocks publication.
"""

from typing import Any, NamedTuple

from django.http import HttpRequest, HttpResponse
from wagtail.admin.views.pages.create import AddSubpageView, CreateView


class PageTemplate(NamedTuple):
    """A starting point for a landing page. `blocks` has the (type, stored value) of each block."""

    label: str
    description: str
    blocks: list[tuple[str, Any]]


def _to_write(subject: str) -> str:
    return f"[à compléter : {subject}]"


def _make_columns(title: str, subjects: dict[str, str]) -> tuple[str, dict]:
    columns = [{"title": name, "text": f"<p>{_to_write(subject)}</p>"} for name, subject in subjects.items()]
    return "columns", {"title": title, "columns": columns}


#: The templates by the value of the `modele` parameter.
PAGE_TEMPLATES = {
    "congres": PageTemplate(
        "Congrès",
        "Présentation, programme, intervenants, inscription, informations pratiques et partenaires.",
        [
            ("hero", {"text": _to_write("la date, la ville et le thème")}),
            ("paragraph", f"<h2>Pourquoi venir</h2><p>{_to_write('le public et ce qu’il y trouvera')}</p>"),
            ("programme", {"slots": [{"time": "9 h", "title": "Accueil"}, {"time": "9 h 30"}]}),
            ("speakers", {"people": [{}]}),
            ("sign_up", {}),
            _make_columns(
                "Informations pratiques",
                {"Lieu": "l’adresse", "Accès": "transports et accessibilité", "Contact": "à qui écrire"},
            ),
            ("logos", {"title": "Avec le soutien de", "logos": [{}]}),
        ],
    ),
    "campagne": PageTemplate(
        "Campagne",
        "Un message, des chiffres, ce que chacun peut faire, des affiches et l’agenda.",
        [
            ("hero", {"text": _to_write("le message, en une phrase")}),
            ("key_figures", {"figures": [{}], "source": _to_write("la source et la date")}),
            _make_columns(
                "Ce que vous pouvez faire",
                {"Vous êtes concerné": "le premier pas", "Vous êtes soignant": "comment relayer"},
            ),
            ("document", {"title": "Affiches et dépliants", "documents": [None]}),
            ("agenda", {}),
        ],
    ),
    "dossier-de-presse": PageTemplate(
        "Dossier de presse",
        "L’essentiel, des chiffres avec leur source, une citation, le logo et le contact presse.",
        [
            ("hero", {"text": _to_write("l’annonce, en deux phrases")}),
            ("paragraph", f"<h2>L’essentiel</h2><p>{_to_write('qui, quoi, quand, où, pourquoi')}</p>"),
            ("key_figures", {"figures": [{}], "source": _to_write("la source et la date")}),
            ("quote", {}),
            ("document", {"title": "Communiqué, logo et photos", "documents": [None]}),
            ("paragraph", f"<h2>Contact presse</h2><p>{_to_write('nom, téléphone et e-mail')}</p>"),
        ],
    ),
}
#: The page types that start with an empty text area.
TEXT_PAGE_TYPES = ("newspage", "eventpage", "standardpage")


class ChoosePageTypeView(AddSubpageView):
    """The choice of a new page's type, which also offers the templates where a landing page may be added."""

    template_name = "cms/site/pages/backoffice/choose_page_type.html"
    extra_context = {"page_templates": PAGE_TEMPLATES}


class NewPageView(CreateView):
    """The editor of a new page, filled with the blocks of the chosen template or with a text area."""

    def get(self, request: HttpRequest) -> HttpResponse:
        page_type = self.page_content_type.model
        template = PAGE_TEMPLATES.get(request.GET.get("modele", ""))
        if page_type == "landingpage" and template:
            self.page.body = [{"type": name, "value": value} for name, value in template.blocks]
        elif page_type in TEXT_PAGE_TYPES:
            self.page.body = [{"type": "paragraph", "value": ""}]
        return super().get(request)
