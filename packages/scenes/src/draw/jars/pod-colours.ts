import type { PodColour } from './jar-types.ts'
import { getColour, paper, raised, soft } from '../shapes.ts'

export const DEFAULT_POD_COLOUR: PodColour = {
  solid: getColour('kubelet'),
  tint: getColour('kubelet', 'soft'),
  on: getColour('kubelet', 'on'),
}

/** For pods that the story isn't about. */
export const NEUTRAL_POD_COLOUR: PodColour = { solid: soft, tint: raised, on: paper }

/** Red and green are left out, because they are verdicts. */
const PALETTE = [DEFAULT_POD_COLOUR, ...['teal', 'pink', 'blue', 'orange', 'yellow'].map(createColour)]

function createColour(hue: string): PodColour {
  const solid = `var(--text-${hue})`
  return { solid, tint: `color-mix(in srgb, ${solid} 10%, ${paper})`, on: paper }
}

/** Gives each owner, or each version of one, a colour in the order of its first appearance. The seventh repeats the first. */
export function assignPodColours(owners: readonly string[]): Map<string, PodColour> {
  return new Map([...new Set(owners)].map((owner, index) => [owner, PALETTE[index % PALETTE.length]!]))
}
