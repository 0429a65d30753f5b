import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { parseExercise } from '#compiler/exercises'
import ExerciseChecklist from '../../src/exercises/ui/ExerciseChecklist.vue'
import { getExerciseMessages } from '../../src/exercises/ui/i18n.ts'

it.each([
  ['', true, 'Condition 1'],
  ['', false, 'service/shop spec.selector.app=shop'],
  ['checklist: [The shop answers]', true, 'The shop answers'],
])('shows a condition only if it has no label and the cause is not hidden', (labels, hidesConditions, expected) => {
  const task = parseExercise(`goal: Fix it.\nsolved: service/shop spec.selector.app=shop\n${labels}`)
  const props = { task, hidesConditions, t: getExerciseMessages('en') }
  expect(mount(ExerciseChecklist, { props }).text()).toBe(expected)
})

it.each([
  ['en', [true, false], /Waiting for the cluster to reach “Ready”/],
  ['fr', [true, false], /attendre que le cluster atteigne «\sReady\s»/],
  ['en', [true, true], /Waiting for the cluster to settle/],
] as const)('says what it is waiting for (%s, %j)', (language, checks, expected) => {
  const task = parseExercise('goal: Fix it.\nsolved: [2 pods, 2 pods ready]\nchecklist: [Created, Ready]')
  const props = { task, grade: { checks, isSolved: false, isWaiting: true }, t: getExerciseMessages(language) }
  expect(mount(ExerciseChecklist, { props }).text()).toMatch(expected)
})
