import { expect, it } from 'vitest'
import { findUnstrippedManifests } from '../../../packages/kubernetes/src/deck/check-manifest-props.ts'
import { findSceneTags } from '../../../packages/kubernetes/src/vite/find-scene-tags.ts'

const FILES = `:files="{ 'db.yaml': '{ kind: Secret, stringData: { password: hunter2 } }' }"`

function listWarnings(commands: string): string[] {
  const markup = `<SchedulerDecision ${FILES} :commands="${commands}" />`
  return findSceneTags(markup).flatMap(tag => findUnstrippedManifests(tag, markup).map(({ message }) => message))
}

it('warns if a variable makes a lab publish a Secret', () => {
  expect(listWarnings('commands')).toEqual([expect.stringContaining('so "files" is published whole')])
  expect(listWarnings(`['kubectl apply -f db.yaml']`)).toEqual([])
})
