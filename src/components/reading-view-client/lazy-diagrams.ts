const narrowScreen = matchMedia('(max-width: 640px)')

async function loadDiagram(figure: HTMLElement): Promise<void> {
  const { wide, portrait: narrow } = figure.dataset
  const svg = await fetch((narrowScreen.matches && narrow) || wide!).then(response => response.text())
  // The page's stylesheet provides the colours.
  figure.innerHTML = svg.replace(/<style>[\s\S]*?<\/style>/, '')
}

/** The deck config's diagrams are separate files that load as they approach the viewport. */
export function lazyLoadDiagrams(): void {
  const viewportObserver = new IntersectionObserver(
    (entries, observer) => {
      for (const { isIntersecting, target } of entries) {
        if (isIntersecting) {
          observer.unobserve(target)
          void loadDiagram(target as HTMLElement)
          narrowScreen.addEventListener('change', () => void loadDiagram(target as HTMLElement))
        }
      }
    },
    { rootMargin: '1200px' },
  )
  document.querySelectorAll('.drawing[data-wide]').forEach(figure => viewportObserver.observe(figure))
}
