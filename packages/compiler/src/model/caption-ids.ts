import type { SlideConfig } from './deck-config.ts'

/**
 * Lists the IDs that a picture's captions can have, most specific first: `Name/value` for each prop, then `Name`. A
 * `view` is a picture of its own, so it shares no ID with its component.
 */
export function listCaptionIds({ component, diagram, scene, props = {} }: SlideConfig): string[] {
  if (scene) return [`Scene/${scene}`]
  if (diagram) return [`Diagram/${diagram}`]
  if (!component) return []
  if (typeof props.view === 'string') return [`${component}/${props.view}`]

  const variants = Object.values(props).filter(value => typeof value === 'string')
  return [...variants.map(variant => `${component}/${variant}`), component]
}
