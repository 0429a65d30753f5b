/** Only for a drawing of 0.13.0 that a user has kept. */
import { getColour, red } from '#kubernetes/drawing'

export const kubelet = getColour('kubelet')
export const scheduler = getColour('kube-scheduler')

/** The blocks of the example's pods: placed, on trial and refused. */
export const mine = { fill: kubelet }
export const tried = { fill: getColour('kubelet', 'soft'), stroke: kubelet, dash: '8 5' }
export const refused = { fill: getColour('failure', 'soft'), stroke: red, dash: '8 5' }
export const onMine = getColour('kubelet', 'on')
