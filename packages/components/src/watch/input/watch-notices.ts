/** The slide has a banner for each of these, so they are notices, not warnings. */
export const STALL_NOTICES = {
  provisioner:
    'not modelled: a volume provisioner, so the claim stays unbound. Create a matching PersistentVolume in setup',
  election: 'not modelled: the Leases of the scheduler and the controllers. Create and patch a Lease with kubectl',
  cloud: 'not modelled: a cloud load balancer, so the Service gets no external IP',
  metrics: 'not modelled: metrics other than CPU utilization, so the autoscaler only enforces its bounds. Scale on CPU',
  admission:
    'not modelled: evictions for a critical pod, or endless rejections, so a pod stays Pending. Make it fit its node',
}

export type Stall = keyof typeof STALL_NOTICES

export const SILENCE_NOTICE = 'so no watcher receives an event. Check the selectors and namespaces'

export const OFFLINE_NOTICE =
  'this closes only the watch of the panel, so its component keeps writing. To stop the component, use a stop command'

/** A word that is also in one of the input's Secrets is masked, so it can be any word. */
export function isWatchNotice(message: string): boolean {
  const words = message.split(' ')
  const isEnding = (notice: string[]) =>
    words.slice(-notice.length).every((word, index) => word === notice[index] || word.includes('***'))

  return [OFFLINE_NOTICE, SILENCE_NOTICE, ...Object.values(STALL_NOTICES)].some(notice => isEnding(notice.split(' ')))
}
