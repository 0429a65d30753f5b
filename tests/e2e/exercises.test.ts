import { describe, expect, it } from 'vitest'
import { readBuiltInExercises } from '../../src/kubernetes/vite/exercises.ts'
import { useBuiltSite } from './built-site.ts'
import { openExercise, phone, runCommands, speedUp, waitForSolved } from './exercise-page.ts'

const site = useBuiltSite()
const getExercise = (id: string) => readBuiltInExercises('en').find(task => task.id === id)!

// tests/full/exercises.test.ts runs the solution of every exercise.
describe('the exercises', () => {
  it('lead from the start page to the next exercise, and accept any way of solving', () =>
    site.open('', { locale: 'en-GB' }, async page => {
      await page.getByRole('link', { name: /Try the cluster: 15 exercises/ }).click()
      await page.getByRole('link', { name: 'Start', exact: true }).click()
      await page.getByRole('heading', { name: 'Start a pod' }).waitFor()
      await page.locator('.live-cluster[data-ready]').waitFor()
      // A hint's command is inserted into the command line, but not run.
      await page.getByRole('button', { name: 'Hint', exact: true }).click()
      await page.getByRole('button', { name: 'Hint 2' }).click()
      await page.getByRole('button', { name: 'kubectl run hello --image=nginx' }).click()
      await page.locator('.live-cluster textarea:focus').waitFor()
      await page.keyboard.press('Enter')
      await waitForSolved(page, getExercise('hello'))
      expect(await page.getByText('The scheduler assigned your pod to a node').count()).toBeGreaterThan(0)

      await page.getByRole('button', { name: 'Next: Scale a Deployment' }).click()
      await page.getByRole('heading', { name: 'Scale a Deployment', exact: true }).waitFor()
      await page.getByRole('button', { name: 'Edit Deployment web' }).click()
      await page.getByRole('textbox', { name: 'replicas' }).fill('5')
      await page.keyboard.press('Enter')
      await waitForSolved(page, getExercise('scale'))

      await openExercise(page, getExercise('nobody-home'))
      await page.getByRole('button', { name: 'Start scheduler again' }).click()
      await waitForSolved(page, getExercise('nobody-home'))
      await page.goto(`${site.url()}play/en.html#tasks`)
      await page.reload()
      await page.getByText('3 of 15 solved').waitFor()
      expect(await page.getByRole('link', { name: 'Slides' }).getAttribute('href')).toBe('../en/')
      expect(await page.getByRole('link', { name: 'Home' }).getAttribute('href')).toBe('../')

      page.once('dialog', dialog => dialog.accept())
      await page.getByRole('button', { name: 'Reset progress' }).click()
      await page.reload()
      await page.getByText('First exercise').waitFor()
    }))

  it('explain a near miss, keep the work across a reload, and restart', () =>
    site.open('play/en.html#task/nobody-answers', {}, async page => {
      const readTicked = () => page.locator('.exercise-checklist .met span').allInnerTexts()
      const waitForObjects = (text: string) => page.locator('.exercise-objects', { hasText: text }).waitFor()
      await waitForObjects('selector app=shpo')
      await speedUp(page)
      await runCommands(page, ['kubectl delete svc shop', 'kubectl expose deploy shop --port=80 --target-port=8080'])
      await waitForObjects('ports 80 → 8080')
      await expect.poll(readTicked).toEqual(['The Service has endpoints'])

      await page.reload()
      await waitForObjects('ports 80 → 8080')
      await expect.poll(readTicked).toEqual(['The Service has endpoints'])

      await page.getByRole('button', { name: 'Restart', exact: true }).click()
      await waitForObjects('selector app=shpo')
      await expect.poll(readTicked).toEqual([])
    }))

  it('can be solved on a phone by tapping words', () =>
    site.open('play/en.html#task/comes-back', phone, async page => {
      await page.locator('.live-cluster[data-ready]').waitFor()
      await page.getByRole('button', { name: 'Hint', exact: true }).tap()
      await page.getByText('Delete one pod and watch').waitFor()
      expect(await page.getByText('Remove the old pods for good.').isVisible()).toBe(true)
      await speedUp(page)
      for (const word of ['kubectl', 'scale', 'deployments', 'old', '--replicas=', '1', 'Enter'])
        await page.locator('.tap-words').getByRole('button', { name: word, exact: true }).tap()
      await runCommands(page, ['kubectl scale deploy old --replicas=0'])
      await waitForSolved(page, getExercise('comes-back'))
      await page.getByRole('button', { name: 'Next', exact: true }).tap()
      await page.getByRole('heading', { name: 'Why doesn’t it start?' }).waitFor()
      expect(
        await page.locator('.phone-cluster').evaluate(sheet => sheet.scrollWidth - sheet.clientWidth),
      ).toBeLessThanOrEqual(0)
      // The time and share controls are reachable without scrolling.
      for (const name of [/^(?:Pause|Resume) the simulation/, /10×/, 'Link'])
        expect((await page.getByRole('button', { name }).boundingBox())!.y).toBeLessThan(phone.viewport.height - 30)
    }))

  it('report an unknown exercise in the URL', () =>
    site.open('play/en.html#task/nothing', {}, async page => {
      await page.getByText('Exercise “nothing” was not found').waitFor()
    }))
})

describe('the exercise page', () => {
  it.each([
    ['a small laptop', { viewport: { width: 1366, height: 657 } }],
    ['a phone in landscape', { ...phone, viewport: { width: 844, height: 340 } }],
    ['a small laptop at 200% zoom', { viewport: { width: 683, height: 328 }, deviceScaleFactor: 2 }],
    ['an 800×450 iframe', { viewport: { width: 800, height: 450 } }],
  ])('stays readable with every hint in %s', (_, options) =>
    site.open('play/en.html#task/quota', options, async page => {
      const measureWidth = (selector: string) =>
        page.locator(selector).evaluate(element => element.getBoundingClientRect().width)
      await page.locator('.live-cluster[data-ready]').waitFor({ state: 'attached' })
      for (let hint = 0; hint <= getExercise('quota').hints.length; hint++) {
        // The header and the cluster resize each other, one round per frame.
        for (let frame = 0; frame < 10; frame++) await page.evaluate(() => new Promise(requestAnimationFrame))
        expect(await measureWidth('.task-head .words'), `text at hint ${hint}`).toBeGreaterThan(450)
        expect(await measureWidth('.live-cluster'), `cluster at hint ${hint}`).toBeGreaterThan(600)
        expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0)
        await page.getByRole('button', { name: /^Hint/ }).click()
      }
    }),
  )

  it('scrolls back to the header when the exercise is solved in a short window', () =>
    site.open('play/en.html#task/hello', { viewport: { width: 800, height: 400 } }, async page => {
      await page.locator('.live-cluster[data-ready]').waitFor()
      await page.evaluate(() => scrollTo(0, document.body.scrollHeight))
      await speedUp(page)
      await runCommands(page, ['kubectl run hello --image=nginx'])
      await waitForSolved(page, getExercise('hello'))
      await expect.poll(async () => (await page.locator('h1').boundingBox())!.y).toBeGreaterThanOrEqual(0)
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
