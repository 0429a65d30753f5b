// Lints what oxlint can't in Vue files: templates, styles, and the rules that need types.
import type { SFCDescriptor, SFCTemplateBlock } from 'vue/compiler-sfc'
import { spawnSync } from 'node:child_process'
import {
  copyFileSync,
  globSync,
  mkdirSync,
  mkdtempDisposableSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join, matchesGlob, relative, resolve } from 'node:path'
import process from 'node:process'
import { parse } from 'vue/compiler-sfc'
import { resolveProjectPath } from '#base/paths'
import { TYPE_AWARE_RULES } from '../oxlint.config.ts'
import { formatTalkNameError, RE_TALK_NAME, TOOLKIT_SOURCES } from './talk-names.ts'

type TemplateNode = NonNullable<SFCTemplateBlock['ast']>['children'][number]
type ElementNode = Extract<TemplateNode, { tag: string }>

interface Problem {
  file: string
  line: number
  rule: string
  message: string
}

interface OxlintReport {
  number_of_files: number
  diagnostics: { filename: string; code?: string; message: string; labels: { span: { line: number } }[] }[]
}

const RE_SAFE_HTML_COMMENT = /^<!-- safe-html: \S/

function isElement(node: TemplateNode): node is ElementNode {
  return 'tag' in node
}

function hasDirective(node: TemplateNode | undefined, name: string): boolean {
  return !!node && isElement(node) && node.props.some(prop => 'modifiers' in prop && prop.name === name)
}

function bindsProp(element: ElementNode, name: string): boolean {
  return element.props.some(prop => 'modifiers' in prop && prop.name === 'bind' && prop.arg?.loc.source === name)
}

function setsHtml(node: TemplateNode | undefined): boolean {
  return hasDirective(node, 'html') || (!!node && isElement(node) && bindsProp(node, 'innerHTML'))
}

function hasKey(element: ElementNode): boolean {
  if (bindsProp(element, 'key')) return true
  return element.tag === 'template' && element.children.filter(isElement).every(hasKey)
}

function isSafeHtmlComment(node: TemplateNode | undefined): boolean {
  return RE_SAFE_HTML_COMMENT.test(node?.loc.source ?? '')
}

function* checkTemplate(file: string, children: TemplateNode[]): Generator<Problem> {
  const nodes = children.filter(node => node.loc.source.trim() !== '')

  for (const [index, node] of nodes.entries()) {
    const location = { file, line: node.loc.start.line }

    if (setsHtml(node) && !isSafeHtmlComment(nodes[index - 1])) {
      const message =
        'v-html can run scripts. If Podium made or sanitized the markup, add <!-- safe-html: reason --> above.'
      yield { ...location, rule: 'podium(no-v-html)', message }
    }
    if (isSafeHtmlComment(node) && !setsHtml(nodes[index + 1]))
      yield { ...location, rule: 'podium(unused-safe-html)', message: 'The next element has no v-html.' }
    if (!isElement(node)) continue

    if (hasDirective(node, 'for') && !hasKey(node))
      yield { ...location, rule: 'podium(require-v-for-key)', message: 'v-for needs a :key.' }
    yield* checkTemplate(file, node.children)
  }
}

function checkTalkNames({ filename: file, source }: SFCDescriptor): Problem[] {
  if (!matchesGlob(file, `${TOOLKIT_SOURCES}.vue`)) return []

  return [...source.matchAll(RE_TALK_NAME)].map(({ 0: name, index }) => ({
    file,
    line: source.slice(0, index).split('\n').length,
    rule: 'podium(no-talk-names)',
    message: formatTalkNameError(name),
  }))
}

/** Returns the script blocks as one module, with every line where it is in the Vue file. */
function extractScripts({ script, scriptSetup }: SFCDescriptor): string {
  const lines: string[] = []
  for (const { content, loc } of [script, scriptSetup].filter(block => block !== null)) {
    for (const [index, line] of content.split('\n').entries()) lines[loc.start.line - 1 + index] = line
  }
  // Vue's types declare `defineProps` and the other macros.
  return `${lines.join('\n')}\nimport 'vue'\n`
}

/** Writes the scripts to `folder`/scripts as TypeScript files, whose imports resolve as they do in the project. */
function writeScriptProject(folder: string, components: SFCDescriptor[]): void {
  for (const component of components) {
    const path = join(folder, 'scripts', `${component.filename}.ts`)
    mkdirSync(dirname(path), { recursive: true })
    writeFileSync(path, extractScripts(component))
  }

  // The `#` aliases are relative to package.json, and `rootDirs` resolves the relative imports.
  copyFileSync('package.json', join(folder, 'package.json'))
  for (const name of ['node_modules', 'packages']) symlinkSync(resolve(name), join(folder, name), 'junction')
  const tsconfig = {
    extends: resolve('tsconfig.json'),
    compilerOptions: { rootDirs: ['scripts', process.cwd()] },
    include: ['scripts', resolve('packages/*/src/**/*.d.ts')],
  }
  writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify(tsconfig))

  const config = { options: { typeAware: true }, categories: { correctness: 'off' }, rules: TYPE_AWARE_RULES }
  writeFileSync(join(folder, '.oxlintrc.json'), JSON.stringify(config))
}

function checkScripts(components: SFCDescriptor[]): Problem[] {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'podium-lint-'))
  writeScriptProject(folder.path, components)

  const args = [resolveProjectPath('node_modules/oxlint/bin/oxlint'), '--format=json', 'scripts']
  const { stdout, stderr, status } = spawnSync(process.execPath, args, { cwd: folder.path, encoding: 'utf8' })
  const report = stdout.startsWith('{') ? (JSON.parse(stdout) as OxlintReport) : undefined
  const hasCrashed = status !== 0 && report?.diagnostics.length === 0
  if (report?.number_of_files !== components.length || hasCrashed)
    throw new Error(`oxlint didn't check every script:\n${stdout}${stderr}`)

  return report.diagnostics.map(({ filename, code = 'oxlint', message, labels }) => ({
    file: relative('scripts', filename).replace(/\.ts$/, ''),
    line: labels[0]?.span.line ?? 1,
    rule: code,
    message,
  }))
}

function lintFiles(files: string[]): Problem[] {
  const results = files.map(filename => parse(readFileSync(filename, 'utf8'), { filename, sourceMap: false }))

  const problems = results.flatMap(({ descriptor, errors }) => [
    ...errors.map(error => ({
      file: descriptor.filename,
      line: ('loc' in error && error.loc?.start.line) || 1,
      rule: 'vue(syntax)',
      message: error.message,
    })),
    ...checkTemplate(descriptor.filename, descriptor.template?.ast?.children ?? []),
    ...checkTalkNames(descriptor),
  ])

  return [...problems, ...checkScripts(results.map(({ descriptor }) => descriptor))]
}

const problems = lintFiles(
  globSync('**/*.vue', { exclude: ['**/node_modules', '**/fixtures', 'dist', 'test-results'] }),
)
for (const { file, line, rule, message } of problems) console.error(`${file}:${line}: ${rule}: ${message}`)
if (problems.length > 0) process.exitCode = 1
