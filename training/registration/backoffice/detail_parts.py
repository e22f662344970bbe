"""The registration parts of the session detail page and of the course detail page."""

from collections import Counter

from django.db.models import Model
from django.urls import reverse
from django.utils.functional import cached_property
from django.utils.html import format_html

from association.people.rules.duplicates import find_similar_names
from cms.backoffice.display import link
from cms.backoffice.views.inspection import FieldsSection, Notice, TableSection
from cms.core.french import elide, format_count
from cms.core.modules import Module, is_enabled
from training.catalogue.backoffice.detail_parts import DetailPart
from training.catalogue.event_access import MANAGE_EVENTS
from training.catalogue.models import CourseSession
from training.registration.backoffice.answers import get_count_sections
from training.registration.backoffice.attendance_views import get_pending_session_tasks
from training.registration.backoffice.notification_recipients import get_registrations_to_call
from training.registration.backoffice.session_documents import get_session_document_rows
from training.registration.backoffice.signatory import get_signatory_warning
from training.registration.models import Registration, SignUpTerms
from training.registration.models.registrations import TRANSFERRED_LABEL
from training.registration.rules.lifecycle import State
from training.registration.services import certificates, walk_ins
from training.registration.services.attendance import EXPECTED_STATES
from training.registration.services.attendance_sheet_link import is_attendance_sheet_open
from training.registration.services.changes import get_unnotified_changes
from training.registration.services.feedback import QUESTIONS_BY_STAGE, Stage, get_feedback_summary
from training.registration.services.registering import OPEN_TO_STAFF_ONLY
from training.registration.services.seats import is_online
from training.registration.services.speaker_notices import get_unnotified_speakers
from training.registration.services.speakers import get_unregistered_speakers

#: The maximum number of people named in a notice.
MAX_NAMES_IN_NOTICE = 10


