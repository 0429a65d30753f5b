import type { Phrase } from '#scenes/frames'

export function createPhrase(key: string, params?: Phrase['params']): Phrase {
  return { key: `scene.etcdctl.${key}`, params }
}
