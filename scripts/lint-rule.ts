import type { RuleTester } from 'oxlint/plugins-dev'

/** oxlint doesn't export this type by name. */
export type LintRule = Parameters<RuleTester['run']>[1]
