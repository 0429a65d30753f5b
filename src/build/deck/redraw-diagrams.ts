/** Redraws the named diagrams whose `.mmd` file has changed, and returns warnings about those that failed. */
export async function redrawChangedDiagrams(): Promise<string[]> {
  const { isEdited, listDiagramSources } = await import('../../diagrams/find-stale-diagrams.ts')
  const changed = listDiagramSources().filter(isEdited)
  if (changed.length === 0) return []
  const { drawNamedDiagrams } = await import('./draw-named-diagrams.ts')
  const problems = await drawNamedDiagrams(changed).catch((error: Error) => [
    `${changed[0]!.name}.mmd: can't be drawn: ${error.message.split('\n')[0]}`,
  ])
  return problems.map(problem => `${problem}. The slide keeps its previous drawing`)
}
