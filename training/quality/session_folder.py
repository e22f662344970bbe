"""The ZIP archive of a session's evidence, for an auditor or the labour administration."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from django.db.models import Q, prefetch_related_objects
from django.utils import timezone
from django.utils.formats import localize
from django.utils.text import capfirst

from association.finance.services.files import get_invoice_pdf
from cms.core.dated import today
from cms.core.french import euros, format_hours, french_date
from cms.documents import pdf
from cms.documents.archives import build_zip, read_stored_file, sanitize_file_name
from cms.mail import identity
from training.billing.document_kinds import get_billing_pdf
from training.billing.services.fees import get_session_invoices
from training.catalogue.models import CourseSession, Trainer
from training.catalogue.programme import format_programme
from training.charter.models import FundingCharter
from training.quality.models import Complaint, PartnerOpinion, WelcomeDocument
from training.quality.rules import ProofKind
from training.quality.session_proofs import get_session_proofs
from training.registration.document_kinds import certificate_pdf
from training.registration.documents import attendance_pdf
from training.registration.models import AttendanceMark, Certificate, Registration, SlotSignature
from training.registration.models.feedback import QuestionnaireStage
from training.registration.rules.certificate_codes import format_certificate_code
from training.registration.rules.feedback import compute_objective_progress
from training.registration.rules.signed_documents import SignedDocumentKind
from training.registration.services import feedback
from training.registration.services.attendance import get_expected_registrations

ATTENDANCE_HEADINGS = ["Personne", "Créneau", "Présence", "Preuve", "Saisie"]
NO_ANSWERS_MESSAGE = "Aucune réponse sur le site."


def build_session_zip(session: CourseSession) -> bytes:
    prefetch_related_objects([session], "slots")
    with identity.cache_identity():
        return build_zip(_iter_files(session))


def _iter_files(session: CourseSession) -> Iterator[tuple[str, bytes]]:
    """Yield the path and content of each file of the archive."""
    for name, (title, _) in GENERATED_DOCUMENTS.items():
        yield f"{title}.pdf", render_session_document(session, name)
    yield "Feuille de présence.pdf", attendance_pdf(session)
    if charter := _get_charter_in_force(session):
        yield read_stored_file("Dossier de financement", charter.document)
    certificates = Certificate.objects.filter(registration__session=session, revoked_at=None)
    for certificate in certificates.select_related(
        "registration__person", "registration__session__course__provider"
    ).prefetch_related("issued_documents"):
        name = sanitize_file_name(
            f"{certificate.content['person']}, {format_certificate_code(certificate.code)}"
        )
        yield f"Certificats/{name}.pdf", certificate_pdf(certificate)
    for document in session.billing_documents.prefetch_related("lines", "issued_documents").order_by("pk"):
        name = sanitize_file_name(f"{document}, {document.status_display.lower()}, {document.payer_name}")
        yield f"Conventions et factures/{name}.pdf", get_billing_pdf(document)
        if document.signed:
            yield read_stored_file(f"Conventions et factures/{name}, signée", document.signed)
    for invoice in get_session_invoices(session).prefetch_related("issued_documents"):
        name = sanitize_file_name(f"{invoice}, {invoice.customer_name}")
        yield f"Conventions et factures/{name}.pdf", get_invoice_pdf(invoice)
    for attachment in session.signed_documents.all():
        yield read_stored_file(
            f"Documents signés/{sanitize_file_name(attachment.get_kind_display())}", attachment.file
        )
    for trainer in _get_trainer_roles(session):
        for diploma in trainer.documents.all():
            yield read_stored_file(f"CV et diplômes/{sanitize_file_name(str(diploma))}", diploma.file)


def render_session_document(session: CourseSession, name: str) -> bytes:
    """Return the PDF of one of GENERATED_DOCUMENTS."""
    title, parts = GENERATED_DOCUMENTS[name]
    content = {"title": title, "about": str(session), "parts": list(parts(session))}
    return pdf.compile("cms/documents/tables.typ", content)


def _section(
    heading: str, text: str = "", headings: Iterable[str] = (), rows: Iterable[Iterable] = ()
) -> dict:
    """Build one section of a document: a heading, an optional text and an optional table."""
    cells = [[str(cell) for cell in row] for row in rows]
    return {"heading": heading, "text": text, "headings": list(headings), "rows": cells}


def _summary(session: CourseSession) -> Iterator[dict]:
    """Yield the table of what is missing for each kind of evidence."""
    [proofs] = get_session_proofs([session])
    rows = []
    for proof in ProofKind:
        if proof not in proofs.gaps:
            missing = "Aucun"
        elif proofs.gaps[proof]:
            missing = proofs.gaps[proof]
        else:
            missing = "En attente des noms des participants"
        rows.append([capfirst(proof.label), missing])
    text = "Ce dossier est incomplet." if proofs.gaps else "Ce dossier est complet."
    if not _get_charter_in_force(session):
        text += "\nAucun dossier de financement n’était en vigueur le premier jour de la session."
    yield _section(f"Au {french_date(today())}", text, ["Pièce", "Éléments manquants"], rows)


def _programme(session: CourseSession) -> Iterator[dict]:
    course = session.course
    hours = format_hours(session.hours)
    yield _section(course.public_title(), f"{course.provider.name}\n{hours}")
    texts = {
        "Créneaux": "\n".join(f"{slot} : {slot.venue.location_display}" for slot in session.slots.all()),
        "Objectifs": course.objectives,
        "Public": ", ".join(map(str, course.professions.all())) or "Tout professionnel.",
        "Prérequis": course.prerequisites or "Aucun.",
        "Programme": format_programme(course),
        "Méthodes pédagogiques": course.teaching_methods,
        "Évaluation": course.evaluation,
        "Accessibilité": course.accessibility_contact,
    }
    for heading, text in texts.items():
        if text.strip():
            yield _section(heading, text)


def _describe_convocation(registration: Registration, session: CourseSession) -> str:
    if registration.convocation:
        return registration.convocation
    if session.starts_at and registration.asked_at < session.starts_at:
        return "Aucune"
    return "Hors du site, ou sans inscription"


def _convocations(session: CourseSession) -> Iterator[dict]:
    """Yield when and how each participant was sent a convocation, then what the e-mail contains."""
    rows = [
        [
            registration.person or "Personne effacée",
            _describe_convocation(registration, session),
            french_date(registration.reminded_at) if registration.reminded_at else "",
            euros(registration.agreed_price) if registration.agreed_price else "Gratuit",
        ]
        for registration in get_expected_registrations(session).select_related("fee")
    ]
    text = _mention_attachment(session, SignedDocumentKind.CONVOCATIONS).strip()
    headings = ["Personne", "Convocation", "Dernier rappel", "Prix convenu"]
    yield _section("Personnes convoquées et dates d’envoi", text, headings, rows)
    course = session.course
    welcome_documents = WelcomeDocument.objects.filter(in_use=True)
    email_rows = [
        ["Formation", course.public_title()],
        ["Jours, heures et lieux", "\n".join(session.timetable.lines)],
        ["Prix", "Le prix convenu avec la personne, indiqué ci-dessus"],
        [
            "Documents d’accueil",
            ", ".join(welcome_document.title for welcome_document in welcome_documents) or "Aucun",
        ],
        ["Contact", course.contact_email],
    ]
    yield _section(
        "Contenu de l’e-mail",
        "D’après les informations enregistrées à ce jour.",
        ["Rubrique", "Texte"],
        email_rows,
    )


def _mention_attachment(session: CourseSession, kind: SignedDocumentKind) -> str:
    """Return a sentence that refers to the uploaded documents of a kind, or "" if there are none."""
    if not session.signed_documents.filter(kind=kind).exists():
        return ""
    return f"\nVoir aussi le document joint à la session : « {kind.label} »."


def _describe_proof(mark: AttendanceMark) -> str:
    duration = "" if mark.minutes is None else f"{mark.minutes} minutes"
    return ", ".join(filter(None, [mark.get_method_display(), duration, mark.reason]))


def _attendance(session: CourseSession) -> Iterator[dict]:
    """Yield the signature of each half-day, then every attendance mark and correction in order."""
    signatures = (
        SlotSignature.objects.filter(slot__session=session).select_related("slot").order_by("slot__day", "pk")
    )
    yield _section(
        "Signatures",
        "" if signatures else "Aucun créneau n’est signé.",
        ["Créneau", "Justificatif", "Présents", "Empreinte des présences"],
        [
            [signature.slot, signature.description, signature.present, signature.checksum[:16]]
            for signature in signatures
        ],
    )
    marks = AttendanceMark.objects.filter(slot__session=session).order_by("pk")
    rows = [
        [
            mark.registration.person or "Personne effacée",
            mark.slot,
            "présent" if mark.present else "absent",
            _describe_proof(mark),
            f"{french_date(mark.marked_at, 'j F Y à H:i')}, par {mark.marked_by or 'l’intervenant'}",
        ]
        for mark in marks.select_related("registration__person", "slot", "marked_by")
    ]
    yield _section(
        "Présences", "" if rows else "Aucune présence n’est enregistrée.", ATTENDANCE_HEADINGS, rows
    )


def _get_trainer_roles(session: CourseSession) -> dict[Trainer, str]:
    """Return the role of each trainer of the course's team or of the half-days, with documents prefetched."""
    team = {member.trainer_id: member.get_role_display() for member in session.course.team.teaching()}
    trainers = Trainer.objects.filter(Q(pk__in=team) | Q(slots__session=session)).distinct()
    trainers = trainers.select_related("person").prefetch_related("documents__trainer__person")
    return {trainer: team.get(trainer.pk, "Intervenant") for trainer in trainers}


