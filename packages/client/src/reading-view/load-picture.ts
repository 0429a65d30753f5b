import type { StepPlayer, StepView } from '../picture-steps.ts'
import extension from '#extension/reading'
import { scopeDrawingIds } from '../diagram/drawing-ids.ts'
import { showDrawingState } from '../diagram/drawing-states.ts'
import { PRELOAD_MARGIN } from './wait-for-player.ts'

export const narrowScreen = matchMedia('(max-width: 640px)')

let loadedStyles: Promise<unknown> | undefined

/** Inserted before the page's styles, which override these. */
function loadStyles(href: string): Promise<unknown> {
  return (loadedStyles ??= new Promise((resolve, reject) => {
    const link = Object.assign(document.createElement('link'), { rel: 'stylesheet', href })
    link.addEventListener('load', resolve)
    link.addEventListener('error', () => {
      loadedStyles = undefined
      reject(new Error(`Failed to load ${href}`))
    })
    document.querySelector('style')!.before(link)
  }))
}

function mountFrames(container: HTMLElement, frames: string[]): StepView {
  // Two figures may load the same file.
  const scope = `player-${[...document.querySelectorAll('.picture')].indexOf(container)}`

  return {
    show(step) {
      // A drawing's steps are its clicks, and each frame has all of its parts.
      const drawing = container.querySelector<SVGElement>(':scope > .svg-drawing')
      if (drawing) {
        drawing.toggleAttribute('data-stepping', true)
        showDrawingState(drawing, step)
      } else {
        container.innerHTML = scopeDrawingIds(frames[step]!, scope)
      }
    },
  }
}

function getUrl(figure: HTMLElement): string {
  const isPortrait = narrowScreen.matches && figure.querySelector('[data-portrait]')
  return `scenes/${figure.dataset.file}.${isPortrait ? 'portrait' : 'wide'}.json`
}

/** Mounts a picture when it approaches the viewport, and again when the screen rotates. */
export function loadPicture(
  player: StepPlayer,
  stylesUrl: string | undefined,
  onMounted: (view: StepView) => void,
): void {
  const { figure } = player
  const container = figure.querySelector<HTMLElement>('.picture')!
  let loadedUrl: string | undefined

  async function load(): Promise<void> {
    const url = getUrl(figure)
    if (url === loadedUrl) return

    const [file, sceneView, feedback] = await Promise.all([
      fetch(url).then((response): Promise<unknown> => response.json()),
      figure.matches('.scene') ? extension.loadSceneView?.() : undefined,
      figure.querySelector('.feedback') && import('./show-feedback.ts'),
      stylesUrl && loadStyles(stylesUrl),
    ])
    if (url !== getUrl(figure) || url === loadedUrl) return

    loadedUrl = url
    onMounted(sceneView?.mountScene(container, file, player) ?? mountFrames(container, file as string[]))
    feedback?.setupChoiceFeedback(figure)
  }

  const observer = new IntersectionObserver(entries => entries.at(-1)!.isIntersecting && void load(), {
    rootMargin: PRELOAD_MARGIN,
  })
  observer.observe(figure)
  narrowScreen.addEventListener('change', () => loadedUrl && void load())
  // Retries a request that failed.
  figure.addEventListener('click', () => void load())
}
