import type { Translate } from '#client/translate'
import type { SceneLayout } from './layout.ts'
import type { TimedMessage } from './message-order.ts'

/** What every element of the cluster view needs to know about the step that is being drawn. */
export interface ClusterStep {
  layout: SceneLayout
  messages: readonly TimedMessage[]
  /** Who writes, sends a request or is notified, in order. */
  activeIds: readonly string[]
  /** In px. */
  viewWidth: number
  translate: Translate
}
