import type { DecorationsExtension } from '#cli/extension'
import ActorMap from '../view/ActorMap.vue'

const extension: DecorationsExtension = { ActorMap }

export default extension
