import type { Simulation } from '#cluster/simulation'
import type { ExerciseFile } from '#compiler/exercises'
import { readFileSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { deserializeSimulation } from '#cluster/checkpoint'
import { localizeExercises, parseExercise } from '#compiler/exercises'
import { isSolved, parseCondition } from '../../../packages/live/src/exercises/conditions.ts'
import { runCommand, setUpExercise, verifyExercise } from '../../../packages/live/src/exercises/headless.ts'
import { createViewState, updateViewState } from '../../../packages/live/src/view-state.ts'
import { playWithCheckpoints } from '../../../packages/scenes/src/frames/play.ts'
import theBoard from '../../../talk/scenes/the-board.ts'

const file = parse(readFileSync(new URL('../../../talk/tasks.yaml', import.meta.url), 'utf8')) as ExerciseFile
const [tasks, french] = [localizeExercises(file, 'en'), localizeExercises(file, 'fr')]
const getExercise = (id: string) => tasks.find(task => task.id === id)!

/** The cluster that every exercise starts from, as on the page. */
let initialCluster: Simulation
beforeAll(() => {
  initialCluster = deserializeSimulation(playWithCheckpoints(theBoard).clusters.at(-1)!)
})

describe("the talk's exercises", () => {
  it.each(tasks.map(task => [task.id, task] as const))(
    '%s starts unsolved, and its solution solves it',
    { tags: 'slow' },
    async (_, task) => {
      expect(await verifyExercise(task, initialCluster)).toBeGreaterThan(0)
    },
  )

  it('have French translations with the same commands', () => {
    const extractCommands = (lines: readonly string[]) => lines.map(line => line.match(/`[^`]+`/g))
    for (const [at, { title, story, goal, notice, why, hints, checklist, ...shared }] of tasks.entries()) {
      const other = french[at]!
      expect([title, story, goal, notice, why].every(Boolean)).toBe(true)
      expect(
        [other.title, other.story, other.goal, other.notice, other.why].every(
          (text, nth) => text && text !== [title, story, goal, notice, why][nth],
        ),
      ).toBe(true)
      expect(extractCommands(other.hints)).toEqual(extractCommands(hints))
      expect(extractCommands(other.checklist!)).toEqual(extractCommands(checklist!))
      expect(other).toMatchObject({ ...shared, part: expect.stringMatching(/./) })
    }
  })
})

describe('the cluster view of an exercise', () => {
  it("keeps a relabelled pod's letter, and shows image pull errors", async () => {
    const run = await setUpExercise(getExercise('quarantine'), initialCluster)
    const viewState = createViewState(run.cluster)
    for (const line of getExercise('quarantine').solution) await runCommand(run, line)
    updateViewState(run.cluster, viewState)
    expect(viewState.content.cards.map(({ name }) => name)).toContain('B fvqk5')
    expect(
      viewState.content.nodes
        .flatMap(({ pods = [] }) => pods.map(({ name }) => name))
        .filter(name => !/^[A-Z]$/.test(name)),
    ).toEqual([])

    const { content } = createViewState((await setUpExercise(getExercise('typo'), initialCluster)).cluster)
    expect(content.cards.filter(({ field }) => JSON.stringify(field)?.includes('no-image'))).toHaveLength(2)
  })
})

describe('exercise conditions', () => {
  it('use kubectl-like syntax', () => {
    const holds = (line: string) => isSolved(initialCluster, [line])
    const yes = [
      '3 pods -l app=web ready',
      '3 po',
      'pods',
      'curl web',
      'curl web reaches 3 pods -l app=web',
      'deploy/shop or deploy/web and 3 pods',
      'no pods -l or',
      'pods spec.containers.*.image~=^ngi',
      '2+ pods',
      'no pods -n shop',
      'deploy/web ready',
      'deployment/web status.availableReplicas=3',
      'node/node-2 ready',
      'nodes status.capacity.cpu>=8',
      'no nodes status.capacity.memory<=1Gi',
      'deploy/web metadata.labels.app!=shop',
      'pods -l !tier,app',
      'nodes metadata.labels.kubernetes\\.io/hostname=node-1',
      'rs metadata.ownerReferences.web.kind=Deployment',
      'deploy/web spec.template.spec.containers.nginx.image="nginx"',
    ]
    const no = [
      '2 pods',
      'curl web:81',
      'curl web reaches 2 pods spec.nodeName!=node-2',
      'deploy/web and deploy/shop',
      'pods spec.nothing~=undefined',
      '4+ pods',
      'no pods',
      'deploy/shop',
      'deploy/web !ready',
      'node/node-2 !ready',
      'pods -l app!=web',
      'pods !metadata.ownerReferences',
      'nodes status.capacity.cpu>=9',
    ]
    expect(yes.filter(line => !holds(line))).toEqual([])
    expect(no.filter(holds)).toEqual([])
  })

  it('report syntax errors with a fix', () => {
    const getError = (line: string) => {
      try {
        parseCondition(line)
      } catch (error) {
        return (error as Error).message
      }
      return undefined
    }
    expect(getError('2 pots ready')).toMatch('Did you mean "pods"?')
    expect(getError('deployment/web replicas=3 -n')).toMatch('missing value after -n')
    expect(getError('deployment/web available')).toMatch('Use ready, or a field path')
    expect(getError('curl web 3 pods')).toMatch('curl shop reaches')
    expect(getError('pods metadata.name~=(')).toMatch('regular expression')
    expect(getError('deployment/')).toMatch('deployment/web')
  })
})

describe('a custom exercise', () => {
  const source = `goal: Get three pods of shop ready.
begin: kubectl create deployment shop --image=ngnix --replicas=3
solved: 3 pods -l app=shop ready
solution:
- kubectl set image deploy/shop ngnix=nginx
`

  it('needs only a goal, setup, conditions and a solution', async () => {
    expect(await verifyExercise(parseExercise(source), initialCluster)).toBeGreaterThan(0)
  })

  it.each([
    ['goal: shop: three pods', 'Quote any value', 1],
    ['goal: One\nhint: Look.\nsolved: pods', 'Did you mean "hints"?', 2],
    ['goal: One', 'missing solved', 1],
    ['solved: pods', 'missing goal', 1],
    ['goal: One\nsolved: pods\nseconds: soon', 'seconds: 20', 3],
    ['goal: One\nsolved:\n- a: b', 'a list of strings', 2],
    ['goal: &a One\nsolved: *a', 'aliases', 1],
    ['goal: One\nsolved: pods\nchecklist: [a, b]', 'expected 1, found 2', 3],
    ['just words', 'expected YAML fields', 1],
  ])('reports an invalid definition with a fix: %s', (text, message, line) => {
    expect(() => parseExercise(text)).toThrow(
      expect.objectContaining({ message: expect.stringMatching(message.replaceAll('?', '\\?')), line }),
    )
  })

  it.each([
    [{ solved: ['3 pods -l app=web ready'] }, 'already solved at the start'],
    [{ show: ['pots'] }, 'show: unknown resource type'],
    [{ solution: [] }, 'missing solution'],
    [
      { solution: ['kubectl set image deploy/shpo ngnix=nginx'] },
      'doesn\'t solve the exercise: "3 pods -l app=shop ready" isn\'t met; ' +
        '"kubectl set image deploy/shpo ngnix=nginx" fails: Error from server (NotFound)',
    ],
    [{ begin: ['kubectl craete deployment shop'] }, 'begin: "kubectl craete deployment shop" fails'],
    [{ begin: '2.abcdefghijklmnopqrstuvw' }, 'begin: this link is incomplete'],
  ])("reports why it can't be solved: %j", { tags: 'slow' }, async (change, message) => {
    await expect(verifyExercise({ ...parseExercise(source), ...change }, initialCluster)).rejects.toThrow(message)
  })
})
