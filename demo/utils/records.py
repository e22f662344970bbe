"""A helper to update the records that every new site starts with, such as settings and initial pages."""


def update_record(instance, **values):
    for name, value in values.items():
        setattr(instance, name, value)
    instance.save()
