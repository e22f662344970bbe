"""An example of a network's own app: the equipment that it lends to professionals."""
