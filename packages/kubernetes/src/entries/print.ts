import type { Component } from 'vue'
import type { PrintExtension } from '#cli/extension'
import type { SceneData } from '#scenes/register'

const extension: PrintExtension = {
  components: {
    ...import.meta.glob<Component>('../../../../components/**/*.vue', { import: 'default' }),
    ...import.meta.glob<Component>('../../../../talk/components/illustrations/*.ts', { import: 'default' }),
  },
  async registerScenes(scenes) {
    if (scenes.length === 0) return
    const { registerScene } = await import('#scenes/register')
    for (const { name, input, data } of scenes) registerScene({ name, input }, data as SceneData)
  },
}

export default extension
