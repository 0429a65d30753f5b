// Podium's own rules for oxlint.
import type { LintRule } from './lint-rule.ts'
import { analyse } from 'scslre'
import { importsRule } from './import-rules.ts'
import { talkNamesRule } from './talk-names.ts'

/** The types declare these for Node, but some supported browsers lack them. */
const NODE_ONLY_SELECTORS = [
  'VariableDeclaration[kind=/using$/]',
  'MemberExpression[object.name="Symbol"][property.name=/^(asyncD|d)ispose$/]',
  'NewExpression[callee.name=/DisposableStack$/]',
  'MemberExpression[object.name="RegExp"][property.name="escape"]',
  'MemberExpression[property.name=/^getOrInsert/]',
]

const FOCUSED_TEST_SELECTORS = ['object.name', 'object.object.name'].map(
  path => `MemberExpression[${path}=/^(describe|it|test)$/][property.name="only"]`,
)

/** oxlint lacks `no-restricted-syntax`. */
function forbidSyntax(selectors: string[], message: string): LintRule {
  return { create: context => ({ [selectors.join(', ')]: node => context.report({ node, message }) }) }
}

/** Such a pattern can take minutes on a long line of a user's file. */
const backtrackingRule: LintRule = {
  create: context => ({
    Literal(node) {
      if (!('regex' in node)) return

      // `Move` would report nearly every pattern that isn't anchored.
      const options = { reportTypes: { Move: false }, maxReports: 1 }
      const [report] = analyse({ source: node.regex.pattern, flags: node.regex.flags }, options).reports
      if (!report) return

      const growth = report.exponential ? 'exponential' : 'polynomial'
      context.report({
        node,
        message: `Two repetitions can share ${report.character.literal.source}, which takes ${growth} time.`,
      })
    },
  }),
}

export default {
  meta: { name: 'podium' },
  rules: {
    'imports': importsRule,
    'no-focused-tests': forbidSyntax(FOCUSED_TEST_SELECTORS, '`only` skips the other tests of this file.'),
    'no-node-only-syntax': forbidSyntax(
      NODE_ONLY_SELECTORS,
      'Pages may load this file, and some browsers lack this feature.',
    ),
    'no-super-linear-backtracking': backtrackingRule,
    'no-talk-names': talkNamesRule,
  },
}
