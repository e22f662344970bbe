"""Working groups: their members, meetings, documents and statistics.

The main models are WorkingGroup, GroupRole, GroupMeeting and Invitee, which are changed through services/.
Staff use the views of backoffice/, and members and leads those of espace/. A group is active or suspended
during each StatusPeriod, and closed when no period covers the date.

In Mon espace, `WorkingGroup.objects.visible_to(user)` gives the groups in which the user has a role today
other than guest, and `led_by(user)` those that they lead. A former member can no longer read anything of a
group. A guest can read only the meeting to which they are invited.

Staff and leads share the form, the rule and the e-mail of each operation. A lead cannot change the past, a
lead's role or a suspended group, and has a daily limit of e-mails. Nor can a lead search the directory: they
name somebody by an exact address or RPPS number, and unknown, unaffiliated and shared addresses get the same
answer. With a name too they add anybody, and a new record awaits the staff's confirmation.

An ordinary meeting costs three e-mails: the date poll, the invitation and the minutes. Anything else is sent
on request. Uploaded minutes are published as they are, and are not searched for a person's name.
"""
