// @module-tag full
import type { Simulation } from '#cluster/simulation'
import type { Exercise } from '#compiler/exercises'
import { beforeAll, describe, expect, it } from 'vitest'
import { parseExercise } from '#compiler/exercises'
import { sampleCases } from '../../../packages/compiler/test/sweep.ts'
import { readBuiltInExercises } from '../../../packages/kubernetes/src/vite/exercises.ts'
import { advanceRun } from '../../../packages/live/src/cluster-run.ts'
import { createGrader } from '../../../packages/live/src/exercises/grader.ts'
import { runCommand, setUpExercise } from '../../../packages/live/src/exercises/headless.ts'
import { summarizeObjects } from '../../../packages/live/src/exercises/object-summaries.ts'
import theBoard from '../../../talk/scenes/the-board.ts'

const exercises = readBuiltInExercises('en')
const getExercise = (id: string) => exercises.find(exercise => exercise.id === id)!

let initialCluster: Simulation
beforeAll(() => {
  // A deserialized cluster has no frozen objects to share, so each request would copy all of it.
  theBoard.script(
    null,
    (_caption, _params, { cluster }) => void (initialCluster = cluster!),
    () => {},
  )
})

/** Runs the commands and grades as the page does: an exercise that was solved once stays solved. */
async function attempt(exercise: Exercise, commands: readonly string[], seconds = 60) {
  const run = await setUpExercise(exercise, initialCluster)
  const grade = createGrader(exercise)
  for (const command of commands) {
    const { printed, isError } = await runCommand(run, command)
    expect(isError, `${command}: ${printed}`).toBe(false)
    grade(run.cluster)
  }
  const end = run.cluster.now + seconds * 1_000
  while (!grade(run.cluster).isSolved && run.cluster.now < end) advanceRun(run, run.cluster.now + 2_000)
  return grade(run.cluster)
}

const patch = (target: string, spec: object) => `k patch ${target} -p '${JSON.stringify({ spec })}'`
const patchTemplate = (name: string, spec: object) => patch(`deploy ${name}`, { template: { spec } })
const patchProbe = (readinessProbe: object | null) =>
  patchTemplate('shop', { containers: [{ name: 'nginx', readinessProbe }] })
const requestCpu = (name: string, container: string, cpu: string) =>
  patchTemplate(name, { containers: [{ name: container, resources: { requests: { cpu } } }] })
const TOLERATE_ALL = { tolerations: [{ operator: 'Exists' }] }
const REPRODUCE = 'k run helper --image=nginx --labels=app=shop'

