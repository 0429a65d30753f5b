import { beforeEach, describe, expect, it } from 'vitest'
import { languages } from '../../../packages/client/src/locales/messages.ts'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import { drawScene } from '../../../packages/components/src/draw-scene.ts'
import { assignTurns, toIdList } from '../../../packages/scenes/src/draw/message-order.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import { allScenes, collectPhrases, sceneVariants } from './all-scenes.ts'

/** Allows a tolerance of 4 px. */
function isOutsideRange(place: number, start: number, length: number): boolean {
  return place < start - 4 || place > start + length + 4
}

const scenes = [...allScenes.map(scene => [scene.name, scene] as const), ...sceneVariants]

describe.each(scenes)('the scene %s', { tags: 'slow' }, (_, scene) => {
  let frames: ReturnType<typeof playScene>
  let drawings: ReturnType<typeof drawScene>
  let drawingsByLanguage: (typeof drawings)[]

  // `beforeAll` would also play the scenes that `npm test` skips.
  beforeEach(() => {
    frames ??= playScene(scene)
    drawingsByLanguage ??= languages.map(language =>
      drawScene(frames, createTranslator(language, readMessages(language))),
    )
    drawings = drawingsByLanguage[languages.indexOf('en')]!
  })

  it('has no label below 18 px', () => {
    const texts = drawingsByLanguage.flat().flatMap(({ index, parts, lines }) =>
      [...parts, ...lines].flatMap(({ id, marks }) =>
        [...marks.matchAll(/<text([^>]*)>([^<]*)/g)].map(([, looks = '', text]) => ({
          where: `${id} of step ${index + 1}: ${text}`,
          size: Number(/font-size="([^"]+)"/.exec(looks)?.[1] ?? 18),
        })),
      ),
    )
    expect(texts.filter(({ size }) => size < 18).map(({ where }) => where)).toEqual([])
  })

  it('names every component and the kind of every object in every step, even while idle', () => {
    const getText = (step: number, id: string) =>
      [...(drawings[step]!.parts.find(part => part.id === id)?.marks ?? '').matchAll(/<text[^>]*>([^<]*)/g)]
        .map(([, text]) => text)
        .join(' ')
        .replaceAll('- ', '-')
    const translate = createTranslator('en', readMessages('en'))
    for (const { index, inside, chart, actors = [], cards = [] } of frames) {
      if (inside || chart) continue
      for (const { id } of actors) expect(getText(index, id)).toContain(translate({ key: `scene.writer.${id}` }))
      for (const { id, kind } of cards) expect(getText(index, id)).toContain(kind)
    }
  })

  it('prints the step that sets up the scene, unless its last step explains a decision alone', () => {
    const isOwnDecision = scene.name === 'scheduler-decision' && !allScenes.includes(scene)
    expect(drawings.at(isOwnDecision ? -1 : 0)!.isPrinted).toBe(true)
  })

  it('is JSON-serializable and deterministic', () => {
    expect(JSON.parse(JSON.stringify(frames))).toEqual(frames)
    expect(playScene({ ...scene })).toEqual(frames)
  })

  it('shows a pod on its node only after the binding', () => {
    const getPodIds = (step: number) => (frames[step]?.nodes ?? []).flatMap(({ pods = [] }) => pods.map(({ id }) => id))
    const early = frames.flatMap(({ messages }, step) =>
      assignTurns(messages as Parameters<typeof assignTurns>[0])
        .filter(({ from }) => from === 'kube-scheduler')
        .flatMap(({ to, turn }) =>
          getPodIds(step)
            .filter(id => toIdList(to).includes(`Pod/${id}`) && !getPodIds(step - 1).includes(id))
            .filter(id => drawings[step]!.parts.some(part => part.id === id && part.turn < turn)),
        ),
    )
    expect(early).toEqual([])
  })

  it('shows a rejection only after the request arrives', () => {
    const early = frames.filter(({ messages }, step) =>
      assignTurns(messages as Parameters<typeof assignTurns>[0]).some(
        ({ kind, turn }) =>
          kind === 'asks' && drawings[step]!.parts.some(part => part.id === 'refusal' && part.turn < turn),
      ),
    )
    expect(early).toEqual([])
  })

  it('shows an etcd write as committed only after it is replicated', () => {
    const early = frames.flatMap(({ inside, messages }, step) =>
      inside?.program !== 'members'
        ? []
        : assignTurns(messages as Parameters<typeof assignTurns>[0])
            .filter(({ kind, from }) => kind === 'asks' && String(from).startsWith('etcd-'))
            .flatMap(({ to, turn }) =>
              inside.members
                .flatMap(({ id, log }) =>
                  log.filter(({ state }) => state !== 'noted').map(({ number }) => `${id}/${number}`),
                )
                .filter(id => id.split('/')[1] === String(to).split('/')[1])
                .filter(id => drawings[step]!.parts.some(part => part.id === id && part.turn < turn))
                .map(id => `${id} of step ${step + 1}`),
            ),
    )
    expect(early).toEqual([])
  })

  it('never shows an etcd member sending an entry it does not have', () => {
    const early = frames.flatMap(({ messages }, step) =>
      assignTurns(messages as Parameters<typeof assignTurns>[0])
        .filter(
          ({ from, turn }) =>
            /^etcd-\d+\//.test(String(from)) &&
            ![...drawings[step]!.parts.filter(part => part.turn < turn), ...(drawings[step - 1]?.parts ?? [])].some(
              ({ id }) => id === from || id === `${from}/noted`,
            ),
        )
        .map(({ from }) => `${from} of step ${step + 1}`),
    )
    expect(early).toEqual([])
  })

  it('draws only one cross on the target of a failed request', () => {
    // A pod's own cross is a disc of this radius.
    const disc = 'a10 10 0 1 1'
    const twice = frames.flatMap(({ messages = [] }, step) =>
      messages
        .filter(({ failed }) => failed)
        .flatMap(({ to }) =>
          drawings[step]!.parts.filter(({ id, marks }) => toIdList(to).includes(id) && marks.includes(disc)),
        )
        .map(({ id }) => `${id} of step ${step + 1}`),
    )
    expect(twice).toEqual([])
  })

  it('starts each arrow at its sender', () => {
    const misplaced = frames.flatMap(({ messages = [] }, step) =>
      messages.flatMap(({ id, from }) => {
        const { parts, lines } = drawings[step]!
        const sender = parts.find(part => part.id === from)
        const own = lines.filter(line => line.id === id || line.id.startsWith(`${id}/`))
        return sender
          ? own
              .filter(({ grows }) =>
                'x' in grows
                  ? isOutsideRange(grows.x, sender.x, sender.w)
                  : isOutsideRange(grows.y, sender.y, sender.h),
              )
              .map(({ id }) => `${id} of step ${step + 1}`)
          : []
      }),
    )
    expect(misplaced).toEqual([])
  })

  it.each(languages)('has at most twelve words per caption in %s', language => {
    const captions = frames.map(({ caption }) => createTranslator(language, readMessages(language))(caption))
    expect(
      captions.filter(caption => caption.split(/\s+/).filter(word => /[\p{L}\p{N}]/u.test(word)).length > 12),
    ).toEqual([])
  })

  it.each(languages)('has a complete translation in %s', language => {
    const translate = createTranslator(language, readMessages(language))
    expect(
      collectPhrases(frames)
        .map(translate)
        .filter(text => /undefined|NaN|[{}]/.test(text)),
    ).toEqual([])
  })
})

