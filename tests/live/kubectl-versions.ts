/**
 * Where kubectl 1.36 speaks otherwise than 1.34, which is what package archives have.
 * The words are the client's own, whatever the cluster answers; each is brought to what both versions have.
 */
const differences: readonly [words: RegExp, both: string][] = [
  // Only 1.34 says these.
  [/^ *creationTimestamp: null\n/gm, ''],
  [/^ *Kube-Proxy Version:.*\n/gm, ''],
  [/cannot delete cannot delete /g, 'cannot delete '],
  // Only 1.36 says these.
  [/^Warning: resource \S+ was previously managed with 'kubectl apply'\. Rolling back .*\n?/gm, ''],
  [/^Warning: resource \S+ is missing the kubectl\.kubernetes\.io\/last-applied-configuration annotation .*\n?/gm, ''],
  [/^Warning: version difference between client .*\n?/gm, ''],
  [/(" (?:force )?deleted) from \S+ namespace/g, '$1'],
  [/spec\.\w+\{[\w.-]+\}: /g, ''],
  [/(container \S+ is not valid for pod \S+) out of: .*/g, '$1'],
  [/,kyaml,/g, ','],
  // Each has its own name for it.
  [/^ *(?:ConfigMapOptional|Optional):.*\n/gm, ''],
]

const events = /^Events:.*\n(?:[ \t].*\n?)*/gm

/** An answer in the words that both versions have. */
export function inBothVersions(text: string): string {
  // Of several objects described together only the older one tells events.
  const several = (text.match(/^Name: /gm)?.length ?? 0) > 1
  return differences.reduce(
    (all, [words, both]) => all.replaceAll(words, both),
    several ? text.replaceAll(events, '') : text,
  )
}
