import type { DummyRuleMap, OxlintConfig, OxlintOverride } from 'oxlint'
import { join } from 'node:path'
import { defineConfig } from 'oxlint'
import { TOOLKIT_SOURCES } from './scripts/talk-names.ts'

interface ImportRestriction {
  files: string[]
  excludeFiles?: string[]
  forbidden: string[]
}

const CLUSTER = 'packages/cluster/src'
const API_CLIENTS = ['scheduler', 'controllers', 'cloud', 'kubelet', 'kube-proxy']

/** Import restrictions in addition to `PACKAGES`: the layers inside the simulator, and lower packages that a folder avoids. */
const RESTRICTED_IMPORTS: ImportRestriction[] = [
  {
    files: [`${CLUSTER}/*.ts`],
    excludeFiles: [`${CLUSTER}/{index,cluster,connection,follow-log,openapi-descriptions}.ts`],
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

/** oxlint has no types for Vue files, so scripts/lint-vue.ts runs these on their scripts. */
export const TYPE_AWARE_RULES: DummyRuleMap = {
  // In tests too: a fast-check property that isn't awaited checks nothing.
  'typescript/no-floating-promises': 'error',
  'typescript/no-misused-promises': 'error',
  'typescript/no-array-delete': 'error',
  'typescript/no-for-in-array': 'error',
  'typescript/no-implied-eval': 'error',
}

/** In addition to the category `correctness`. */
const GENERAL_RULES: DummyRuleMap = {
  'accessor-pairs': 'error',
  'array-callback-return': 'error',
  'default-case-last': 'error',
  'eqeqeq': ['error', 'smart'],
  'new-cap': ['error', { capIsNew: false }],
  'no-alert': 'error',
  'no-array-constructor': 'error',
  'no-case-declarations': 'error',
  'no-empty': ['error', { allowEmptyCatch: true }],
  'no-extend-native': 'error',
  'no-extra-bind': 'error',
  'no-fallthrough': 'error',
  'no-labels': 'error',
  'no-lone-blocks': 'error',
  'no-new': 'error',
  'no-new-func': 'error',
  'no-new-wrappers': 'error',
  'no-proto': 'error',
  'no-prototype-builtins': 'error',
  'no-regex-spaces': 'error',
  'no-self-compare': 'error',
  'no-sequences': 'error',
  'no-template-curly-in-string': 'error',
  'no-throw-literal': 'error',
  'no-unneeded-ternary': ['error', { defaultAssignment: false }],
  'no-unreachable-loop': 'error',
  'no-unused-expressions': ['error', { allowShortCircuit: true, allowTaggedTemplates: true, allowTernary: true }],
  'no-unused-vars': ['error', { argsIgnorePattern: '^_', varsIgnorePattern: '^_', ignoreRestSiblings: true }],
  'no-use-before-define': ['error', { classes: false, functions: false, variables: true }],
  'no-useless-call': 'error',
  'no-useless-computed-key': 'error',
  'no-useless-constructor': 'error',
  'no-useless-escape': ['error', { allowRegexCharacters: ['-'] }],
  'no-useless-return': 'error',
  'no-var': 'error',
  'object-shorthand': ['error', 'always', { avoidQuotes: true }],
  'one-var': ['error', { initialized: 'never' }],
  'prefer-arrow-callback': 'error',
  'prefer-const': ['error', { destructuring: 'all', ignoreReadBeforeAssign: true }],
  'prefer-exponentiation-operator': 'error',
  'prefer-object-has-own': 'error',
  'prefer-promise-reject-errors': 'error',
  'prefer-regex-literals': ['error', { disallowRedundantWrapping: true }],
  'prefer-rest-params': 'error',
  'prefer-spread': 'error',
  'prefer-template': 'error',
  'sort-imports': ['error', { ignoreCase: true, ignoreDeclarationSort: true }],
  'symbol-description': 'error',
  'yoda': 'error',

  'import/consistent-type-specifier-style': ['error', 'prefer-top-level'],
  'import/first': 'error',
  'import/no-duplicates': 'error',
  'import/no-mutable-exports': 'error',
  'import/no-named-default': 'error',

  'node/no-path-concat': 'error',

  'typescript/ban-ts-comment': ['error', { 'ts-expect-error': 'allow-with-description' }],
  'typescript/consistent-type-definitions': ['error', 'interface'],
  'typescript/consistent-type-imports': ['error', { disallowTypeAnnotations: false }],
  'typescript/method-signature-style': ['error', 'property'],
  'typescript/no-empty-object-type': ['error', { allowInterfaces: 'always' }],
  'typescript/no-import-type-side-effects': 'error',
  'typescript/no-namespace': 'error',
  'typescript/no-non-null-asserted-nullish-coalescing': 'error',
  'typescript/no-unnecessary-type-constraint': 'error',
  'typescript/no-unsafe-function-type': 'error',

  'unicorn/error-message': 'error',
  'unicorn/escape-case': 'error',
  'unicorn/new-for-builtins': 'error',
  'unicorn/no-abusive-eslint-disable': 'error',
  'unicorn/no-instanceof-builtins': 'error',
  'unicorn/no-new-buffer': 'error',
  'unicorn/prefer-includes': 'error',
  'unicorn/prefer-node-protocol': 'error',
  'unicorn/prefer-number-properties': ['error', { checkInfinity: false, checkNaN: false }],
  'unicorn/prefer-type-error': 'error',
  'unicorn/throw-new-error': 'error',

  'vitest/consistent-test-it': ['error', { fn: 'it', withinDescribe: 'it' }],
  'vitest/no-identical-title': 'error',
  'vitest/no-import-node-test': 'error',
  'vitest/prefer-lowercase-title': 'error',
  'vitest/valid-expect': ['error', { maxArgs: 2 }],

  'vue/no-required-prop-with-default': 'error',
  'vue/prop-name-casing': 'error',
}

/** Rules of the category `correctness` that reject what Podium does on purpose. */
const DISABLED_RULES: DummyRuleMap = {
  // The simulator's callbacks are generators, whether or not they wait.
  'require-yield': 'off',
  // The type checker does this, and knows Vite's `?worker`.
  'import/default': 'off',
  // Spreading a string splits it into code points, and spread arrays group a long list.
  'typescript/no-misused-spread': 'off',
  'unicorn/no-useless-spread': 'off',
  // Parsed YAML and JSON may differ from their types, and messages quote whatever they contain.
  'typescript/no-base-to-string': 'off',
  'typescript/no-useless-default-assignment': 'off',
  'typescript/restrict-template-expressions': 'off',
  // These report `Promise.all` with optional values, `() => void run()`, sorted tuples and destructured closures.
  'typescript/await-thenable': 'off',
  'typescript/no-meaningless-void-operator': 'off',
  'typescript/require-array-sort-compare': 'off',
  'typescript/unbound-method': 'off',
  // Tests assert in helpers, are generated from recordings, and skip when a program is missing.
  'vitest/expect-expect': 'off',
  'vitest/no-conditional-expect': 'off',
  'vitest/no-conditional-tests': 'off',
  'vitest/no-disabled-tests': 'off',
  'vitest/no-standalone-expect': 'off',
  'vitest/valid-title': 'off',
  // It misses a `test` that comes from a file of fixtures. podium/no-focused-tests doesn't.
  'vitest/no-focused-tests': 'off',
  // A spy needs no type, and the system words some errors differently on each platform.
  'vitest/require-mock-type-parameters': 'off',
  'vitest/require-to-throw-message': 'off',
}

function restrictImports({ files, excludeFiles, forbidden }: ImportRestriction): OxlintOverride {
  const regex = `(^|/)(${forbidden.join('|')})(/|\\.ts$|$)`
  const message = 'This folder must not depend on it. See RESTRICTED_IMPORTS in oxlint.config.ts.'
  return { files, excludeFiles, rules: { 'no-restricted-imports': ['error', { patterns: [{ regex, message }] }] } }
}

export default defineConfig<OxlintConfig>({
  options: { typeAware: true, reportUnusedDisableDirectives: 'error', respectEslintDisableDirectives: false },
  ignorePatterns: ['**/fixtures/**', 'bin/config.d.ts', 'public/**', 'snippets/**'],
  plugins: ['import', 'node', 'oxc', 'typescript', 'unicorn', 'vitest', 'vue'],
  jsPlugins: [join(import.meta.dirname, 'scripts/lint-plugin.ts')],
  settings: { projectRoot: import.meta.dirname },
  categories: { correctness: 'error' },
  rules: {
    ...GENERAL_RULES,
    ...DISABLED_RULES,
    ...TYPE_AWARE_RULES,
    'podium/imports': 'error',
    'podium/no-focused-tests': 'error',
    'podium/no-super-linear-backtracking': 'error',
    'import/no-cycle': 'error',
  },
  overrides: [
    {
      // The type checker skips these.
      files: ['**/*.{js,cjs}'],
      env: { browser: true, node: true, serviceworker: true },
      rules: { 'no-undef': 'error' },
    },
    {
      // scripts/lint-vue.ts checks the Vue files, and tests/repo/talk-names.test.ts the style sheets.
      files: [`${TOOLKIT_SOURCES}.{ts,js}`],
      rules: { 'podium/no-talk-names': 'error' },
    },
    {
      files: ['{components,packages,talk}/**/*.{js,ts,vue}', 'setup/{main,root,routes}.ts'],
      excludeFiles: NODE_ONLY_FILES,
      rules: { 'podium/no-node-only-syntax': 'error' },
    },
    {
      // It would make every importer asynchronous.
      files: ['{packages,talk}/**/*.{js,ts}'],
      excludeFiles: NODE_ONLY_FILES,
      rules: { 'node/no-top-level-await': 'error' },
    },
    ...RESTRICTED_IMPORTS.map(restrictImports),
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
  ],
})
