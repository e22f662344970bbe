"""What the region lacks: who lives far from which care, and the register of needs put to the authority."""
