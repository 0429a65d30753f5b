import { expect, it } from 'vitest'
import { buildEditorDeck } from '../src/worker/build-deck.ts'
import { InputFiles } from '../src/worker/input-files.ts'

it.each([
  ['<!-- slide: scene node-lost -->', 'node-lost'],
  ['<!-- slide: recording shop.story -->', 'shop.story'],
  ["```scene\nkubectl get pods -o 'name' > a\n```", 'kubectl get pods -o &#39;name&#39; &#62; a'],
])('shows a labelled placeholder, not a divider, for %j', async (scene, label) => {
  const request = { source: `# Talk\n\n## Demo\n\n${scene}\n`, file: 'a.md', missing: '', notHere: '' }
  const { slides } = await buildEditorDeck(request, new InputFiles(), new Map())
  expect(slides[1]!.frontmatter.layout).toBe('picture')
  expect(slides[1]!.parts.picture).toContain(label)
})
