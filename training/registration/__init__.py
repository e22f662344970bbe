"""Registrations for the network's training sessions: seats, waiting list, attendance and certificates.

The main models are Registration, SignUpTerms, AttendanceMark, Certificate and FeedbackAnswer; the actions are
in services/. Every action locks the session row before it counts seats. Each seat also has a number that is
unique in the database, so a forgotten lock raises an error instead of giving a seat twice.
services/waiting_list.py defines the order of the waiting list.
"""