class RegistrationsPart(DetailPart):
    """The notices, actions, tasks and sections that registrations add to a session's detail page."""

    record: CourseSession

    def __init__(self, record, user):
        super().__init__(record, user)
        manages_event = not record.course.is_training and user.has_perm(MANAGE_EVENTS)
        self.can_view = manages_event or user.has_perm("registration.view_registration")
        self.can_change = manages_event or user.has_perm("registration.change_registration")
        columns = (
            "state",
            "cancellation_reason",
            "person__name_key",
            "person__first_name",
            "person__last_name",
        )
        self.rows = (
            record.registrations.without_claims().values_list(*columns, named=True) if self.can_view else []
        )
        self.states = Counter(row.state for row in self.rows)

    def get_changes_notice(self, unnotified_count: int) -> Notice:
        """Say whether the changes to the session will be e-mailed unasked, and offer to send them now."""
        link = link_to("registration:notify_changes", self.record, "Prévenir maintenant")
        if automatic := get_unnotified_changes(self.record, automatic=True):
            text = format_html(
                "{} à prévenir d’un changement : l’e-mail partira 15 à 20 minutes après la dernière "
                "modification. {}",
                format_count(len(automatic), "personne"),
                link,
            )
            return Notice(text)
        text = format_html(
            "Un changement concerne {}. Aucun e-mail ne partira sans votre demande. {}",
            format_count(unnotified_count, "personne"),
            link,
        )
        return Notice(text, "info")

    def notices(self):
        notices = []
        if self.can_change and self.states and (stale := len(get_unnotified_changes(self.record))):
            notices.append(self.get_changes_notice(stale))
        if self.can_change and (speakers := get_unnotified_speakers(self.record)):
            names = ", ".join(
                person.formal_name
                if person.preferred_email
                else f"{person.formal_name} (sans adresse e-mail)"
                for person in speakers
            )
            notices.append(
                Notice(
                    f"Intervenants à prévenir d’un changement : {names}. L’e-mail partira 15 à 20 "
                    "minutes après la dernière modification."
                )
            )
        called = self.record.registrations.exclude(offered_to_all_at=None).count() if self.states else 0
        if called:
            notices.append(
                Notice(
                    "Une place libre est proposée à la liste d’attente "
                    f"({format_count(called, 'personne')}). Elle sera attribuée à la première personne qui "
                    "l’accepte.",
                    "info",
                )
            )
        if self.can_change and (to_call := get_registrations_to_call(self.record.registrations)):
            names = ", ".join(row.person.formal_name for row in to_call[:MAX_NAMES_IN_NOTICE])
            notices.append(Notice(f"Sans adresse e-mail, à prévenir autrement : {names}."))
        if self.can_change and (doubles := self.get_likely_doubles()):
            notices.append(
                Notice(
                    f"Inscriptions peut-être en double : {', '.join(doubles[:MAX_NAMES_IN_NOTICE])}. S’il "
                    "s’agit de la même personne, annulez l’une des deux."
                )
            )
        warning = get_signatory_warning(self.record.course, self.record.get_backoffice_url())
        if warning and self.can_change and self.states.get(State.CONFIRMED):
            notices.append(Notice(warning, "info"))
        if pending := self.states.get(State.PENDING):
            notices.append(Notice(f"Inscriptions à valider : {pending}."))
        if alarming := next((summary for summary in self.summaries.values() if summary.is_alarming), None):
            subject = "Une personne" if alarming.influenced == 1 else f"{alarming.influenced} personnes"
            verb = "a" if alarming.influenced == 1 else "ont"
            notices.append(
                Notice(
                    f"{subject} sur {alarming.number} {verb} ressenti l’influence d’une entreprise : relisez "
                    "le dossier de financement avant la prochaine session."
                )
            )
        return notices

    def get_likely_doubles(self) -> list[str]:
        """Return « Anne Martin et Anne Martins » for each pair of open registrations with similar names."""
        rows = [row for row in self.rows if row.state in State.upcoming()]
        names = [f"{row.person__first_name} {row.person__last_name}".strip() for row in rows]
        pairs = find_similar_names([row.person__name_key or "" for row in rows])
        return [f"{names[first]} et {names[second]}" for first, second in pairs]

    def get_action_buttons(self):
        if not self.can_change:
            return []
        url_args = [self.record.pk]
        actions = self.get_add_person_actions() if self.user.has_perm("registration.add_registration") else []
        if self.states:
            url = reverse("registration:index", query={"session": self.record.pk})
            actions.insert(0, {"url": url, "label": "Voir les inscrits", "icon": "group", "is_primary": True})
            query = {"session": self.record.pk, "state": EXPECTED_STATES}
            write_url = reverse("registration:write", query=query)
            actions.append({"url": write_url, "label": "Écrire aux inscrits", "icon": "mail"})
            actions.append(
                {"url": f"{url}&export=xlsx", "label": "Exporter les inscrits", "icon": "download"}
            )
        if self.states and self.record.has_on_site_slot and not self.record.has_ended():
            url = reverse("registration:check_in", args=url_args)
            actions.append({"url": url, "label": "Accueil des participants", "icon": "group"})
        if self.states and self.record.has_started():
            url = reverse("registration:roll", args=url_args)
            actions.append({"url": url, "label": "Saisir les présences", "icon": "check"})
        if (
            (self.states or self.record.has_started())
            and self.record.course.is_training
            and is_enabled(Module.QUALIOPI)
        ):
            url = reverse("training_session_folder", args=url_args)
            actions.append({"url": url, "label": "Dossier complet (ZIP)", "icon": "download"})
        return actions

    def get_add_person_actions(self) -> list[dict[str, str]]:
        """Return the actions that add a walk-in (once started) or a registration (while half-days remain)."""
        session = self.record
        status = self.record.status()
        screens = []
        begun = len(walk_ins.get_started_slots(session))
        if begun:
            screens.append(("registration:walk_in", "Ajouter un participant"))
        open_to_staff = status.accepts_registrations or status in OPEN_TO_STAFF_ONLY
        if open_to_staff and begun < session.slots.count() and is_online(session):
            screens.append(("registration:sign_up", "Inscrire une personne"))
        if open_to_staff and get_unregistered_speakers(session).exists() and is_online(session):
            screens.append(("registration:sign_up_speakers", "Inscrire les intervenants"))
        return [
            {"url": reverse(screen, args=[session.pk]), "label": label, "icon": "plus"}
            for screen, label in screens
        ]

    def to_do(self):
        if not self.can_change:
            return []
        tasks = [
            (task.label, reverse(task.url_name, args=[self.record.pk]))
            for task in get_pending_session_tasks(self.record)
        ]
        return tasks + [
            (
                f"Délivrer de nouveau le certificat {elide('de', certificate.registration.person)}, "
                "dont le nom ou l’organisation a été corrigé",
                reverse("registration:certify_again", args=[certificate.registration_id]),
            )
            for certificate in certificates.get_outdated_certificates(self.record)
        ]

    def sections(self):
        replaced = Registration.CancellationReason.REPLACED
        transfers = sum(row.cancellation_reason == replaced for row in self.rows)
        counts = {state.label: self.states[state] for state in State} | {TRANSFERRED_LABEL: transfers}
        counts[State.CANCELLED.label] -= transfers
        rows = [(label, str(count)) for label, count in counts.items() if count]
        documents = self.get_document_rows(rows) if self.can_change else []
        count_sections = get_count_sections(self.record, self.user) if self.can_view else []
        return [
            FieldsSection("Inscrits", rows),
            *count_sections,
            FieldsSection("Documents", documents),
            *self.get_feedback_sections(),
        ]

    def get_document_rows(self, state_counts: list[tuple[str, str]]) -> list[tuple[str, str]]:
        """Return the rows for the attendance sheet and the uploaded signed documents."""
        rows = []
        if state_counts:
            pdf_link = link_to("registration:attendance_sheet_pdf", self.record, "Feuille à signer (PDF)")
            rows.append(("Émargement", pdf_link))
        if state_counts and self.record.has_on_site_slot:
            rows.append(("Badges", link_to("registration:badges", self.record, "Badges à imprimer (PDF)")))
        if count := certificates.get_session_certificates(self.record).count():
            url = reverse("registration:index", query={"session": self.record.pk})
            rows.append(("Certificats", link(format_count(count, "certificat délivré"), url)))
        if state_counts and is_attendance_sheet_open(self.record):
            sent = link_to("registration:send_sheet", self.record, "Envoyer la feuille aux intervenants")
            rows.append(("Feuille sur téléphone", sent))
        if state_counts or self.record.has_started():
            rows += get_session_document_rows(self.record)
        return rows

    @cached_property
    def summaries(self):
        """{questionnaire stage: feedback summary}, empty if the user cannot view registrations."""
        stages = [stage for stage in Stage if QUESTIONS_BY_STAGE[stage]] if self.can_view else []
        return {stage: get_feedback_summary(self.record, stage) for stage in stages}

    def get_feedback_sections(self):
        """Return the feedback sections for the stages that have enough answers."""
        return [
            FieldsSection(f"Avis des participants, {stage.label.lower()}", summary.rows)
            for stage, summary in self.summaries.items()
            if summary.is_shown
        ] + self.get_comment_sections()

    def get_comment_sections(self):
        """Return the section of free-text comments, for the stages that have enough answers."""
        shown = [stage for stage, summary in self.summaries.items() if summary.is_shown]
        answers = self.record.feedback_answers.filter(stage__in=shown).order_by("pk")
        lines = [[answer.comment] for answer in answers if answer.comment]
        lines += [
            [f"Influence ressentie : {answer.influence_note}"] for answer in answers if answer.influence_note
        ]
        return [TableSection("Commentaires", ["Avis"], lines, "")] if lines else []


def link_to(url_name: str, record: Model, label: str) -> str:
    return link(label, reverse(url_name, args=[record.pk]))


class TermsPart(DetailPart):
    """The link from a course's detail page to its registration settings."""

    def get_action_buttons(self):
        manages_event = not self.record.is_training and self.user.has_perm(MANAGE_EVENTS)
        can_change = manages_event or self.user.has_perm("registration.change_signupterms")
        if not can_change or not self.record.provider.is_network:
            return []
        terms = SignUpTerms.objects.filter(course=self.record).first()
        if terms:
            url = reverse("signupterms:edit", args=[terms.pk])
        else:
            url = reverse("signupterms:add", query={"course": self.record.pk})
        return [{"url": url, "label": "Conditions d’inscription et ateliers", "icon": "cog"}]
