import { expect, it } from 'vitest'
import { setDefaultNotesSize } from '../../src/slidev/notes-panel-size.ts'

function createStorage(entries: Record<string, string> = {}) {
  const store = new Map(Object.entries(entries))
  return {
    store,
    localStorage: {
      getItem: (name: string) => store.get(name) ?? null,
      setItem: (name: string, value: string) => store.set(name, value),
    } as unknown as Storage,
  }
}

it('gives the notes a third of the width and more than half of the height', () => {
  const { store, localStorage } = createStorage()
  setDefaultNotesSize({ innerWidth: 1440, innerHeight: 900, localStorage })
  expect([...store.values()].map(Number)).toEqual([475, 504])
})

it('keeps a size that the presenter has chosen', () => {
  const { store, localStorage } = createStorage({ 'slidev-presenter-notes-width': '300' })
  setDefaultNotesSize({ innerWidth: 1440, innerHeight: 900, localStorage })
  expect(store.get('slidev-presenter-notes-width')).toBe('300')
})
