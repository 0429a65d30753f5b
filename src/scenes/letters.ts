/**
 * Pods by ear. Upstream calls them `web-5cc9cc9585-fvqk5`;
 * whoever listens follows A, B and C. A pod has the same letter in every scene:
 * the talk's first three as they stand from left to right, the others in the order in which they are written, those of
 * its other Deployment from S on.
 */
export const webPods = [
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
export const shopPods = ['gk9dl', 'b4kzt', 'tq2zx', '6qq95', 'lfd4w', 'j7mrh', '84t6m']
/** The new pod that takes the place of one whose node is lost. */
export const fresh = 'h6znr'

const letterAt = (at: number) => String.fromCharCode(65 + at)
const letters: ReadonlyMap<string, string> = new Map([
  ...webPods.map((name, at): [string, string] => [name, 'BCADEFGHIJKLM'[at]!]),
  [fresh, 'N'],
  ...shopPods.map((name, at): [string, string] => [name, letterAt(at + 18)]),
])

/**
 * What a pod is called in the talk, by the end of its name: `B` for `fvqk5`. One that isn't the talk's keeps its name.
 */
export function heard(name: string): string {
  return letters.get(name) ?? name
}

/**
 * Gives letters to pods whose names were drawn by chance, in the order in which they come; who has one keeps it.
 *
 * @param names ends of names, in that order
 * @param known who has a letter already: it gets longer in place
 */
export function giveLetters(names: readonly string[], known: Map<string, string>): void {
  const taken = new Set(known.values())
  for (const name of names.filter(each => !known.has(each))) {
    let letter = heard(name)
    for (let at = 0; letter === name || taken.has(letter); at++)
      letter = at < 26 ? letterAt(at) : `${letterAt(Math.floor(at / 26) - 1)}${letterAt(at % 26)}`
    taken.add(letter)
    known.set(name, letter)
  }
}
