import { describe, expect, it } from 'vitest'
import { getTagInput } from '../../../src/scene-tags.ts'
import { stripSceneInput } from '../../../src/strip-scene-input.ts'
import { isEtcdInput } from '../../../src/watch/etcd/index.ts'
import { playEtcdWatch } from './play-etcd-watch.ts'

const COMPACTED = 'etcdserver: mvcc: required revision has been compacted'

describe('watchers', () => {
  it('says why a key or a prefix gets an event', async () => {
    const watchers = [
      { name: 'A', key: 'stock1' },
      { name: 'B', prefix: 'stock' },
    ]
    const input = { watchers, writes: ['etcdctl put stock1 10', 'etcdctl put stock2 20', 'etcdctl del stock1'] }
    const { cards, cells, captions } = await playEtcdWatch(input)

    expect(cards).toEqual(['2: stock1 = 10', '3: stock2 = 20', '4: stock1 deleted'])
    expect(cells).toEqual([
      ['PUT 2', 'PUT 2'],
      ['silence', 'PUT 3'],
      ['DELETE 4', 'DELETE 4'],
    ])
    expect(captions[1]).toBe('Revision 3 sets stock2. B is notified: its prefix matches. A watches another key.')
    expect((await playEtcdWatch(input, 'fr')).captions[1]).toContain('A surveille une autre clé.')
  })

  it('starts at a compacted, a past or a future revision, from the published props', async () => {
    const watchers = [2, 3, 5].map(fromRevision => ({ name: `w${fromRevision}`, key: 'a', fromRevision }))
    const writes = ['etcdctl put a 1', 'etcdctl put a 2']
    const input = getTagInput('EtcdWatch', { watchers, setup: [...writes, 'etcdctl compact 3'], writes })
    const { cells, captions } = await playEtcdWatch(stripSceneInput('etcd-watch', input as object))

    expect(cells).toEqual([
      ['compacted', 'PUT 3', ''],
      ['', 'PUT 4', 'silence'],
      ['', 'PUT 5', 'PUT 5'],
    ])
    expect(captions[0]).toContain(COMPACTED)
    expect(captions[1]).toContain('w5 waits for revision 5.')
  })

  it('gives watchers with the same name one panel', async () => {
    const watchers = [
      { name: 'A', key: 'a' },
      { name: 'A', key: 'b', offline: [2] },
    ]
    const { cells } = await playEtcdWatch({ watchers, writes: ['a', 'b', 'c'].map(key => `etcdctl put ${key} 1`) })
    expect(cells).toEqual([['PUT 2'], ['missed'], ['PUT 3'], ['silence']])
  })
})

describe('pasted commands', () => {
  it.each([
    '$ ETCDCTL_API=3 etcdctl --endpoints=$ENDPOINTS put a "b c"',
    './etcdctl --endpoints $ENDPOINTS \\\n  put -w json a b\\ c --cacert ca.crt # a comment',
    'etcdctl put a "$(echo b c)" -w json',
    'etcdctl put a "b c" -w json > /dev/null',
    'export ETCDCTL_API=3\nprintf "b c" | etcdctl put a',
    'etcdctl txn\n\nput a "b c"',
    'etcdctl txn <<EOF\n    create("a") = "0"\n\n    put a "b c"\n    EOF\n  ',
    `etcdctl txn <<<'mod("a") > "0"\n\nput a no\n\nput a "b c"\n\n'`,
    'etcdctl txn --interactive\n\ncompares:\nvalue("a") = "x"\n\nsuccess requests (get, put, delete):\ndel a\n\nfailure requests (get, put, delete):\nput a "b c"\n\nFAILURE\n\nOK',
  ])('runs %j', async command => {
    expect((await playEtcdWatch({ writes: [command] })).cards).toEqual(['2: a = b c'])
  })

  it.each([
    [`ID=$(etcdctl lease grant 10 | awk '{print $2}')`, '$ID', '$ID'],
    ['etcdctl lease grant 10\n# lease 32695410dcc0ca06 granted with TTL(10s)', '32695410dcc0ca06', '…ca06'],
  ])('names a lease after %j', async (grant, id, name) => {
    const put = `etcdctl txn\n\nput a 1 --lease=${id}\nput b 2 --lease ${id}`
    const renew = `etcdctl lease keep-alive --once ${id}`
    const { cards } = await playEtcdWatch({
      writes: [grant, put, 'sleep 6', renew, 'sleep 9', 'sleep 1', `! ${renew}`],
    })

    expect(cards).toEqual([
      `command: lease ${name} TTL 10 s`,
      '2: a = 1 (lease), b = 2 (lease)',
      'command: 6 s later 4 s left',
      `command: lease ${name} renewed: 10 s`,
      'command: 9 s later 1 s left',
      '3: a lease expired, b lease expired',
      'failure: lease keep-alive requested lease not found',
    ])
  })

  it.each([
    ['--print-value-only', ['command: get a = 1', '3: b = 1']],
    ['--keys-only', ['command: get a found', '3: b = a']],
  ])('captures the output of get %s', async (flag, cards) => {
    const writes = [`etcdctl put b "$(etcdctl get a ${flag})"`]
    expect(await playEtcdWatch({ setup: ['etcdctl put a 1'], writes })).toMatchObject({ cards })
  })

  it('cuts no key in a caption', async () => {
    const key = '/registry/deployments/default/invoice-export'
    const { captions } = await playEtcdWatch({ writes: [`etcdctl put ${key} 1`, `etcdctl put ${key}${key} 1`] })

    expect(captions).toEqual([expect.stringContaining(`sets ${key}.`), expect.stringContaining('sets the key.')])
  })

  it('takes the lines below txn as typed', async () => {
    const { cards } = await playEtcdWatch({ writes: ['etcdctl txn\n\nput a "{\\"$ref\\": `$5`}"'] })
    expect(cards).toEqual(['2: a = {"$ref": `$5`}'])
  })

  it('refuses a pasted ID that could mean an unused lease', async () => {
    const setup = ['etcdctl lease grant 30', 'etcdctl lease grant 5', 'etcdctl put a 1 --lease=aa']

    await expect(playEtcdWatch({ setup, writes: ['sleep 9'] })).rejects.toThrow('several leases')
  })

  it('gives pasted IDs to the leases in order, and expires each in its own revision', async () => {
    const setup = ['lease grant 30', 'lease grant 5', 'put a 1 --lease=aa', 'put b 1 --lease=bb']
    const { cards } = await playEtcdWatch({ setup: setup.map(text => `etcdctl ${text}`), writes: ['sleep 1m'] })
    expect(cards).toEqual(['4: b lease expired', '5: a lease expired'])
  })
})

