import type { SlideConfig } from '#compiler/config'
import { getMessages } from '#client/messages'
import { escapeHtml } from '../site/meta-tags.ts'

const RE_CAPTION_LIST = /<([ou]l) class="captions".*?<\/\1>/s

interface LineAnnotation {
  line: string
  label?: Record<string, string>
}

/** A drawn file has default labels. */
function listAnnotations(props: SlideConfig['props'], language: string): LineAnnotation[] | undefined {
  const { marks, drawn } = (props ?? {}) as { marks?: LineAnnotation[]; drawn?: boolean }
  if (!drawn) return marks

  const t = getMessages('illustrations.your-goal', language)
  const defaults = ['replicas', 'image', 'resources'].map(key => ({ line: `${key}:`, label: { [language]: t(key) } }))
  return [...(marks ?? []), ...defaults]
}

/**
 * Splits a passage into its annotated code, its captions and the remaining HTML. Returns undefined if it has no
 * annotations. `--indent` is the hanging indent of wrapped lines.
 */
export function extractAnnotatedCode(
  bodyHtml: string,
  { component, props }: SlideConfig,
  language: string,
): { code: string; captions: string; rest: string } | undefined {
  const annotations = component === 'MarkedFile' ? listAnnotations(props, language) : undefined
  const [code] = /<pre class="code"[\s\S]*?<\/pre>/.exec(bodyHtml) ?? []
  if (!annotations || !code) return undefined
  const annotated = code.replace(/<span class="line"[^>]*>(.*)/g, (_, content: string) => {
    const [, indent = '', text = ''] = /^([ -]*)(.*)/.exec(content.replace(/<[^>]+>/g, '')) ?? []
    const annotation = annotations.find(({ line }) => text.startsWith(line))
    const label = annotation?.label
    const attribute = label ? ` data-label="${escapeHtml(label[language] ?? label.en ?? '')}"` : ''
    return `<span class="line" style="--indent:${indent.length + 2}ch"${attribute}>${content}`
  })
  const [captions = ''] = RE_CAPTION_LIST.exec(bodyHtml) ?? []
  return { code: annotated, captions, rest: bodyHtml.replace(code, '').replace(captions, '') }
}
