/** Checks that the development server serves our sources without altering their literals. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseSync } from 'vite'
import { projectRoot } from '../../packages/cli/src/log/run-command.ts'
import { sampleCases } from '../../packages/compiler/test/sweep.ts'

const BROWSER_FOLDERS = [
  'packages/cluster/src',
  'components',
  'packages/client/src/diagram',
  'packages/client/src/reading-view',
  'packages/client/src/slide',
  'packages/client/src/slide-viewer',
  'packages/kubernetes/src/addon',
  'packages/kubernetes/src/slide',
  'packages/components/src',
  'packages/live/src',
  'packages/scenes/src',
  'packages/client/src/locales',
  'packages/client/src/slidev/layouts',
  'talk/components',
  'talk/scenes',
]

/** AST properties that are stripped before the code reaches a browser. */
const TYPE_KEYS = new Set([
  'attributes',
  'typeAnnotation',
  'typeParameters',
  'typeArguments',
  'returnType',
  'superTypeArguments',
  'implements',
])

/** Collects a module's string and regular expression literals, except types and relative paths. */
function collectLiterals(name: string, code: string): string[] {
  const found: string[] = []
  const visit = (node: unknown): void => {
    if (Array.isArray(node)) return node.forEach(visit)
    if (typeof node !== 'object' || node === null) return
    const { type, value, regex, source, ...parts } = node as Record<string, any>
    // Vite replaces a glob pattern with the matching modules.
    if (
      /^TS(?:Interface|TypeAlias|Declare)/.test(type) ||
      (type === 'CallExpression' && parts.callee?.property?.name === 'glob')
    ) {
      return
    }
    if (type === 'Literal' && (regex || typeof value === 'string')) found.push(regex ? regex.pattern : value)
    else if (type === 'TemplateElement') found.push(value.cooked ?? value.raw)
    else visit(value)
    for (const [key, part] of Object.entries(parts)) {
      if (!TYPE_KEYS.has(key)) visit(part)
    }
  }
  visit(parseSync(name, code).program)
  return found.filter(text => !/^\.{1,2}\//.test(text))
}

/**
 * Lists the literals that the server drops or changes, such as `cluster/kubectl/flags.ts: [+-]?\d+`.
 * @param url the server's root, with a trailing slash
 */
export async function findAlteredLiterals(url: string): Promise<string[]> {
  // Standalone pages are built separately, and scene blocks run in Node.
  const files = BROWSER_FOLDERS.flatMap(folder =>
    readdirSync(join(projectRoot, folder), { recursive: true, encoding: 'utf8' }).map(
      file => `${folder}/${file.replaceAll('\\', '/')}`,
    ),
  ).filter(file => /\.(?:ts|vue)$/.test(file) && !/\.d\.ts$|\/(?:page|scene-block)\//.test(file))
  const differences: string[] = []
  for (const file of sampleCases(files)) {
    const code = readFileSync(join(projectRoot, file), 'utf8')
    // Skip modules that only Node loads.
    if (/from '(?:node:|selfsigned)/.test(code) || /(?:render-static|render-portrait|locales.catalogs)\.ts$/.test(file))
      continue
    const original = file.endsWith('.vue') ? (/<script setup[^>]*>([\s\S]*?)<\/script>/.exec(code)?.[1] ?? '') : code
    // A server that is busy for longer than its keep-alive timeout resets a reused connection.
    const response = await fetch(`${url}${file}`, { headers: { accept: '*/*', connection: 'close' } })
    // Of the talk's files, it serves only those that a slide has imported.
    if (response.status === 403 && file.startsWith('talk/')) continue

    const served = new Set(collectLiterals('served.js', await response.text()))
    differences.push(
      ...collectLiterals('own.ts', original)
        .filter(text => !served.has(text))
        .map(text => `${file}: ${text}`),
    )
  }
  return differences
}
