"""Registrations for the network's training sessions: seats, waiting list, attendance and certificates.

The main models are Registration, SignUpTerms, AttendanceMark, Certificate and FeedbackAnswer; the actions are
in services/. Every action locks the session row before it counts seats. Each seat also has a number that is
unique in the database, so a forgotten lock raises an error instead of giving a seat twice.
services/waiting_list.py defines the order of the waiting list.

A seat needs room in its session and in its kind of ticket (`count_open_seats()`), and only staff exceed a
limit. The price is read once, and kept as `Registration.agreed_price`. A booking changes through
`change_choices()` or `correct_registration()`, after which `reissue_documents()` corrects its documents.

A guest's form is kept as a `SignUpRequest` until the e-mailed link is confirmed. No person is read or written
before, so the form reveals nothing. The author of an order has proved only their own address, so its page and
documents print `Registration.ordered_name` and nothing of the record. A large order is moderated rather than
refused, and no free text of an order is e-mailed.

An event for patients or for everyone asks only for a name and an address. The people whom it creates are left
out of `Person.objects.in_address_book()`, and erased three months later.
"""
