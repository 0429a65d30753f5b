import antfu from '@antfu/eslint-config'
import { COMPILER_STAGES, importsRule, PACKAGES } from './scripts/import-rules.ts'
import { RE_TALK_NAME, talkNamesRule, TOOLKIT_SOURCES } from './scripts/talk-names.ts'

const CLUSTER = 'packages/cluster/src'
const API_CLIENTS = ['scheduler', 'controllers', 'cloud', 'kubelet', 'kube-proxy']

/** Import restrictions in addition to `PACKAGES`: the layers inside the simulator, and lower packages that a folder avoids. */
const RESTRICTED_IMPORTS: { files: string[]; forbidden: string[]; ignores?: string[] }[] = [
  {
    files: [`${CLUSTER}/*.ts`],
    ignores: [`${CLUSTER}/{index,cluster,connection,follow-log,openapi-descriptions}.ts`],
    forbidden: ['etcd', 'apiserver', 'informer', 'kubectl', ...API_CLIENTS],
  },
  { files: [`${CLUSTER}/etcd/**`], forbidden: ['apiserver', 'informer', 'kubectl', ...API_CLIENTS] },
  { files: [`${CLUSTER}/apiserver/**`], forbidden: ['informer', 'kubectl', ...API_CLIENTS] },
  { files: [`${CLUSTER}/informer/**`], forbidden: ['etcd', 'kubectl', ...API_CLIENTS] },
  { files: API_CLIENTS.map(folder => `${CLUSTER}/${folder}/**`), forbidden: ['etcd', 'kubectl'] },
  {
    files: [
      'packages/client/src/{diagram,reading-view,slide,slide-viewer}/**',
      'packages/kubernetes/src/{addon,slide}/**',
      'packages/components/src/{draw-*,*simulat*}.ts',
      'packages/components/src/{controls,*/picture}/**',
      'packages/live/src/{ui,exercises/ui}/**',
      'packages/scenes/src/{draw,player}/**',
      'components/**',
      'packages/client/src/slidev/layouts/**',
    ],
    forbidden: ['#compiler'],
  },
  { files: ['packages/client/src/slidev/layouts/**'], forbidden: ['#compiler', 'slidev'] },
]

const NONDETERMINISTIC_PROPERTIES = [
  { object: 'Date', property: 'now', message: "Use the simulation's virtual clock." },
  { object: 'Math', property: 'random', message: "Use the simulation's seeded random numbers." },
  { object: 'performance', property: 'now', message: "Use the simulation's virtual clock." },
]

const NONDETERMINISTIC_GLOBALS = [
  'setTimeout',
  'setInterval',
  'queueMicrotask',
  'requestAnimationFrame',
  'document',
  'window',
]

/** Sources that no page loads. */
const NODE_ONLY_FILES = [
  'packages/cli/**',
  'packages/formats/src/converters/powerpoint/**',
  'packages/kubernetes/src/{commands,deck,site,vite}/**',
  'packages/*/test/**',
]

/** The types declare these for Node, but some supported browsers lack them. */
const NODE_ONLY_SYNTAX = [
  'VariableDeclaration[kind=/using$/]',
  'MemberExpression[object.name="Symbol"][property.name=/^(asyncD|d)ispose$/]',
  'NewExpression[callee.name=/DisposableStack$/]',
  'MemberExpression[object.name="RegExp"][property.name="escape"]',
  'MemberExpression[property.name=/^getOrInsert/]',
].map(selector => ({ selector, message: 'Pages may load this file, and some browsers lack this feature.' }))

function forbidImports(names: string[]): ['error', object] {
  const regex = `(^|/)(${names.join('|')})(/|\\.ts$|$)`
  return [
    'error',
    {
      patterns: [{ regex, message: 'This folder must not depend on it. See RESTRICTED_IMPORTS in eslint.config.ts.' }],
    },
  ]
}

export default antfu(
  {
    type: 'app',
    vue: true,
    typescript: true,
    yaml: true,
    markdown: false,
    // oxfmt does the formatting.
    stylistic: false,
    ignores: [
      'dist/**',
      'slides*.md',
      'talk/article/**',
      '.podium/**',
      '**/fixtures/**',
      'bin/config.d.ts',
      'public/**',
      'snippets/**',
      // The preset ignores every folder of this name.
      '!packages/compiler/src/output',
      '!packages/compiler/test/output',
    ],
  },
  {
    rules: {
      'no-console': 'off',
      'node/prefer-global/process': 'off',
      'ts/explicit-function-return-type': 'off',
      'vue/no-v-html': 'error',
      // These conflict with the formatter.
      'unicorn/number-literal-case': 'off',
      'vue/html-closing-bracket-newline': 'off',
      'vue/html-indent': 'off',
      'vue/html-self-closing': 'off',
      'vue/multiline-html-element-content-newline': 'off',
      'vue/singleline-html-element-content-newline': 'off',
    },
  },
  {
    files: ['**/*.{ts,js,vue}'],
    plugins: { podium: { rules: { 'imports': importsRule, 'no-talk-names': talkNamesRule } } },
    // ESLint's cache depends on the settings, so a change of the order invalidates it.
    settings: { packages: PACKAGES, stages: COMPILER_STAGES },
    rules: { 'podium/imports': 'error' },
  },
  {
    // tests/repo/talk-names.test.ts checks the style sheets.
    files: [`${TOOLKIT_SOURCES}.{ts,js,vue}`],
    // A new name invalidates the cache.
    settings: { talkNames: RE_TALK_NAME.source },
    rules: { 'podium/no-talk-names': 'error' },
  },
  {
    files: ['packages/kubernetes/src/commands/**'],
    rules: { 'antfu/no-top-level-await': 'off' },
  },
  {
    // In tests too: a fast-check property that isn't awaited checks nothing.
    files: ['{bench,components,packages,scripts,setup,talk,tests}/**/*.{ts,vue}'],
    languageOptions: {
      parserOptions: { projectService: true, extraFileExtensions: ['.vue'], tsconfigRootDir: import.meta.dirname },
    },
    rules: { 'ts/no-floating-promises': 'error', 'ts/no-misused-promises': 'error' },
  },
  {
    files: ['{components,packages,talk}/**/*.{js,ts,vue}', 'setup/{main,root,routes}.ts'],
    ignores: NODE_ONLY_FILES,
    rules: { 'no-restricted-syntax': ['error', ...NODE_ONLY_SYNTAX] },
  },
  {
    // French puts no-break spaces before some punctuation.
    files: ['**/locales/*.yaml', '**/labels.json'],
    rules: { 'no-irregular-whitespace': 'off', 'yaml/no-irregular-whitespace': 'off' },
  },
  ...RESTRICTED_IMPORTS.map(({ files, forbidden, ignores = [] }) => ({
    files,
    ignores,
    rules: { 'no-restricted-imports': forbidImports(forbidden) },
  })),
  {
    files: [
      `${CLUSTER}/**`,
      'packages/kubernetes/src/scene-files/**',
      'packages/components/src/*.ts',
      'packages/components/src/{scheduler,watch}/**',
      'packages/scenes/src/frames/**',
      'talk/scenes/**',
    ],
    rules: {
      'no-restricted-properties': ['error', ...NONDETERMINISTIC_PROPERTIES],
      'no-restricted-globals': ['error', ...NONDETERMINISTIC_GLOBALS],
    },
  },
)
