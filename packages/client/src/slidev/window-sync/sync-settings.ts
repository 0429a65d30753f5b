/** Reads the sync settings in Slidev's menu. */
import type { RouteLocationNormalized as Route } from 'vue-router'
import { syncDirections } from '@slidev/client/state/storage.ts'
import { isPresenterRoute } from './position-routes.ts'
import { isLocalhost } from './transport.ts'

/** Whether actions in this window apply to all windows. On other machines, only the presenter view can lead. */
export function canLead(route: Route): boolean {
  const { presenterSend, viewerSend } = syncDirections.value
  return isPresenterRoute(route) ? presenterSend : viewerSend && isLocalhost
}

/** Whether this window follows the others. */
export function canFollow(route: Route): boolean {
  const { presenterReceive, viewerReceive } = syncDirections.value
  return isPresenterRoute(route) ? presenterReceive : viewerReceive
}
