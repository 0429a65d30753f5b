const ground = {
  notice: 'background: var(--raised); color: var(--ink)',
  failure: 'background: var(--failure); color: var(--failure-ink)',
}

/**
 * Writes a line on the page for the person who looks after the slides; an empty text takes it away. `id`:
 * one line each.
 */
function showLine(id: string, text: string, isFailure: boolean, className: string, place: string): void {
  document.getElementById(id)?.remove()
  if (text === '')
    return
  const line = document.createElement('div')
  line.id = id
  line.className = className
  line.setAttribute('role', isFailure ? 'alert' : 'status')
  line.textContent = text
  line.style.cssText = `${place}; padding: 8px 16px; font: ${isFailure ? 16 : 14}px/1.4 var(--font-mono, monospace); `
    + `${ground[isFailure ? 'failure' : 'notice']}; white-space: pre-wrap; overflow-wrap: anywhere`
  document.body.append(line)
}

/** Across the foot of the slides. */
export function showFootLine(id: string, text: string): void {
  showLine(
    id,
    text,
    false,
    'foot-line',
    'position: fixed; inset: auto 0 0; z-index: 1000; border-top: 1px solid var(--line)',
  )
}

/** Above the presenter's view, whose timer and toolbar stay in sight (slidev.css). */
export function showPresenterLine(id: string, text: string, isFailure: boolean): void {
  showLine(
    id,
    text,
    isFailure,
    'presenter-line',
    'max-height: 30vh; overflow: auto; border-bottom: 1px solid var(--line)',
  )
}
