import type { Phrase } from '../../scenes/text-types.ts'

export function createPhrase(key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.etcdctl.${key}`, params }
}
