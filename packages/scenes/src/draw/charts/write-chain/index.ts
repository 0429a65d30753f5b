/** From a Deployment to running pods. Each writer sits beside the row that it writes, so the arrows form a zigzag. */
import type { ChartRenderers } from '../index.ts'
import { drawBoardTab, drawNoticeBoard } from '../notice-board.ts'
import { addArrows } from './arrows.ts'
import { addCards } from './cards.ts'
import { getLayout } from './layout.ts'
import { findActiveRow } from './step.ts'
import { addWriters } from './writers.ts'

export const WRITE_CHAIN_RENDERER: ChartRenderers['write-chain'] = {
  draw(canvas, chart, { translate }) {
    const layout = getLayout(canvas.isPortrait)
    const tab = drawBoardTab(layout.board, translate({ key: 'scene.writer.kube-apiserver' }))
    canvas.add('board/tab', tab.box, tab.shapes)
    canvas.add('board', layout.board, drawNoticeBoard(layout.board))

    const step = { canvas, chart, layout, activeRow: findActiveRow(chart) }
    addCards(step)
    addArrows(step)
    addWriters(step)
  },

  describe({ stage, owners, pods }, { translate }) {
    const params = {
      name: owners[0]!.name,
      replicas: owners.at(-1)!.replicas,
      pods: pods.map(({ name }) => name).join(', '),
      nodes: pods.map(({ node }) => node).join(', '),
    }
    return translate({ key: `scene.chart.chain.alt.${stage}`, params })
  },
}
