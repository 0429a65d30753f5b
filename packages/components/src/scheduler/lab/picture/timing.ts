/** The timeline of a decision, in ms from the click. The table is filled in first, and then the pod moves. */
import { LEAD, TRIP } from '#scenes/charts'

export const POD_MOVES_AT = LEAD + TRIP
export const POD_LANDS_AT = POD_MOVES_AT + TRIP
