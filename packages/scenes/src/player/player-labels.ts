import type { Translate } from '#client/translate'

/** The player's UI text. */
export interface PlayerLabels {
  label: string
  previous: string
  next: string
  play: string
  pause: string
  scrub: string
  speed: string
  /** Enters interactive mode. */
  live: string
  take: string
  /** `Step {step} of {count}`, with the placeholders unfilled. */
  position: string
}

export function getPlayerLabels(translate: Translate): PlayerLabels {
  const translateControl = (key: string) => translate({ key: `scene.controls.${key}` })
  return {
    label: translateControl('label'),
    previous: translateControl('previous'),
    next: translateControl('next'),
    play: translateControl('play'),
    pause: translateControl('pause'),
    scrub: translateControl('scrub'),
    speed: translateControl('speed'),
    live: translateControl('live'),
    take: translateControl('take'),
    position: translate({ key: 'scene.controls.position', params: { step: '{step}', count: '{count}' } }),
  }
}

/** `Step 3 of 10`; `step` counts from 0. */
export function formatPosition({ position }: PlayerLabels, step: number, count: number): string {
  return position.replace('{step}', String(step + 1)).replace('{count}', String(count))
}
