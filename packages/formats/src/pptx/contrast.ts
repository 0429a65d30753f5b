import { getContrastRatio } from '#unfold/colors'

/** Returns WCAG's ratio for two `RRGGBB` colours. */
export function getContrast(a: string, b: string): number {
  return getContrastRatio(`#${a}`, `#${b}`)
}

/** Returns the one that stands out more against a colour. */
export function chooseBlackOrWhite(color: string): string {
  return getContrast('FFFFFF', color) > getContrast('000000', color) ? 'FFFFFF' : '000000'
}
