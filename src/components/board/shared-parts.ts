import type { Drawing, Part } from './draw/drawing.ts'

/** Parts that stay the same from step to step, written once; each step names its own by their places in `all`. */
export function sharedParts(drawings: readonly Drawing[]): { all: Part[], ofSteps: number[][] } {
  const places = new Map<string, number>()
  const ofSteps = drawings.map(({ parts }) => parts.map((part) => {
    const text = JSON.stringify(part)
    places.set(text, places.get(text) ?? places.size)
    return places.get(text)!
  }))
  return { all: [...places.keys()].map(text => JSON.parse(text)), ofSteps }
}
