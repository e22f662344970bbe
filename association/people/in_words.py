"""What tells a person from their namesakes, in one line. Read people by Person.objects.with_main_post()."""


def professions(person):
    return ", ".join(str(profession) for profession in person.professions.all())


def with_doubt(person, words):
    """The words, after « Identité non vérifiée » if the network never recognised the person."""
    return " · ".join(filter(None, ("Identité non vérifiée" if person.is_unrecognised else "", words)))


def with_work(person):
    """« Anne Martin · Infirmier · CH d’Albi »."""
    words = filter(None, (str(person), professions(person), person.main_organisation))
    return with_doubt(person, " · ".join(words))


def with_work_and_address(person):
    return " · ".join(filter(None, (with_work(person), person.preferred_email)))