def _trainers(session: CourseSession) -> Iterator[dict]:
    for trainer, role in _get_trainer_roles(session).items():
        qualifications = [
            f"{attachment.get_kind_display()} : {attachment.title}, {french_date(attachment.dated_on)}"
            for attachment in trainer.documents.all()
        ]
        paragraphs = [role, trainer.qualifications, trainer.presentation, *qualifications]
        yield _section(str(trainer), "\n".join(filter(None, paragraphs)))


def _get_charter_in_force(session: CourseSession) -> FundingCharter | None:
    """Return the charter that was in force when the session started."""
    if session.starts_at is None:
        return None
    signed = FundingCharter.objects.filter(
        course=session.course,
        published_at__lte=session.starts_at,
        valid_until__gte=timezone.localdate(session.starts_at),
    )
    return signed.exclude(document_checksum="").order_by("-published_at").first()


def _feedback(session: CourseSession) -> Iterator[dict]:
    """Yield the ratings and progress of participants, if enough answered, then the partner feedback."""
    for stage in (QuestionnaireStage.HOT, QuestionnaireStage.COLD):
        summary = feedback.get_feedback_summary(session, stage)
        intro = f"Questionnaires remplis : {summary.number}." if summary.number else NO_ANSWERS_MESSAGE
        if stage == QuestionnaireStage.HOT:
            intro += _mention_attachment(session, SignedDocumentKind.OPINIONS)
        yield _section(
            f"Avis des participants, {stage.label.lower()}", intro, ["Question", "Réponse"], summary.rows
        )
    answers = session.feedback_answers
    before = [answer.objective_ratings for answer in answers.filter(stage=QuestionnaireStage.BEFORE)]
    after = [answer.objective_ratings for answer in answers.filter(stage=QuestionnaireStage.HOT)]
    rows: list[list[object]] = [
        [progress.objective, localize(progress.before), localize(progress.after)]
        for progress in compute_objective_progress(before, after)
    ]
    text = (
        "Notes sur 5."
        if rows
        else "Moins de cinq réponses avant et après : les résultats ne sont pas affichés."
    )
    yield _section(
        "Acquis, évalués par les participants",
        text + _mention_attachment(session, SignedDocumentKind.LEVELS),
        ["Objectif", "Avant", "Après"],
        rows,
    )
    partner_opinions = PartnerOpinion.objects.filter(session=session).exclude(answered_at=None)
    rows = [
        [
            opinion.person or opinion.organisation or opinion.get_source_display(),
            f"{opinion.mark} sur 5",
            opinion.comment,
        ]
        for opinion in partner_opinions.select_related("person", "organisation")
    ]
    yield _section(
        "Intervenants et employeurs",
        "" if rows else NO_ANSWERS_MESSAGE,
        ["Auteur", "Note", "Suggestions"],
        rows,
    )


