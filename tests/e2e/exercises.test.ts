import { describe, expect, it } from 'vitest'
import { readBuiltInExercises } from '../../packages/kubernetes/src/vite/exercises.ts'
import releasedStorage from '../fixtures/released/79d6fb1c.exercise-storage.json' with { type: 'json' }
import { findAxeViolations } from './axe.ts'
import { openExercise, phone, runCommands, speedUp, waitForSolved } from './exercise-page.ts'
import { useBuiltSite } from './fixtures.ts'

const site = useBuiltSite()
const getExercise = (id: string) => readBuiltInExercises('en').find(task => task.id === id)!

// tests/full/exercises.test.ts runs the solution of every exercise.
describe('the exercises', () => {
  it('follow the lessons, accept any way of solving, and record the results', { tags: 'full' }, () =>
    site.open('play/en.html#tasks', { locale: 'en-GB' }, async page => {
      await page.getByRole('heading', { name: /^\d\. Control plane components$/ }).waitFor()
      await page.getByRole('link', { name: 'Start', exact: true }).click()
      await page.getByRole('heading', { name: 'Start a pod' }).waitFor()
      await page.locator('.live-cluster[data-ready]').waitFor()
      // A hint's command is inserted into the command line, but not run.
      await page.getByRole('button', { name: 'Show hint 1 of 2' }).click()
      await page.getByRole('button', { name: 'Show hint 2 of 2' }).click()
      await page.getByRole('button', { name: 'kubectl run hello --image=nginx' }).click()
      await page.locator('.live-cluster textarea:focus').waitFor()
      await page.keyboard.press('Enter')
      await waitForSolved(page, getExercise('hello'))
      expect(await page.getByText('The scheduler assigned your pod to a node').count()).toBeGreaterThan(0)
      const readUrl = (name: string) => page.getByRole('link', { name }).getAttribute('href')
      expect(await readUrl('Back to the lesson')).toBe(`${site.url()}en/read/#two-layers`)
      // It is the last exercise of its chapter.
      expect(await readUrl('Next: Control plane components')).toBe(`${site.url()}en/read/#components`)

      await openExercise(page, getExercise('scale'))
      await page.getByRole('button', { name: 'Edit Deployment web' }).click()
      await page.getByRole('textbox', { name: 'replicas' }).fill('5')
      await page.keyboard.press('Enter')
      await waitForSolved(page, getExercise('scale'))
      expect(await readUrl('Next exercise')).toBe('#task/quota')

      await openExercise(page, getExercise('nobody-home'))
      await page.getByRole('button', { name: 'Inspect scheduler' }).click()
      await page.getByRole('button', { name: 'Start scheduler again' }).click()
      await waitForSolved(page, getExercise('nobody-home'))
      await page.goto(`${site.url()}play/en.html#tasks`)
      await page.reload()
      await page.getByText('3 of 15 solved. Up next').waitFor()
      const stored = await page.evaluate(key => localStorage.getItem(key), `podium:${new URL(site.url()).pathname}`)
      expect(JSON.parse(stored!).exercises.hello).toEqual({
        solved: expect.stringMatching(/^20/),
        commands: 1,
        hints: 2,
      })

      page.once('dialog', dialog => dialog.accept())
      await page.locator('.task-list').getByRole('button', { name: 'Reset progress' }).click()
      await page.reload()
      await page.getByText('First exercise').waitFor()
    }),
  )

  it('hide the cause, explain a near miss, keep the work across a reload, and restart', () =>
    site.open('play/en.html#task/nobody-answers', {}, async page => {
      const readTicked = () => page.locator('.exercise-checklist .met span').allInnerTexts()
      async function waitForObjects(text: string) {
        await page.getByRole('tab', { name: 'Objects' }).click()
        await page.locator('.exercise-objects', { hasText: text }).waitFor()
      }
      await waitForObjects('kubectl describe service shop')
      expect(await page.locator('main').textContent()).not.toContain('shpo')
      await page.getByRole('button', { name: 'kubectl describe service shop' }).click()
      await page.keyboard.press('Enter')
      await waitForObjects('selector app=shpo')
      await speedUp(page)
      await runCommands(page, ['kubectl delete svc shop', 'kubectl expose deploy shop --port=80 --target-port=8080'])
      await waitForObjects('ports 80 → 8080')
      await expect.poll(readTicked).toEqual(['The Service has endpoints'])

      await page.reload()
      await waitForObjects('ports 80 → 8080')
      await expect.poll(readTicked).toEqual(['The Service has endpoints'])

      await page.getByRole('button', { name: 'Restart', exact: true }).click()
      await waitForObjects('kubectl describe service shop')
      await expect.poll(readTicked).toEqual([])
    }))

  it('open the unfinished work of an earlier release', () =>
    site.open('favicon.svg', {}, async page => {
      await page.evaluate(entries => void Object.assign(localStorage, entries), releasedStorage)
      await page.goto(`${site.url()}play/en.html#task/nobody-answers`)
      await page.getByText('Compare the Service’s selector').waitFor()
      await page.locator('.exercise-checklist .met', { hasText: 'The Service has endpoints' }).waitFor()
    }))

  it('can be solved on a phone by tapping words', { tags: 'full' }, () =>
    site.open('play/en.html#task/comes-back', phone, async page => {
      const readTab = () => page.getByRole('tab', { selected: true }).textContent()
      await page.locator('.live-cluster[data-ready]').waitFor()
      for (const word of ['kubectl', 'scale', 'deployments', 'old', '--replicas=', '1', 'Enter'])
        await page.locator('.tap-words').getByRole('button', { name: word, exact: true }).tap()
      await page.getByRole('tab', { name: 'Hints' }).tap()
      await page.getByRole('button', { name: 'Show hint 1 of 2' }).tap()
      await page.getByText('Delete one pod and watch').waitFor()
      expect(await page.getByText('Remove the old pods for good.').isVisible()).toBe(true)
      await speedUp(page)
      // The time and share controls are reachable without scrolling.
      for (const name of [/^(?:Pause|Resume) the simulation/, /10×/, 'Link'])
        expect((await page.getByRole('button', { name }).boundingBox())!.y).toBeLessThan(phone.viewport.height - 30)
      // Only long output takes the cluster's place.
      await runCommands(page, ['kubectl scale deploy old --replicas=0'])
      expect(await readTab()).toBe('Cluster')
      await waitForSolved(page, getExercise('comes-back'))
      await runCommands(page, ['kubectl get pods'])
      expect(await readTab()).toBe('Terminal')
    }),
  )

  it('report an unknown exercise in the URL', () =>
    site.open('play/en.html#task/nothing', {}, async page => {
      await page.getByText('Exercise “nothing” was not found').waitFor()
    }))
})

