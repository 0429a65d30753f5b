import type { UserTemplate } from '#formats/pptx-template'
import { readFile, stat } from 'node:fs/promises'
import { UserError } from '#base/errors'
import { MAX_TEMPLATE_BYTES, readTemplate, TemplateError } from '#formats/pptx-template'

export interface LoadedTemplate extends UserTemplate {
  path: string
}

/** Reads the file that `--template` names. */
export async function loadTemplate(path: string): Promise<LoadedTemplate> {
  const stats = await stat(path).catch(() => undefined)
  if (!stats?.isFile()) throw new UserError(`${path}: no such file. Pass a .potx or .pptx file to --template`)
  if (stats.size > MAX_TEMPLATE_BYTES)
    throw new UserError(
      `${path}: the template is larger than ${MAX_TEMPLATE_BYTES / 1e6} MB. Save a copy without its slides`,
    )

  try {
    return { ...readTemplate(await readFile(path)), path }
  } catch (error) {
    throw error instanceof TemplateError ? new UserError(`${path}: ${error.message}`) : error
  }
}

export function describeLayouts({ path, looks }: LoadedTemplate): string {
  // A name comes from the file, so it could hold a terminal's control characters.
  const [cover, section, content] = [looks.cover, looks.section, looks.content].map(({ layoutName }) =>
    JSON.stringify(layoutName),
  )
  return `${path}: using the layout ${cover} for the cover, ${section} for dividers and ${content} for content`
}
