import type { Phrase, Text } from '#scenes/frames'
import type { EtcdRecording, EtcdStep, KeyState } from './recording-types.ts'
import { fitsInCaption } from '../script/phrases.ts'
import { createPhrase } from './phrases.ts'

export interface KeyChange {
  subject: Text
  change: Text
}

interface ActionDescription {
  /** The first sentence of the caption. */
  sentence?: Phrase
  /** The card, if no key changes. */
  card?: KeyChange[]
}

/** As in `get "" --prefix`, whose card would have no title. */
const EMPTY_KEY = '""'

export function formatValue(value: string): string {
  return value.replace(/\s+/g, ' ').trim() || JSON.stringify(value)
}

export function describeKey({ key, value, lease }: KeyState): KeyChange {
  if (value === undefined) return { subject: key, change: createPhrase('cards.deleted') }

  const change = `= ${formatValue(value)}`
  return { subject: key, change: lease ? createPhrase('cards.leased', { change }) : change }
}

export function describeAction(step: EtcdStep, leaseNames: EtcdRecording['leaseNames']): ActionDescription {
  const { action, changes, revision } = step
  const name = changes[0]?.key ?? ''
  const common = { revision, count: changes.length, name: fitsInCaption(name) ? name : createPhrase('same-key') }
  const createSentence = (key: string, params?: Phrase['params']) => createPhrase(key, { ...common, ...params })
  const describe = (subject: Text, params?: Phrase['params']): ActionDescription => ({
    sentence: createSentence(action.type, params),
    card: [{ subject, change: createPhrase(`cards.${action.type}`, params) }],
  })

  switch (action.type) {
    case 'put': {
      const { lease } = changes[0]!
      if (!lease || !fitsInCaption(name)) return { sentence: createSentence('put') }
      return { sentence: createSentence('put-leased', { lease: leaseNames[lease]! }) }
    }

    case 'del':
      return describe(action.key || EMPTY_KEY)

    case 'get': {
      // Without its revision, an old value would pass for the current one.
      const at = Math.max(action.atRevision ?? 0, 0)
      const flag = at > 0 ? ` --rev=${at}` : ''

      const { sentence, card } = describe((action.key || EMPTY_KEY) + flag, { at })
      const found = action.found.map(({ key, value }) => ({
        subject: `get ${key}${flag}`,
        change: action.isKeysOnly ? createPhrase('cards.found') : describeKey({ key, value }).change,
      }))
      return { sentence, card: found.length > 0 ? found : card }
    }

    case 'txn': {
      const { comparisons, succeeded } = action
      const [comparison = ''] = comparisons
      // The wording for several comparisons quotes none.
      const count = fitsInCaption(comparison) ? comparisons.length : 2
      return describe('txn', { comparison, comparisons: count, succeeded: String(succeeded) })
    }

    case 'compact':
      return describe(createPhrase('cards.history'), { revision: action.revision })

    case 'grant':
    case 'keep-alive':
    case 'revoke':
    case 'expire': {
      const params = { ...action, lease: leaseNames[action.lease]! }
      return describe(createPhrase('cards.lease', params), params)
    }

    case 'sleep': {
      const { seconds, nextExpiry } = action
      const subject = createPhrase('cards.later', { seconds })
      const lease = nextExpiry ? leaseNames[nextExpiry.lease]! : 'none'
      return describe(subject, { seconds, lease, left: nextExpiry?.seconds ?? 0 })
    }

    case 'failure': {
      const card = [{ subject: action.verb, change: action.message.split(': ').at(-1)! }]
      return { sentence: createSentence('failure', { message: action.message }), card }
    }

    case 'watch':
      return {}
  }
}
