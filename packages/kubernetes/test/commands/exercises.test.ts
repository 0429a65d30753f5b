import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readExercises, readPublicExercises } from '../../src/commands/exercises/read.ts'
import { verifyExercises } from '../../src/commands/exercises/verify.ts'

it('runs each exercise of an article and reports problems with their line', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-tasks-'))
  const fence = (...lines: string[]) => ['```exercise', ...lines, '```', ''].join('\n')
  await writeFile(
    join(folder, 'my.md'),
    [
      fence('goal: Five pods', 'solved: 5 pods', 'solution: kubectl scale deploy web --replicas=5'),
      fence('goal: Early', 'solved: 3 pods', 'solution: kubectl get pods'),
      fence('goal: Slip', 'solvd: 3 pods'),
      fence('goal: Begin', 'solved: 4 pods', 'begin:', '- kubectl craete', 'solution: kubectl get pods'),
    ].join(''),
  )
  const results: string[] = []
  await verifyExercises(await readExercises(join(folder, 'my.md')), ({ line, problem = 'solved' }) =>
    results.push(`${line} ${problem}`),
  )
  await rm(folder, { recursive: true })
  expect(results).toEqual([
    '1 solved',
    expect.stringMatching(/^8 exercise: already solved at the start/),
    '13 exercise: unknown field "solvd". Did you mean "solved"?',
    expect.stringMatching(/^18 exercise: begin: "kubectl craete" fails: .*unknown command/),
  ])
})

it('publishes no exercise that is hidden or only for the presenter', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'podium-tasks-'))
  const task = (goal: string) => `\`\`\`exercise\ngoal: ${goal}\nsolved: 5 pods\n\`\`\``
  await writeFile(
    join(folder, 'my.md'),
    [
      ['## Today', task('Shown'), '<!-- slide: exercise scale -->'],
      ['## The exam', task('Hidden'), '<!-- slide: hide -->'],
      ['## If there is time', '<!-- slide: skip -->', task('Skipped')],
    ]
      .flat()
      .join('\n\n'),
  )
  const tasks = await readPublicExercises(join(folder, 'my.md'))
  await rm(folder, { recursive: true })
  expect(tasks.map(({ goal }) => goal)).toEqual(['Shown'])
})
