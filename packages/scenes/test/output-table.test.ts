import { expect, it } from 'vitest'
import { wrapOutput } from '../src/draw/charts/workload-layout.ts'
import { width } from '../src/draw/portrait/drawing-helpers.ts'

it('keeps the columns of each table aligned on a phone', () => {
  const output = [
    'NAME   READY   UP-TO-DATE   AVAILABLE   AGE',
    'web    5/5     5            5           16s',
    'NAME       DATA',
    'settings   1',
  ]
  expect(wrapOutput(output, width)).toEqual([
    'NAME READY UP-TO-DATE AVAILABLE AGE',
    'web  5/5   5          5         16s',
    'NAME      DATA',
    'settings  1',
  ])
})

it('continues a wide table below, and keeps the row of an empty cell', () => {
  const output = [
    '  NAME                   READY   STATUS    TRACK',
    'A web-7887448d46-8n2gs   1/1     Running',
    'B web-7887448d46-g7mw2   0/1     Error     canary',
  ]
  expect(wrapOutput(output, width)).toEqual([
    '  NAME                  READY  STATUS',
    'A web-7887448d46-8n2gs  1/1    Running',
    'B web-7887448d46-g7mw2  0/1    Error',
    'TRACK',
    '',
    'canary',
  ])
})
