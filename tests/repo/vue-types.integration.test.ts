import { execSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { projectRoot } from '#base/paths'

function checkTypes(project: string): string {
  try {
    return execSync(`npm run typecheck -- --project ${project}`, { cwd: projectRoot, encoding: 'utf8' })
  } catch (error) {
    return (error as { stdout: string }).stdout
  }
}

// Vue's mapper for TypeScript 7 is an alpha, and a type check that skipped the templates would pass.
it('reports the mistakes in a template', () => {
  const errors = checkTypes('tests/fixtures/vue-type-errors').match(/^.*: error .*/gm)

  expect(errors).toEqual([
    expect.stringMatching(/Mistakes\.vue\(9,.* 'string' is not assignable to type 'number'/),
    expect.stringMatching(/Mistakes\.vue\(10,.* 'colour' does not exist/),
    expect.stringMatching(/Mistakes\.vue\(11,.* not assignable .* count: number/),
    expect.stringMatching(/Mistakes\.vue\(12,.* 'replicsa' does not exist/),
  ])
})
