"""The yearly confirmation of members' data, and the changes that members propose to it.

A ConfirmationCampaign has one Confirmation per member, a request that is answered on the member's page. A
ChangeProposal stores each new value with the one it would replace. Staff accept or decline each field, and a
value that has changed in the meantime is never overwritten without their seeing it.
"""
