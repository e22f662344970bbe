"""The command that loads the demo. It loads only once, so it is safe to run at every start."""

from django.core.management.base import BaseCommand, CommandError

from cms.core.demonstration import DEMO_PASSWORD
from cms.core.errors import BusinessRuleError
from cms.ops.installation.progress import StepReporter
from cms.ops.installation.quiet import suppress_info_logs
from cms.site.pages.restrictions.team_collections import prepare_collections
from demo.association.people.staff import ESPACE_SIGN_INS, STAFF_SIGN_INS
from demo.loading import Outcome, load_demonstration


class Command(BaseCommand):
    help = "Charge le réseau de démonstration dans une installation vide (DEMO=1)."

    def handle(self, **options):
        steps = StepReporter()
        announce = steps.begin if options["verbosity"] else None
        try:
            with suppress_info_logs():
                outcome = load_demonstration(announce=announce)
        except BusinessRuleError as error:
            raise CommandError(str(error)) from None
        prepare_collections()
        steps.end()
        if not options["verbosity"]:
            return
        self.stdout.write(outcome.value)
        if outcome in (Outcome.LOADED, Outcome.PRESENT):
            self.stdout.write(f"Comptes (mot de passe : {DEMO_PASSWORD}) :")
            for purpose, email in [*STAFF_SIGN_INS, *ESPACE_SIGN_INS]:
                self.stdout.write(f"  {email:30}{purpose}")