describe('the exercise page', { tags: 'full' }, () => {
  it('keeps each row of a table on one line on a phone, and scrolls it sideways', () =>
    site.open('play/en.html#task/quota', phone, async page => {
      const prompt = page.getByRole('textbox', { name: 'Command line' })
      await prompt.fill('kubectl get pods')
      await prompt.press('Enter')

      const table = await page
        .getByRole('log')
        .getByText('RESTARTS')
        .evaluate(element => ({
          lines: Math.round(element.clientHeight / Number.parseFloat(getComputedStyle(element).lineHeight)),
          rows: element.textContent!.split('\n').length,
          scrolls: element.scrollWidth > element.clientWidth,
        }))
      expect(table).toMatchObject({ lines: table.rows, scrolls: true })
      expect(await page.getByRole('log').evaluate(log => log.scrollWidth - log.clientWidth)).toBe(0)
      expect(await findAxeViolations(page, true)).toEqual([])
    }))

  it.each([
    ['a small laptop', { viewport: { width: 1366, height: 657 } }],
    ['a phone', phone],
    ['a phone in landscape', { ...phone, viewport: { width: 844, height: 340 } }],
    ['a small laptop at 200% zoom', { viewport: { width: 683, height: 328 }, deviceScaleFactor: 2 }],
  ])('shows the prompt and the end of a long message in %s', (_, options) =>
    site.open('play/en.html#task/quota', options, async page => {
      const prompt = page.getByRole('textbox', { name: 'Command line' })
      await prompt.fill('kubectl events --types=Warning')
      await prompt.press('Enter')
      const message = page.getByRole('log').getByText('limited: pods=5').last()
      await message.waitFor()
      for (const element of [prompt, message]) {
        const { x, y, width, height } = (await element.boundingBox())!
        expect(y).toBeGreaterThan(0)
        expect(x + width).toBeLessThanOrEqual(options.viewport.width)
        expect(y + height).toBeLessThanOrEqual(options.viewport.height)
      }
      expect(await page.getByRole('log').evaluate(log => log.scrollWidth - log.clientWidth)).toBe(0)
      expect(await findAxeViolations(page, true)).toEqual([])

      await prompt.fill('kubectl edit deploy web')
      await prompt.press('Enter')
      await page.getByRole('textbox', { name: 'Edit deployment/web' }).waitFor()
      expect(await findAxeViolations(page, true)).toEqual([])
    }),
  )

  it('leaves the goal and the terminal above a keyboard, and survives turning the phone', () =>
    site.open('play/en.html#task/hello', phone, async page => {
      await runCommands(page, ['stop node-3'])
      await page.setViewportSize({ width: 390, height: 440 })
      await page.getByRole('tablist').waitFor({ state: 'hidden' })
      expect(await page.locator('#site-header').isVisible()).toBe(false)
      expect(await page.getByText('Start a pod named').isVisible()).toBe(true)
      await page.setViewportSize({ width: 1366, height: 657 })
      await page.getByRole('button', { name: 'Stop scheduler' }).getByText('scheduler').waitFor()
      expect(await page.getByRole('log').textContent()).toContain('Stopped: node-3')
    }))

  it('scrolls back to the header when the exercise is solved in a short window', () =>
    site.open('play/en.html#task/hello', { viewport: { width: 800, height: 400 } }, async page => {
      await page.locator('.live-cluster[data-ready]').waitFor()
      await speedUp(page)
      await runCommands(page, ['kubectl run hello --image=nginx'])
      await waitForSolved(page, getExercise('hello'))
      await expect.poll(async () => (await page.locator('h1').boundingBox())!.y).toBeGreaterThanOrEqual(48)
    }))

  it.each(['worker', 'checkpoint', 'ExercisePage'])('shows an error when its %s file fails to load', file =>
    site.open('', { serviceWorkers: 'block' }, async page => {
      await page.context().route(new RegExp(`/assets/${file}-[\\w-]+\\.js$`), route => route.abort())
      await page.goto(`${site.url()}play/en.html#task/hello`)
      await page.getByRole('alert').getByText('The cluster could not be loaded').waitFor()
      expect(await page.getByText('The cluster is starting').count()).toBe(0)
      await page.context().unrouteAll()
      await page.getByRole('button', { name: 'Reload' }).click()
      await page.locator('.live-cluster[data-ready]').waitFor()
    }),
  )
})
