import { describe, expect, it } from 'vitest'
import { minutesOf, nightOf, placeInDay, timeAt } from '../../src/components/slide/day.ts'

/** A night that is shown first, the evening before it, the night again and the morning. */
const story = [
  { clock: ['3:06', '3:13'], night: true },
  { clock: ['18:00', '3:07'], night: 1 },
  { clock: '18:00' },
  { clock: '3:07', night: true },
  { clock: '3:13', night: true },
  { clock: '8:00' },
]

describe('the day at the foot of the slides', () => {
  it('goes on past midnight', () => {
    expect(['18:00', '22:00', '3:07', '8:00'].map(minutesOf)).toEqual([360, 600, 907, 1200])
  })

  it('has a time a click, and keeps the last one', () => {
    expect([0, 1, 7].map(clicks => timeAt(['3:06', '3:13'], clicks))).toEqual(['3:06', '3:13', '3:13'])
  })

  it('puts what runs ahead of the story where the story gets to it', () => {
    expect(placeInDay(story, 0, '3:06')).toBe(3.5 / 6)
    expect(placeInDay(story, 0, '3:13')).toBe(4.5 / 6)
    expect(story.slice(1).map(({ clock }, at) => placeInDay(story, at + 1, timeAt(clock, 0)))).toEqual(
      [1.5, 2.5, 3.5, 4.5, 5.5].map(place => place / 6),
    )
  })

  it('is dark where it is night, not where night is only remembered', () => {
    expect(nightOf(story)).toEqual([3 / 6, 5 / 6])
    expect(nightOf([{ clock: '18:00' }])).toBeUndefined()
  })
})
