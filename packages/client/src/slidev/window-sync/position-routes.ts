import type { RouteLocationNormalized as Route, RouteLocationRaw } from 'vue-router'
import type { SlidePosition } from '../../shared/talk-position.ts'

export function isPresenterRoute({ name }: Route): boolean {
  return name === 'presenter'
}

/** Whether the URL asked presenter mode for one slide. `/presenter/` doesn't, although it redirects to the first. */
export function isPresenterSlideUrl(route: Route): boolean {
  return (route.redirectedFrom ?? route).name === 'presenter'
}

/** Returns a route's position, or undefined for print routes and pages without a slide. */
export function toPosition({ name, params, query }: Route, slideNames: string[]): SlidePosition | undefined {
  if ((name !== 'play' && name !== 'presenter') || 'print' in query) return undefined

  const no = String(params.no)
  return {
    slide: slideNames.includes(no) ? no : (slideNames[Number(no) - 1] ?? no),
    steps: Number(query.clicks) || 0,
  }
}

/** Returns the route for a position, keeping the window's current view. */
export function toRoute({ slide, steps }: SlidePosition, current: Route): RouteLocationRaw {
  return {
    path: isPresenterRoute(current) ? `/presenter/${slide}` : `/${slide}`,
    query: { ...current.query, clicks: steps || undefined },
    replace: true,
  }
}
