/** The pod is scheduled as requested, so nothing on the slide is lost, and this is a notice. */
export const LIMIT_NOTICE = 'the API server refuses this manifest, because the request needs an equal limit'

/** The scene ends with the binding, which is right. */
export const OS_NOTICE =
  'the scheduler ignores os, so the kubelet would reject this pod. Select nodes by kubernetes.io/os'

/** The pods still appear where the scheduler put them. */
export const STEP_LIMIT_NOTICE = 'To see each decision, use fewer replicas or split the commands over two slides'

export function isSchedulerNotice(message: string): boolean {
  return [LIMIT_NOTICE, OS_NOTICE, STEP_LIMIT_NOTICE].some(notice => message.includes(notice))
}
