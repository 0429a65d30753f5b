import { expect, it } from 'vitest'
import { rethrowUnlessSystemError, throwIfDiskIsFull, UserError } from '../errors.ts'

it.each([{ code: 'EACCES' }, { code: 'UNKNOWN', syscall: 'open' }])('allows a fallback after %j', fields => {
  expect(() => rethrowUnlessSystemError(Object.assign(new Error('failed'), fields))).not.toThrow()
})

it.each([new TypeError('a bug'), new UserError('a typo')])("doesn't hide %s", error => {
  expect(() => rethrowUnlessSystemError(error)).toThrow(error)
})

it.each(['ENOSPC: no space left on device', '(os error 28)', '(os error 112)'])('reports %j as a full disk', output => {
  expect(() => throwIfDiskIsFull(`Build failed: ${output}`)).toThrow(expect.objectContaining({ code: 'ENOSPC' }))
})

it.each(['ENOSPC: System limit for number of file watchers reached', '(os error 2)'])(
  "doesn't report %j as a full disk",
  output => {
    expect(() => throwIfDiskIsFull(output)).not.toThrow()
  },
)
