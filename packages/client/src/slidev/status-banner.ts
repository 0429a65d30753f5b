const BANNER_COLOURS = {
  notice: 'background: var(--raised); color: var(--ink)',
  failure: 'background: var(--failure); color: var(--failure-ink)',
}

/** Shows a status banner, replacing any with the same `id`. An empty text removes it. */
function showBanner(id: string, text: string, isFailure: boolean, className: string, positionCss: string): void {
  document.getElementById(id)?.remove()
  if (text === '') return
  const banner = document.createElement('div')
  banner.id = id
  banner.className = className
  banner.setAttribute('role', isFailure ? 'alert' : 'status')
  banner.textContent = text
  banner.style.cssText =
    `${positionCss}; padding: 8px 16px; font: ${isFailure ? 16 : 14}px/1.4 var(--font-mono, monospace); ` +
    `${BANNER_COLOURS[isFailure ? 'failure' : 'notice']}; white-space: pre-wrap; overflow-wrap: anywhere`
  document.body.append(banner)
}

/** Shows a banner along the bottom of the window. */
export function showFooterBanner(id: string, text: string): void {
  showBanner(
    id,
    text,
    false,
    'foot-line',
    'position: fixed; inset: auto 0 0; z-index: 1000; border-top: 1px solid var(--line)',
  )
}

/** Shows a banner above the presenter view, without covering its timer or toolbar (viewer-layout.css). */
export function showPresenterBanner(id: string, text: string, isFailure: boolean): void {
  showBanner(
    id,
    text,
    isFailure,
    'presenter-line',
    'max-height: 30vh; overflow: auto; border-bottom: 1px solid var(--line)',
  )
}
