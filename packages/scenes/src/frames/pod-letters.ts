/**
 * Listeners follow A, B and C more easily than `web-5cc9cc9585-fvqk5`, so each pod has a letter, the same in every
 * scene. The first three are lettered from left to right, the rest in creation order. The `shop` pods start at S.
 */
export const WEB_POD_SUFFIXES = [
  'fvqk5',
  '8xgrh',
  'bhr6v',
  'n4r6l',
  'mkhjv',
  'f5nfc',
  'qrh58',
  'w795p',
  'xtncs',
  'pf4ks',
  'k7qlt',
  'bgbh2',
  'x7w2d',
]
export const SHOP_POD_SUFFIXES = ['gk9dl', 'b4kzt', 'tq2zx', '6qq95', 'lfd4w', 'j7mrh', '84t6m']
/** The pod that replaces the one on the lost node. */
export const REPLACEMENT_POD_SUFFIX = 'h6znr'

const LETTER_COUNT = 26
const CODE_OF_A = 65

/** A to Z, then AA. */
export function toLetter(index: number): string {
  const prefix = index < LETTER_COUNT ? '' : toLetter(Math.floor(index / LETTER_COUNT) - 1)
  return prefix + String.fromCharCode(CODE_OF_A + (index % LETTER_COUNT))
}

const POD_LETTERS: ReadonlyMap<string, string> = new Map([
  ...WEB_POD_SUFFIXES.map((name, index): [string, string] => [name, 'BCADEFGHIJKLM'[index]!]),
  [REPLACEMENT_POD_SUFFIX, 'N'],
  ...SHOP_POD_SUFFIXES.map((name, index): [string, string] => [name, toLetter(index + 18)]),
])

/** Returns the letter for a pod's name suffix: `B` for `fvqk5`. An unknown suffix is returned unchanged. */
export function getPodLetter(name: string): string {
  return POD_LETTERS.get(name) ?? name
}

/**
 * Assigns letters to pods with random names, in order. Existing letters don't change.
 * @param names name suffixes
 * @param known letters by suffix; updated in place
 */
export function assignPodLetters(names: readonly string[], known: Map<string, string>): void {
  const used = new Set(known.values())
  for (const name of names.filter(each => !known.has(each))) {
    let letter = getPodLetter(name)
    for (let index = 0; letter === name || used.has(letter); index++) letter = toLetter(index)
    used.add(letter)
    known.set(name, letter)
  }
}
