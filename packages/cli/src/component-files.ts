import type { CompileOptions } from '#compiler'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { projectRoot } from '#base/paths'
import content from '#extension/content'
import { findIllustrationFile } from './illustration-files.ts'
import { toPascalCase } from './slidev/read-component-tags.ts'

const RE_STEP_CAPTIONS = /\b(?:defineIllustration|SteppedIllustration|DiagramTag|step-caption)\b/

/** Finds the file of a tag. Like Slidev, it searches the subfolders of components/ too. */
export function findComponentFile(tag: string, root = projectRoot): string | undefined {
  const folder = join(root, 'components')
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : []
  const file = files.find(path => basename(path).startsWith(`${tag}.`))
  return file ? join(folder, file) : findIllustrationFile(tag, root)
}

/** Tells the compiler which tags are Podium's. */
export const findComponent: CompileOptions['findComponent'] = tag => {
  const scene = content.sceneTags?.[toPascalCase(tag)]
  return scene || findComponentFile(tag) ? { scene } : undefined
}

/** Whether a tag shows its captions in the two lines below its picture. A user's component may have more room. */
export function showsStepCaptions(tag: string): boolean {
  const file = findComponentFile(tag)
  return file !== undefined && RE_STEP_CAPTIONS.test(readFileSync(file, 'utf8'))
}
