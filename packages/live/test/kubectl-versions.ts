/**
 * Client-side output differences between kubectl 1.36 and 1.34, the version that package archives have. Each is reduced
 * to what both print.
 */
const VERSION_DIFFERENCES: readonly [words: RegExp, both: string][] = [
  // Only in 1.34.
  [/^ *creationTimestamp: null\n/gm, ''],
  [/^ *Kube-Proxy Version:.*\n/gm, ''],
  [/cannot delete cannot delete /g, 'cannot delete '],
  // Only in 1.36.
  [/^Warning: resource \S+ was previously managed with 'kubectl apply'\. Rolling back .*\n?/gm, ''],
  [/^Warning: resource \S+ is missing the kubectl\.kubernetes\.io\/last-applied-configuration annotation .*\n?/gm, ''],
  [/^Warning: version difference between client .*\n?/gm, ''],
  [/(" (?:force )?deleted) from \S+ namespace/g, '$1'],
  [/spec\.\w+\{[\w.-]+\}: /g, ''],
  [/(container \S+ is not valid for pod \S+) out of: .*/g, '$1'],
  [/,kyaml,/g, ','],
  // Named differently in each version.
  [/^ *(?:ConfigMapOptional|Optional):.*\n/gm, ''],
]

const RE_EVENTS = /^Events:.*\n(?:[ \t].*\n?)*/gm

/** Removes the version-specific parts of kubectl's output. */
export function normalizeKubectlVersion(text: string): string {
  // Only 1.34 prints events when it describes several objects.
  const several = (text.match(/^Name: /gm)?.length ?? 0) > 1
  return VERSION_DIFFERENCES.reduce(
    (all, [pattern, replacement]) => all.replaceAll(pattern, replacement),
    several ? text.replaceAll(RE_EVENTS, '') : text,
  )
}