describe('messages', () => {
  it.each(languages)('have the same keys in %s as in English', language => {
    expect(listKeys(readMessages(language))).toEqual(listKeys(readMessages('en')))
  })

  /** HTTP status codes, the score scale, and the simulated Kubernetes version. */
  const allowedNumbers = new Set(['401', '403', '409', '410', '422', '0', '75', '100', '1.36'])

  // `=3` is an ICU plural selector, not a hard-coded number.
  it.each(languages)('have no hard-coded numbers in %s', language => {
    const fixed = Object.entries(flattenMessages(readMessages(language).scenes as object)).filter(([, text]) =>
      (text.match(/(?<![=\d])\d+(?:\.\d+)?/g) ?? []).some(number => !allowedNumbers.has(number)),
    )
    expect(fixed).toEqual([])
  })

  function flattenMessages(messages: object, path = ''): Record<string, string> {
    return Object.fromEntries(
      Object.entries(messages).flatMap(([key, value]) =>
        typeof value === 'string'
          ? [[`${path}${key}`, value]]
          : Object.entries(flattenMessages(value as object, `${path}${key}.`)),
      ),
    )
  }

  function listKeys(messages: object, path = ''): string[] {
    return Object.entries(messages)
      .flatMap(([key, value]) =>
        typeof value === 'string' ? `${path}${key}` : listKeys(value as object, `${path}${key}.`),
      )
      .sort()
  }
})
