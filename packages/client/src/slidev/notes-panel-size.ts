/**
 * Sizes the notes panel relative to the window, since Slidev's 360 × 280 px is too small to read at arm's length. A
 * size that the presenter chose, which Slidev stores under the same keys, is kept.
 */
export function setDefaultNotesSize({
  innerWidth,
  innerHeight,
  localStorage,
}: Pick<Window, 'innerWidth' | 'innerHeight' | 'localStorage'>): void {
  const defaults = {
    'slidev-presenter-notes-width': Math.min(560, Math.max(360, Math.round(innerWidth * 0.33))),
    'slidev-presenter-notes-row-size': Math.max(280, Math.round(innerHeight * 0.56)),
  }
  for (const [name, size] of Object.entries(defaults)) {
    if (localStorage.getItem(name) === null) localStorage.setItem(name, String(size))
  }
}
