"""The jobs that empty the trash and that prepare the home page of administrators."""

from cms.backoffice.home import store_overviews
from cms.backoffice.trash.services import purge_expired_trash
from cms.ops.jobs.registry import periodic


@periodic(
    "purge_trash", label="Suppression des éléments dans la corbeille depuis trente jours", cron="0 5 * * *"
)
def purge_trash():
    purge_expired_trash()


periodic("home_overviews", label="Calcul des chiffres de la page d’accueil", cron="*/5 * * * *")(
    store_overviews
)
