import type { DecorationsExtension } from '#cli/extension'
import ActorMap from '../slide/ActorMap.vue'

const extension: DecorationsExtension = { ActorMap }

export default extension
