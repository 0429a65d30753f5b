# The sections that have left the main talk, and the section that each followed. An adapted talk keeps one there if it
# inserts a section after it, or hides its new chapter.
desired-state: who-gets-up
control-plane-home: map-solutions
