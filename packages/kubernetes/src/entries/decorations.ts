import type { DecorationsExtension } from '../../../cli/src/extension.ts'
import ActorMap from '../view/ActorMap.vue'

const extension: DecorationsExtension = { ActorMap }

export default extension
