/** In px of the slide canvas. */
export const VIEW_SIZE = { width: 868, height: 366 } as const

/** The view plus its caption. */
export const SCENE_SIZE = { width: 868, height: 434 } as const
