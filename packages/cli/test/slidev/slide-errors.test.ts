import { expect, it } from 'vitest'
import { findSlideNumbers, formatSlideErrors } from '../../src/slidev/slide-errors.ts'

const BUILD_OUTPUT = `
  Slidev  v53.0.0 (global)

  theme       @slidev/theme-default
✗ Build failed in 6.07s
Build failed with 1 error:

[plugin vite:vue] /deck/own/try.slide.md__slidev_2.md:4:12
RolldownError: Error parsing JavaScript expression: Unexpected token (1:2)
    at createCompilerError (compiler-core.cjs.js:1378:17)
`

it('reports the cause of a failed build, not Slidev’s banner', () => {
  expect(formatSlideErrors(findSlideNumbers(BUILD_OUTPUT), ['talk.md:1', 'talk.md:11-12'], [BUILD_OUTPUT])).toBe(
    'talk.md:11: slide 2 failed to render: Error parsing JavaScript expression: Unexpected token (1:2)',
  )
})
