import type { DecorationsExtension } from '../../extension.ts'
import ActorMap from '../view/ActorMap.vue'

const extension: DecorationsExtension = { ActorMap }

export default extension
