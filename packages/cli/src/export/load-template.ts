import type { UserTemplate } from '#formats/pptx-template'
import { readFile, stat } from 'node:fs/promises'
import { UserError } from '#base/errors'
import { MAX_TEMPLATE_BYTES, readTemplate, TemplateError } from '#formats/pptx-template'
import { formatProblem, parseProblem } from '../log/format-problems.ts'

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

/** A name comes from the file, so it could hold a terminal's control characters. */
const quote = (name: string) => JSON.stringify(name)

/** Returns a line about the chosen layouts, and a notice if the template loses something. */
export function describeTemplate({ path, looks, masterName, incompleteLayouts }: LoadedTemplate): string[] {
  const [cover, section, content] = [looks.cover, looks.section, looks.content].map(look => quote(look.layoutName))
  const master = masterName === undefined ? '' : `the master ${quote(masterName)}, with `
  const choice = `${path}: using ${master}the layout ${cover} for the cover, ${section} for dividers and ${content} for content`
  if (incompleteLayouts.length === 0) return [choice]

  const places = new Set(incompleteLayouts.map(name => (name ? quote(name) : 'the master')))
  const loss = `${path}: an image or object of ${[...places].join(', ')} is left out, because it is linked, damaged or in an unsupported format. Insert it as a PNG image, under View > Slide Master`
  return [choice, formatProblem(parseProblem('notice', loss))]
}
