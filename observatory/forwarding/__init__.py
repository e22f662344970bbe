"""What the network passed on to the regional health agency (ARS) or the national cancer institute (INCa)."""
