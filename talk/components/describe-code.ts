import type { CodeFigure, SlideConfig } from '#kubernetes/drawing'
import { listDefaultMarks } from './illustrations/your-goal.ts'

interface MarkedFileProps {
  marks?: { line: string; label?: Record<string, string> }[]
  drawn?: boolean
}

/** Says how the reading view shows the code block that a slide's component stands for. */
export function describeCode({ component, props = {} }: SlideConfig, language: string): CodeFigure | undefined {
  if (component === 'TerminalSession') return { isSession: true }

  const { marks, drawn } = props as MarkedFileProps
  if (component !== 'MarkedFile' || !(marks || drawn)) return undefined

  const own = (marks ?? []).map(({ line, label }) => ({ line, label: label && (label[language] ?? label.en ?? '') }))
  return { annotations: drawn ? [...own, ...listDefaultMarks(language)] : own }
}
