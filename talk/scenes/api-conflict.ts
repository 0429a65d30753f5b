import type { FrameContent, Message, ObjectDetail, Unstructured } from '#kubernetes/scenes'
import type { TrackedRequest } from './helpers/track-request.ts'
import { addApiClient, createFromManifest, defineScene, noInput, running } from '#kubernetes/scenes'
import { formatRefusal, trackRequest } from './helpers/track-request.ts'

const manifest = `
apiVersion: v1
kind: ConfigMap
metadata: { name: web }
data: { language: en, log: info }
`
const path = '/api/v1/namespaces/default/configmaps/web'
const id = 'ConfigMap/web'

type Person = 'bob' | 'carol'

const getVersion = ({ metadata }: Unstructured) => Number(metadata.resourceVersion)
const mergeData = (object: Unstructured, data: Record<string, string>): Unstructured => ({
  ...object,
  data: { ...object.data, ...data },
})

/** Lists an object's data. Lines that differ from `before` are marked as changed by a user. */
function toObjectDetail(
  id: string,
  object: Unstructured,
  before = object,
  state?: ObjectDetail['state'],
): ObjectDetail {
  const lines = Object.entries<string>(object.data).map(([name, value]): ObjectDetail['lines'][number] => ({
    id: name,
    text: `${name}: ${value}`,
    ...(value !== before.data[name] && { by: 'user' }),
  }))
  return {
    id,
    kind: object.kind,
    name: object.metadata.name,
    version: getVersion(object),
    lines,
    ...(state && { state }),
  }
}

/** Two users update the same object. Without the resourceVersion check, the second would overwrite the first. */
export default defineScene<null>({
  name: 'api-conflict',
  example: null,
  read: noInput,

  script(_, show) {
    const cluster = running()
    const people: Person[] = ['bob', 'carol']
    people.forEach(person => addApiClient(cluster, person))
    createFromManifest(cluster, manifest)

    const read = (person: Person) => {
      const request = trackRequest(cluster, person, { method: 'GET', path })
      const { body } = request.answer()
      return {
        body,
        message: request.sent('Response', {
          kind: 'answers',
          from: id,
          to: `${person}/web`,
          word: { key: 'reads', params: { version: getVersion(body) } },
        }),
      }
    }
    const write = (person: Person, object: Unstructured) =>
      trackRequest(cluster, person, { method: 'PUT', path, body: object })
    const createPutMessage = (
      request: TrackedRequest,
      person: Person,
      object: Unstructured,
      more: Partial<Message> = {},
    ) =>
      request.sent('Request', {
        kind: 'asks',
        from: `${person}/web`,
        to: id,
        word: { key: 'based', params: { version: getVersion(object) } },
        ...more,
      })
    const createFrame = (
      stored: ObjectDetail,
      bob: ObjectDetail,
      carol: ObjectDetail,
      messages: Message[],
      more: FrameContent = {},
    ) => ({
      time: Math.round(cluster.now),
      cluster,
      inside: {
        program: 'copies' as const,
        paper: stored,
        people: [
          { id: 'bob', name: 'Bob', paper: bob },
          { id: 'carol', name: 'Carol', paper: carol },
        ],
      },
      messages,
      ...more,
    })

    const [bobReads, carolReads] = [read('bob'), read('carol')]
    const first = bobReads.body
    const version = getVersion(first)
    show(
      'read',
      { version },
      createFrame(
        toObjectDetail(id, first),
        toObjectDetail('bob/web', first, first, 'new'),
        toObjectDetail('carol/web', first, first, 'new'),
        [bobReads.message, carolReads.message],
      ),
    )

    const bobs = mergeData(first, { language: 'fr' })
    const bobWrites = write('bob', bobs)
    const second = bobWrites.answer().body
    show(
      'bob',
      { version, next: getVersion(second) },
      createFrame(
        toObjectDetail(id, second, first, 'new'),
        toObjectDetail('bob/web', bobs, first),
        toObjectDetail('carol/web', first),
        [createPutMessage(bobWrites, 'bob', bobs)],
      ),
    )

    const carols = mergeData(first, { log: 'debug' })
    const carolWrites = write('carol', carols)
    const refusal = formatRefusal(carolWrites.answer(), 80)
    const done = toObjectDetail('bob/web', bobs, bobs, 'done')
    show(
      'refused',
      { version, next: getVersion(second) },
      createFrame(
        toObjectDetail(id, second),
        done,
        toObjectDetail('carol/web', carols, first, 'stale'),
        [createPutMessage(carolWrites, 'carol', carols, { failed: true })],
        { refusal },
      ),
    )

    const again = read('carol')
    const merged = mergeData(again.body, { log: 'debug' })
    const carolWritesAgain = write('carol', merged)
    const third = carolWritesAgain.answer().body
    const both = toObjectDetail(id, third, second, 'new')
    const kept = {
      ...both,
      lines: both.lines.map(line =>
        third.data[line.id] === bobs.data[line.id] && third.data[line.id] !== first.data[line.id]
          ? { ...line, kept: true }
          : line,
      ),
    }
    show(
      'again',
      { version: getVersion(again.body) },
      createFrame(kept, done, toObjectDetail('carol/web', merged, again.body), [
        again.message,
        createPutMessage(carolWritesAgain, 'carol', merged),
      ]),
    )
  },
})
