import { expect, it } from 'vitest'
import { renderPiece } from '../src/draw/drawing-pieces.ts'
import { cardHeight, drawCard } from '../src/draw/object-cards.ts'
import { listTextBounds } from './measure-marks.ts'

const PHONE_CARD = { x: 0, y: 0, w: 126, h: cardHeight.tall }

it.each(['10.96.200.208', '10.108.200.208'])('keeps %s inside a Service’s card on a phone', field => {
  const card = drawCard({ id: 'Service/shop', kind: 'Service', name: 'shop', field }, PHONE_CARD, false)
  const address = listTextBounds(renderPiece(card, 0).marks).find(({ text }) => text === field)!

  expect(address.right).toBeLessThan(PHONE_CARD.w)
})
