"""The page of a member, which its representatives and contacts open by a personal link."""
