"""What the direction of the network follows: agreements, projects, readings, publications that are due."""
