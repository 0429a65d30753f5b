/** The step at which the talk's cluster rests, with three pods: where tasks begin, and scenes without a cluster. */
export const atRest = 'the-board/2'
