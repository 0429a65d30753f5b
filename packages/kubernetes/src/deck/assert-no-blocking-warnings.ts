import type { Diagnostic } from '#compiler'
import { assertPublishable } from '#cli/log'

/** For a command that prints or exports a part of an article. @throws BlockedError */
export function assertNoBlockingWarnings(warnings: readonly Diagnostic[], allowLeaks?: boolean): void {
  assertPublishable(
    warnings.map(warning => ({ ...warning, severity: 'warning' })),
    { allowLeaks },
  )
}
