"""Messages of the direction."""

from cms.outbox import kinds

kinds.register("steering.reminder", "Échéance, tâche confiée ou texte à lire")
