import type { Plugin } from 'vite'
import type { Patch } from './patches.ts'
import { PATCHES } from './patches.ts'

export function toIdPattern(file: string): RegExp {
  const path = file.replaceAll('.', '\\.').replace('*', '[^/?]+')
  // With a query, a Vue file is only one of its blocks.
  return new RegExp(file.endsWith('.vue') ? `/${path}$` : `/${path}(?:\\?|$)`)
}

export function applyPatches(code: string, id: string, patches: Patch[]): string {
  return patches
    .filter(([file]) => toIdPattern(file).test(id))
    .reduce((text, [, search, replacement]) => text.replace(search, () => replacement), code)
}

export function createPatchPlugin(name: keyof typeof PATCHES, { isRequired = false } = {}): Plugin {
  return {
    name: `podium:${name}`,
    enforce: 'pre',
    transform: {
      filter: { id: PATCHES[name].map(([file]) => toIdPattern(file)) },
      handler(code, id) {
        const patched = applyPatches(code, id, PATCHES[name])
        if (isRequired && patched === code) this.error(`${id} has changed: update "${name}" in Podium’s patches.ts`)
        return { code: patched, map: null }
      },
    },
  }
}
