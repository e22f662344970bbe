"""Whatever is signed: with whom, until when, by which decision. An appointment is one too."""
