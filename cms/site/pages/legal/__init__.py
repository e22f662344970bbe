"""The pages that the law requires: legal notice, privacy and accessibility statement."""
