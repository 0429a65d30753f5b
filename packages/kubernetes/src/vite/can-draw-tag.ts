import type { ComponentTag } from '#client/markdown'
import { existsSync } from 'node:fs'
import { resolveProjectPath } from '#base/paths'
import { findIllustrationFile } from '#cli/project'
import { listTagProps } from '#components/tags'
import { listTagPaths } from '../deck/input-files/resolve-tag-files.ts'
import { listPropEdits } from './strip-scene-props.ts'

/** Any other file in components/ is the user's, and may rely on Slidev. */
const COMPONENT_PROPS = new Map([
  ['MarkedFile', ['of', 'marks', 'answer', 'drawn']],
  ['PracticeTask', ['id', 'title', 'story', 'goal', 'site', 'task']],
  ['Scene', ['name', 'input', 'captions', 'lang', 'at', 'maxSteps']],
  ['TerminalSession', ['of']],
])
const ILLUSTRATION_PROPS = ['view', 'tells', 'asks', 'at', 'mini', 'there', 'writes']

function isIllustration(name: string): boolean {
  return (
    existsSync(resolveProjectPath(`components/illustrations/${name}.vue`)) || findIllustrationFile(name) !== undefined
  )
}

function listProps(name: string): string[] | undefined {
  return COMPONENT_PROPS.get(name) ?? listTagProps(name) ?? (isIllustration(name) ? ILLUSTRATION_PROPS : undefined)
}

export function canDrawTag({ name, props, source }: ComponentTag): boolean {
  // Any other attribute may be a directive or a UnoCSS utility.
  const known = listProps(name)
  if (!known || !props.every(prop => known.includes(prop))) return false

  // Only Slidev's transformer reads the files that a scene names, and normalizes its input.
  return listTagPaths(source).length === 0 && listPropEdits(source).length === 0
}
