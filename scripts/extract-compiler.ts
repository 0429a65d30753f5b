import { execFileSync } from 'node:child_process'
import { existsSync, mkdirSync, mkdtempSync, renameSync } from 'node:fs'
import { dirname } from 'node:path'
import { projectRoot, resolveProjectPath } from '#base/paths'

/**
 * Copies the compiler of a commit into .podium/, from where it finds the installed dependencies.
 * @returns its folder
 */
export function extractCompiler(commit: string): string {
  const folder = resolveProjectPath(`.podium/releases/${commit}`)

  if (!existsSync(folder)) {
    const archive = execFileSync(
      'git',
      ['archive', `${commit}:packages/compiler`, 'src', 'package.json', '*.ts', ':!test'],
      {
        cwd: projectRoot,
        maxBuffer: Infinity,
      },
    )
    mkdirSync(dirname(folder), { recursive: true })
    const draft = mkdtempSync(`${folder}-`)
    execFileSync('tar', ['-x'], { cwd: draft, input: archive })
    renameSync(draft, folder)
  }

  return folder
}
