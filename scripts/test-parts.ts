/** The parts of `npm run test:full`. Each must take less than 30 minutes on two cores. */
import { readdirSync } from 'node:fs'
import { relative } from 'node:path'
import { listFilesRecursively } from '#base/cache'
import { UserError } from '#base/errors'
import { projectRoot, resolveProjectPath } from '#base/paths'

/** Each part's test files, as prefixes of their paths. The longest prefix wins, so a file can leave its folder's part. */
export const TEST_PARTS: Record<string, string[]> = {
  'privacy': [
    'packages/cli/test/course/course-privacy.',
    'packages/cli/test/deck/downloads.',
    'packages/cli/test/deck/merge-hiding.',
    'packages/cli/test/import/hidden-',
    'packages/cli/test/reading-view/outline-reading.',
    'packages/cli/test/outline/',
    'packages/compiler/test/layout/selection/passages.',
    'packages/compiler/test/outline/check-outline.',
    'packages/compiler/test/outline/citations.',
    'packages/compiler/test/output/split-article.',
    'packages/compiler/test/parse/includes/code-files.',
    'packages/compiler/test/parse/includes/private-files.',
    'packages/compiler/test/parse/privacy/',
    'packages/compiler/test/parse/speaker-notes/extract-notes.',
    'packages/compiler/test/parse/speaker-notes/private-notes.',
    'packages/compiler/test/text/author-font.',
    'packages/compiler/test/transform/html/embedded-pages.',
    'packages/components/test/scheduler/lab/mask-values.',
    'packages/components/test/scheduler/strip-',
    'packages/components/test/watch/watch-privacy.',
    'packages/editor/test/hide-',
    'packages/formats/test/converters/hidden-',
    'packages/formats/test/converters/word.',
    'packages/kubernetes/test/scenes/strip-',
    'packages/live/test/record/private-values.',
    'tests/cli/scene-props.',
    'tests/cli/download-images.',
    'tests/migrations/hidden-',
    'tests/compiler/outline-drawings.',
    'tests/compiler/privacy-',
    'tests/e2e/editor-safety.',
    'tests/e2e/guard.',
    'tests/e2e/hostile-articles.',
    'tests/e2e/privacy.',
    'tests/talk/edited-versions.',
  ],
  'compiler': [
    'packages/compiler/',
    'packages/diagrams/',
    'packages/editor/',
    'packages/formats/',
    'tests/compiler/',
    'tests/converters/',
    'tests/diagrams/',
    'tests/drawings/',
    'tests/full/editor-actions.',
    'tests/images/',
  ],
  'simulator': ['packages/cluster/'],
  'scenes': [
    'packages/components/',
    'packages/kubernetes/',
    'packages/live/',
    'packages/scenes/',
    'tests/dom/',
    'tests/full/links.',
    'tests/kubernetes/',
  ],
  'commands': [
    'packages/base/',
    'packages/cli/',
    'packages/client/',
    'tests/cli/',
    'tests/migrations/',
    'tests/full/killed-commands.',
    'tests/repo/',
    'tests/slidev/',
    'tests/smoke/',
    'tests/talk/',
  ],
  'browser': ['tests/e2e/'],
  'dev-server': [
    'tests/e2e/present.',
    'tests/e2e/present-slides.',
    'tests/e2e/rehearsal.',
    'tests/e2e/slidev',
    'tests/e2e/slow-server.',
    'tests/e2e/watch-cluster.',
    'tests/e2e/window-sync.',
  ],
  'site': [
    'tests/e2e/cluster-view.',
    'tests/e2e/engines.',
    'tests/e2e/exercises.',
    'tests/e2e/first-slide.',
    'tests/e2e/handout.',
    'tests/e2e/pdf.',
    'tests/e2e/phone.',
    'tests/e2e/reading-view.',
    'tests/e2e/site-links.',
    'tests/e2e/site.',
    'tests/full/exercises.',
  ],
  'slides': [
    'tests/e2e/decks.',
    'tests/e2e/displays.',
    'tests/full/motion.',
    'tests/full/renderers.',
    'tests/full/short-deck.',
  ],
  'package': ['packages/unfold/', 'tests/full/addon.', 'tests/full/install-', 'tests/full/unfold.', 'tests/package/'],
}

function findTestPart(file: string): string | undefined {
  const matches = Object.entries(TEST_PARTS).flatMap(([part, prefixes]) =>
    prefixes.filter(prefix => file.startsWith(prefix)).map(({ length }) => ({ part, length })),
  )
  return matches.sort((a, b) => b.length - a.length)[0]?.part
}

/** Lists the test files, relative to the repository and with forward slashes. */
export function listTestFiles(): string[] {
  const packages = readdirSync(resolveProjectPath('packages'))
  const folders = ['tests', ...packages.map(name => `packages/${name}/test`)]

  return listFilesRecursively(folders.map(resolveProjectPath))
    .map(file => relative(projectRoot, file).replaceAll('\\', '/'))
    .filter(file => file.endsWith('.test.ts') && !file.includes('/node_modules/'))
}

export function listPartFiles(part: string): string[] {
  if (!Object.hasOwn(TEST_PARTS, part))
    throw new UserError(`unknown part "${part}". Valid parts: ${Object.keys(TEST_PARTS).join(', ')}`)

  return listTestFiles().filter(file => findTestPart(file) === part)
}
