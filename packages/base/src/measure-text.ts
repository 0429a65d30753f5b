/**
 * Inter's character widths at 18 px and weight 650, in thousandths of an em, measured in a browser. Slides load this
 * file, so it doesn't use the compiler's large table, whose widths would also move line breaks.
 */
const CHARACTER_WIDTHS = new Map(
  Object.entries({
    ' \u00A0\u202F': 239,
    'ijlîI': 262,
    "’,.:;!|·'": 306,
    'ftï()[]': 355,
    'r/': 400,
    '1': 418,
    '-_': 463,
    '“”«»': 540,
    'sz?*"': 550,
    'xkacçàâ': 570,
    'eéèêëvyF': 585,
    'hnuûùüo7ôLJ': 605,
    'bdgpq2É5': 616,
    '03689': 640,
    'PRSTBZE+=<>$×#': 650,
    '4&': 667,
    'KXY': 712,
    'CDUAÀVGHN': 740,
    'OQ': 767,
    'w': 836,
    'mM…': 905,
    '%→—œ': 990,
    'W': 1041,
  }).flatMap(([characters, width]) => [...characters].map(character => [character, width / 1000] as const)),
)

const RE_FULL_WIDTH = /[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]/u

// In em.
const DEFAULT_CHARACTER_WIDTH = 0.62
const LETTER_SPACING = -0.01

/** Estimates a line's width in px, to about 2%. `weight` is a CSS font weight. */
export function measureText(text: string, size = 18, weight = 650): number {
  let widthInEm = 0
  for (const character of text) widthInEm = widthInEm + getCharacterWidth(character) + LETTER_SPACING

  return widthInEm * size * getWeightScale(weight)
}

function getCharacterWidth(character: string): number {
  return CHARACTER_WIDTHS.get(character) ?? (RE_FULL_WIDTH.test(character) ? 1 : DEFAULT_CHARACTER_WIDTH)
}

/** The width of text at a font weight, relative to the weight that was measured. */
function getWeightScale(weight: number): number {
  if (weight < 600) return 0.975
  return weight > 680 ? 1.01 : 1
}
