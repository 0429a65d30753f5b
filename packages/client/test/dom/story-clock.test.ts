import { describe, expect, it } from 'vitest'
import { toMinutesSinceNoon } from '#compiler/clock'
import { getNightRange, getTimeAtClick, getTimelinePosition } from '../../src/shared/story-clock.ts'

/** A flash-forward to the night, then the evening before, the night again and the morning. */
const story = [
  { clock: ['3:06', '3:13'], night: true },
  { clock: ['18:00', '3:07'], night: 1 },
  { clock: '18:00' },
  { clock: '3:07', night: true },
  { clock: '3:13', night: true },
  { clock: '8:00' },
]

describe('story timeline', () => {
  it('continues past midnight', () => {
    expect(['18:00', '22:00', '3:07', '8:00'].map(toMinutesSinceNoon)).toEqual([360, 600, 907, 1200])
  })

  it('has one time per click and keeps the last', () => {
    expect([0, 1, 7].map(clicks => getTimeAtClick(['3:06', '3:13'], clicks))).toEqual(['3:06', '3:13', '3:13'])
  })

  it('places a flash-forward where the story reaches its time', () => {
    expect(getTimelinePosition(story, 0, '3:06')).toBe(3.5 / 6)
    expect(getTimelinePosition(story, 0, '3:13')).toBe(4.5 / 6)
    expect(story.slice(1).map(({ clock }, at) => getTimelinePosition(story, at + 1, getTimeAtClick(clock, 0)))).toEqual(
      [1.5, 2.5, 3.5, 4.5, 5.5].map(place => place / 6),
    )
  })

  it('excludes flash-forwards from the night range', () => {
    expect(getNightRange(story)).toEqual([3 / 6, 5 / 6])
    expect(getNightRange([{ clock: '18:00' }])).toBeUndefined()
  })
})
