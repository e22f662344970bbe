"""The training catalogue: courses, their sessions, trainers and providers, and training needs.

The main models are Course, CourseSession (made of half-day SessionSlots), Trainer, TrainingProvider and
TrainingNeed. services.py holds the write operations, and offer.py builds what CataloguePage displays.

The website shows a course's title, objectives, themes, professions, team and funding as they were signed in
its funding charter. It shows the current summary, price and dates.

An event with sign-up is a Course of the kind EVENT, which appears in the agenda and not in the catalogue.
Figures about training therefore start from `Course.objects.training()` or
`CourseSession.objects.network_training()`. A new view of courses, sessions or registrations passes its rows
through `filter_allowed()`, or sets a plain `ModelPermissionPolicy` (see event_access.py).

A course of the network that has a single session is one record on screen, with one form
(`backoffice/event_form.py`).
"""
