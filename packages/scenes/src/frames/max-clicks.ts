/** The most clicks that a scene block may have. */
export const MAX_CLICKS = 20
