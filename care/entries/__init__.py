"""What every directory shares."""