def _complaints(session: CourseSession) -> Iterator[dict]:
    """Yield the complaints and their follow-up, without the complainants' names."""
    rows = []
    for complaint in Complaint.objects.filter(session=session).prefetch_related("improvements"):
        if complaint.kind == complaint.Kind.VIOLENCE:
            subject = complaint.get_kind_display()
            follow_up = ""
        else:
            subject = complaint.subject
            follow_up = "\n".join(map(str, complaint.improvements.all()))
        if complaint.answered_on:
            status = f"Traitée le {french_date(complaint.answered_on)}"
        else:
            status = complaint.status_display
        rows.append([french_date(complaint.received_on), subject, status, follow_up])
    yield _section(
        "Signalements", "" if rows else "Aucune.", ["Reçue le", "Objet", "Réponse", "Suites"], rows
    )


#: The generated documents: {name in the URL: (title, function that yields the sections)}.
GENERATED_DOCUMENTS = {
    "sommaire": ("Sommaire", _summary),
    "programme": ("Programme", _programme),
    "convocations": ("Convocations", _convocations),
    "presences": ("Présences enregistrées", _attendance),
    "intervenants": ("Intervenants", _trainers),
    "avis": ("Avis et évaluations", _feedback),
    "reclamations": ("Réclamations", _complaints),
}