/** A wrong attempt starts with the index of a checklist item that must stay unticked. */
const ATTEMPTS: Record<string, { right: string[][]; wrong: [number, ...string[]][] }> = {
  'hello': {
    right: [
      ['k run hello --image=docker.io/library/nginx:latest --dry-run=client -o yaml > pod.yaml', 'k apply -f pod.yaml'],
    ],
    wrong: [
      [0, 'k run hello --image=httpd'],
      [1, 'k run hello --image=nginx:1.72'],
    ],
  },
  'scale': {
    right: [[patch('deploy web', { replicas: 5 })]],
    wrong: [
      [0, 'k run a --image=nginx -l app=web', 'k run b --image=nginx -l app=web'],
      [1, 'k delete svc web', 'k scale deploy web --replicas=5'],
    ],
  },
  'comes-back': {
    right: [['k scale deploy old --replicas=0']],
    wrong: [
      [0, 'k delete pod -l app=old'],
      [1, 'stop controllers', 'k delete pod -l app=old'],
      [2, 'k delete deploy --all'],
    ],
  },
  'typo': {
    right: [['k delete deploy shop', 'k create deploy shop --image=nginx --replicas=2']],
    wrong: [
      [0, 'k set image pods -l app=shop ngnix=nginx'],
      [0, 'k set image deploy/shop ngnix=httpd'],
      [1, 'k scale deploy shop --replicas=0'],
    ],
  },
  'roll-back': {
    right: [['k set image deploy/web nginx=nginx:1.27']],
    wrong: [
      [0, 'k rollout restart deploy/web'],
      [1, 'k set image deploy/web nginx=nginx:1.73'],
    ],
  },
  'nobody-answers': {
    right: [
      [patch('svc shop', { selector: { app: 'shop' } })],
      ['k get deploy shop -o yaml | sed "s/app: shop/app: shpo/" | k replace --force -f -'],
    ],
    wrong: [
      [2, 'k label pods -l app=shop app=shpo --overwrite'],
      [2, 'k run shop-1 --image=nginx -l app=shpo', 'k run shop-2 --image=nginx -l app=shpo'],
      [0, 'k label deploy shop app=shpo --overwrite'],
      [1, 'k delete svc shop', 'k expose deploy shop --port=80 --target-port=8080'],
      [2, patch('svc shop', { selector: { app: 'web' } })],
    ],
  },
  'never-ready': {
    right: [[patchProbe({ httpGet: null, tcpSocket: { port: 80 } })]],
    wrong: [
      [1, patchProbe(null)],
      [0, patchProbe({ httpGet: { port: 81 } })],
    ],
  },
  'power-cut': {
    right: [
      ['stop node-2', 'sleep 60', 'k delete pod B --wait=false'],
      ['stop node-2', 'sleep 60', 'k delete node node-2'],
    ],
    wrong: [
      [0, 'k delete node node-2'],
      [0, 'stop node-3'],
      [0, 'k drain node-2 --ignore-daemonsets'],
      [1, 'stop node-2'],
    ],
  },
  'maintenance': {
    right: [['k taint node node-4 repair=yes:NoExecute'], ['k cordon node-4', 'k delete pod C']],
    wrong: [
      [0, 'k delete pod C'],
      [1, 'k cordon node-4'],
      [0, 'k taint node node-4 a=b:PreferNoSchedule', 'k delete pod C'],
    ],
  },
  'too-big': {
    right: [[requestCpu('report', 'report', '6')]],
    wrong: [
      [1, 'k scale deploy web --replicas=0'],
      [1, requestCpu('web', 'nginx', '100m')],
      [0, 'k scale deploy report --replicas=0'],
      [2, patchTemplate('web', { ...TOLERATE_ALL, nodeSelector: { 'kubernetes.io/hostname': 'gpu-1' } })],
    ],
  },
  'keep-out': {
    right: [
      ['k taint nodes --all repair- || true'],
      [patchTemplate('web', { tolerations: [{ key: 'repair', operator: 'Exists' }] })],
    ],
    wrong: [
      [0, 'k scale deploy web --replicas=3'],
      [1, patchTemplate('web', { ...TOLERATE_ALL, nodeName: 'gpu-1' })],
    ],
  },
  'quota': {
    right: [['k delete pod -l run=forgotten', 'k scale deploy web --replicas=4', 'k scale deploy web --replicas=5']],
    wrong: [
      [1, 'k delete quota team'],
      [
        1,
        patch('quota team', { hard: { pods: '6' } }),
        'k scale deploy web --replicas=4',
        'k scale deploy web --replicas=5',
        patch('quota team', { hard: { pods: '5' } }),
      ],
    ],
  },
  'who-deletes': {
    right: [[REPRODUCE, 'sleep 5', 'k run helper --image=nginx']],
    wrong: [
      [0, 'k run helper --image=nginx'],
      [0, 'k create deploy helper --image=nginx', 'k scale deploy helper --replicas=0', 'k run helper --image=nginx'],
      [1, REPRODUCE],
      [2, REPRODUCE, 'k delete rs shop', REPRODUCE],
    ],
  },
  'nobody-home': {
    right: [['k delete pod --field-selector=status.phase=Pending', 'start scheduler']],
    wrong: [
      [0, 'k delete pod --field-selector=status.phase=Pending'],
      [0, 'k scale deploy web --replicas=3'],
    ],
  },
  'quarantine': {
    right: [['k label pod B app-']],
    wrong: [
      [0, 'k delete pod B'],
      [1, 'k label pod B pod-template-hash-'],
      [2, 'k delete svc web', 'k label pod B app-'],
    ],
  },
}

describe.each(exercises.map(exercise => [exercise.id, exercise] as const))('grading %s', (id, exercise) => {
  const { right, wrong } = ATTEMPTS[id]!
  it.each(sampleCases(right).map(commands => [commands]))('accepts %j', async commands => {
    expect(await attempt(exercise, commands, 120)).toEqual({
      checks: exercise.solved.map(() => true),
      isSolved: true,
    })
  })

  it.each(sampleCases(wrong).map(([item, ...commands]) => [commands, item] as const))(
    'rejects %j',
    async (commands, item) => {
      const { isSolved, checks } = await attempt(exercise, commands)
      expect({ isSolved, isTicked: checks[item] }).toEqual({ isSolved: false, isTicked: false })
    },
  )
})

describe('stableSeconds', () => {
  const exercise = parseExercise('goal: Two pods\nsolved: 2 pods')
  const commands = ['stop controllers', 'k delete pod B']

  it('requires a running control plane', async () => {
    const grade = await attempt({ ...exercise, stableSeconds: 30 }, commands, 10)
    expect(grade).toEqual({ checks: [true], isSolved: false, obstacle: 'control-plane-stopped' })
  })

  it('rejects a state that is about to change', async () => {
    const grade = await attempt({ ...exercise, solved: ['3 pods ready'], stableSeconds: 120 }, ['stop node-2'], 6)
    expect(grade).toEqual({ checks: [true], isSolved: false, obstacle: 'unstable' })
  })

  it('is off by default, so an exercise can ask for a stopped component', async () => {
    expect((await attempt(exercise, commands, 10)).isSolved).toBe(true)
  })
})

it.each([
  ['nobody-answers', 'Service', { selector: 'app=shpo', ports: '80 → 80', endpoints: '<none>' }],
  ['keep-out', 'Node', { taints: expect.stringContaining('repair=yes:NoSchedule') }],
  ['quota', 'ResourceQuota', { pods: '5/5' }],
  [
    'never-ready',
    'Pod',
    { status: 'Running, not ready', labels: 'app=shop', owner: expect.stringMatching(/^ReplicaSet\/shop-/) },
  ],
])('%s shows its %s', async (id, kind, fields) => {
  const { cluster } = await setUpExercise(getExercise(id), initialCluster)
  const objects = summarizeObjects(cluster, getExercise(id).show).filter(object => object.kind === kind)
  expect(objects.map(object => Object.fromEntries(object.fields))).toContainEqual(expect.objectContaining(fields))
})
