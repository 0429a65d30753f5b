import type { FitContext } from './context.ts'

export function reportShortened(what: string, line: number, { report }: FitContext): void {
  report.warn(line, `${what} shortened on its slide; the full text is in presenter mode`, 'text-shortened')
}
