import type { Sequence, SequenceRow } from '../../src/mermaid/sequence/parse.ts'
import { expect, it } from 'vitest'
import { drawSequence, drawStagedSequence } from '../../src/mermaid/sequence/draw.ts'
import { DIAGRAM_BOX } from '../../src/mermaid/svg-utils.ts'
import { measureLabel, wrapText } from '../../src/mermaid/text-metrics.ts'

const participants = ['Browser', 'Shop', 'Bank'].map(text => ({ id: text, text }))
function createMessage(text: string, from = 0, to = 1): SequenceRow {
  return {
    kind: 'message',
    from,
    to,
    text,
    dashed: false,
    heads: ['none', 'arrow'],
  }
}
const createSequence = (rows: SequenceRow[]): Sequence => ({ title: 'Paying', description: '', participants, rows })
const readTexts = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, labels]) => labels)

it('splits a long sequence into pages that show all participants and each message once', () => {
  const texts = Array.from({ length: 30 }, (_, i) => `step ${i + 1}`)
  const drawings = drawSequence(createSequence(texts.map(text => createMessage(text))), 'hash')
  expect(drawings.length).toBeGreaterThan(1)
  for (const { svg, minFontSize: type } of drawings) {
    expect(readTexts(svg)).toEqual(expect.arrayContaining(['Browser', 'Shop', 'Bank']))
    expect(Number(/height="([\d.]+)"/.exec(svg)![1])).toBeLessThanOrEqual(DIAGRAM_BOX.height)
    expect(type).toBeGreaterThanOrEqual(14)
  }
  expect(drawings.flatMap(({ svg }) => readTexts(svg)).filter(labels => labels!.startsWith('step'))).toEqual(texts)
})

it('reopens a frame after a page break', () => {
  const rows: SequenceRow[] = [
    { kind: 'opens', name: 'loop', text: 'until it is paid' },
    ...Array.from({ length: 20 }, (_, i) => createMessage(`try ${i}`)),
    { kind: 'ends' },
  ]
  const drawings = drawSequence(createSequence(rows), 'hash')
  expect(drawings.length).toBeGreaterThan(1)
  for (const { svg } of drawings) {
    expect(readTexts(svg)).toContain('until it is paid')
    expect(svg.match(/class="frame"/g)).toHaveLength(1)
  }
})

it('keeps a note on the same page as its message', () => {
  const rows = Array.from({ length: 14 }, (_, i): SequenceRow[] => [
    createMessage(`ask ${i}`),
    { kind: 'note', from: 1, to: 1, side: 'right', text: `about ${i}` },
  ]).flat()
  for (const { svg } of drawSequence(createSequence(rows), 'hash')) {
    const labels = readTexts(svg)
    const listNumbers = (kind: string) => labels.filter(text => text!.startsWith(kind)).map(text => text!.split(' ')[1])
    expect(listNumbers('about')).toEqual(listNumbers('ask'))
  }
})

const LONG_MESSAGE = 'Order a basket of seeds, two spades and a hose'

function drawPair(rows: SequenceRow[]): string[] {
  const sequence = { ...createSequence(rows), participants: participants.slice(0, 2) }
  return drawStagedSequence(sequence, 'hash', []).map(({ svg }) => svg)
}

it('moves two lifelines apart instead of wrapping a message', () => {
  expect(drawPair([createMessage(LONG_MESSAGE)]).flatMap(readTexts)).toContain(LONG_MESSAGE)
})

it.each(['left', 'over'] as const)('keeps a note %s the first lifeline inside the drawing', side => {
  const note: SequenceRow = { kind: 'note', side, from: 0, to: 0, text: 'Remembers the whole basket' }

  expect(drawPair([createMessage(LONG_MESSAGE), note]).join()).not.toContain(' x="-')
})

it('keeps a sequence on one page if it fits with its lifelines apart', () => {
  const rows = Array.from({ length: 9 }, () => createMessage(`${LONG_MESSAGE} for the new garden`))

  expect(drawPair(rows)).toHaveLength(1)
})

it.each([
  '厨房检查所有的食材（米、面），以及骑手是否能够按时送到。',
  'サーバーは「注文」を受け取って、在庫をチェックします。',
  'ร้านอาหารตรวจสอบว่ามีวัตถุดิบเพียงพอหรือไม่',
])('wraps text without spaces, and keeps punctuation with its word: %s', text => {
  for (let width = 140; width < 300; width += 10) {
    const lines = wrapText(text, 20, 500, width)
    expect(lines.join('')).toBe(text)
    expect(lines.filter(line => measureLabel(line, 20, 500) > width || /^[、。，）」ー]|[（「]$/.test(line))).toEqual(
      [],
    )
  }
})

it('wraps Korean at its spaces', () => {
  expect(wrapText('주방에서 재료를 확인합니다', 20, 500, 0)).toEqual(['주방에서', '재료를', '확인합니다'])
})

it('splits a sequence whose wrapped Chinese messages need more than one page', () => {
  const sequence = createSequence(Array.from({ length: 8 }, () => createMessage('检查食材'.repeat(10))))
  expect(drawStagedSequence(sequence, 'hash', []).length).toBeGreaterThan(1)
})