describe('invalid input', () => {
  it.each([
    ['kubectl run a --image=nginx', 'a watch is either on etcd'],
    ['etcdctl watch a --rev=2', '"etcdctl watch" is not a write'],
    ['etcdctl member list', '"etcdctl member" is not supported'],
    ['etcdctl put a 1 --prefix', '--prefix is not supported'],
    ['etcdctl put a hello world', 'too many arguments'],
    ['etcdctl put a "1', 'sh: syntax error'],
    ['etcdctl put a 1\nOK', '"OK" is not supported'],
    ['etcdctl put a 1 --lease=$TYPO', '"" is not a lease ID'],
    ['etcdctl put a 1 --lease=abc', 'etcdserver: requested lease not found. If'],
    ['etcdctl --user root:secret put a 1', 'not modelled: authentication'],
    ['ETCDCTL_API=2 etcdctl get a', 'not modelled: the v2 API'],
    ['etcdctl lease keep-alive abc', '"lease keep-alive" never ends'],
    ['REV=$(etcdctl get a -w fields | grep ModRevision); etcdctl put b $REV', 'not modelled: the output of -w fields'],
    ['etcdctl get a --hex | etcdctl put b', 'not modelled: the output of --hex'],
    ['etcdctl get a -w json > out; etcdctl put b < out', 'not modelled: the output of -w json'],
    ['etcdctl txn', 'txn needs lines below it'],
    ['etcdctl txn\nput a 1', `'put a 1' is not a comparison`],
    ['etcdctl txn\n\n\n\nput a 1', `txn ends before 'put a 1'`],
    ['! etcdctl del a', 'the command succeeds'],
    ['sleep infinity', 'sleep needs a number'],
  ])('refuses %j', async (command, problem) => {
    await expect(playEtcdWatch({ writes: [command] })).rejects.toThrow(`writes[0]: ${problem}`)
  })

  it.each([
    ['etcdctl get a -w json > out.json', 'etcdctl put b "$(cat ./out.json)"'],
    ['etcdctl get a -w json > a', 'etcdctl put b < a'],
    ['REV=$(etcdctl get a -w fields | grep ModRevision)', 'etcdctl get a --rev=$REV'],
  ])('accepts %j until a command reads it', async (capture, use) => {
    await expect(playEtcdWatch({ writes: [capture, 'etcdctl put a 1'] })).resolves.toBeDefined()
    await expect(playEtcdWatch({ writes: [capture, use] })).rejects.toThrow('writes[1]: not modelled: the output of -w')
  })

  it('limits the steps of a loop', async () => {
    const writes = ['for i in $(seq 37); do etcdctl put a $i; done']
    await expect(playEtcdWatch({ writes })).rejects.toThrow('37 steps, but the limit is 36')
  })

  it.each([
    [{}, 'watchers[0]: a watcher on etcd needs either key or prefix'],
    [{ key: 'a', prefix: 'a' }, 'either key or prefix'],
    [{ labelSelector: 'app=web' }, 'watchers[0].labelSelector: a watch is either on etcd'],
  ])('refuses the watcher %j', async (fields, problem) => {
    const input = { watchers: [{ name: 'A', ...fields }], writes: ['etcdctl put a 1'] }
    await expect(playEtcdWatch(input)).rejects.toThrow(problem)
  })

  it.each(['kubectl run a --image=etcd -- etcdctl get a', 'label pod etcdctl a=b', 'k delete pod etcdctl'])(
    'leaves %j to kubectl',
    command => expect(isEtcdInput({ watchers: [{ name: 'A' }], writes: [command] })).toBe(false),
  )
})
