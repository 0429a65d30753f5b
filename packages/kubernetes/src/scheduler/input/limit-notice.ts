/** The pod is scheduled as requested, so nothing on the slide is lost, and this is a notice. */
export const LIMIT_NOTICE = 'the API server refuses this manifest, because the request needs an equal limit'
