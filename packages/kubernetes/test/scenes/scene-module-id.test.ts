import { posix } from 'node:path'
import { expect, it } from 'vitest'
import { OWN_WATCHES } from '../../../components/test/watch/own-watches.ts'
import { getSceneModuleId } from '../../src/vite/scenes-plugin.ts'

const getId = (input: object) => getSceneModuleId({ name: 'etcd-watch', input: JSON.stringify(input), language: 'en' })

it('names a shared chunk after the scene, however long its input is', () => {
  expect(posix.basename(getId(OWN_WATCHES.long))).toBe('etcd-watch')
})

it('fits in a URL, and differs for each input', () => {
  const ids = ['a', 'b'].map(letter => getId({ files: { 'a.yaml': letter.repeat(100_000) } }))
  expect(ids[0]!.length).toBeLessThan(100)
  expect(ids[0]).not.toBe(ids[1])
})

it('survives the URL decoding of the dev server', () => {
  const id = getId({ writes: ['kubectl annotate pod a load=50%'] })
  expect(decodeURI(id)).toBe(id)
})
