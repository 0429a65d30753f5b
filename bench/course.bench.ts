/**
 * Builds a course of linked lessons. Compares a rebuild after editing one with building that lesson alone, and the peak
 * memory with that of a shorter course. Needs `ps`. Set LESSONS for a longer course.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFile, cp, mkdtempDisposable, readFile, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { resolveProjectPath } from '#base/paths'
import { report, reportRatio } from './report.ts'

const LESSONS = Number(process.env.LESSONS ?? 6)
const FEW_LESSONS = Math.max(3, Math.round(LESSONS / 3))
const MAX_REBUILD_RATIO = 1.4
/** Garbage is collected at different moments in each run. */
const MAX_MEMORY_RATIO = 1.15

await using temporary = await mkdtempDisposable(join(tmpdir(), 'podium-bench-'))
const folder = temporary.path
const getFileName = (number: number) => `${number}-lesson-${number}.md`

/** Each lesson is the example article with its own text and diagram, and a link to the next lesson. */
async function writeCourse(name: string, count: number): Promise<void> {
  const example = resolveProjectPath('packages/editor/src/example')
  const text = await readFile(join(example, 'sky.en.md'), 'utf8')
  await cp(example, join(folder, name), { recursive: true, filter: path => !path.endsWith('.md') })
  for (let number = 1; number <= count; number++) {
    const link = `\n## Further reading\n\nThe [next lesson](${getFileName((number % count) + 1)}#further-reading) goes on.\n`
    await writeFile(join(folder, name, getFileName(number)), text.replaceAll(/light\b/g, `light ${number}`) + link)
  }

  const lessons = Array.from({ length: count }, (_, index) => getFileName(index + 1))
  await writeFile(join(folder, name, 'index.md'), `---\nlessons: [${lessons.join(', ')}]\n---\n`)
}

/** The resident memory of a process and its descendants, in MB. */
function measureMemory(root: number): number {
  const rows = execFileSync('ps', ['-A', '-o', 'pid=,ppid=,rss='], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map(row => row.trim().split(/\s+/).map(Number))
  const sum = (id: number): number =>
    rows.reduce((total, [pid = 0, parent, rss = 0]) => total + (pid === id ? rss : parent === id ? sum(pid) : 0), 0)
  return sum(root) / 1024
}

async function measureBuild(source: string, withMemory = false): Promise<{ seconds: number; megabytes: number }> {
  const env = { ...process.env, PODIUM_CACHE: join(folder, 'cache') }
  const start = performance.now()
  const child = spawn(process.execPath, [resolveProjectPath('bin/podium.js'), 'build', source, '--quiet'], {
    cwd: folder,
    env,
  })
  let output = ''
  child.stderr.on('data', chunk => (output += chunk))
  let megabytes = 0
  const timer = withMemory
    ? setInterval(() => (megabytes = Math.max(megabytes, measureMemory(child.pid!))), 250)
    : undefined
  const [code] = await once(child, 'close')
  clearInterval(timer)
  if (code !== 0) throw new Error(`podium build ${source} failed:\n${output}`)
  return { seconds: (performance.now() - start) / 1000, megabytes }
}

await writeCourse('few', FEW_LESSONS)
await writeCourse('lessons', LESSONS)
const few = await measureBuild('few', true)
const all = await measureBuild('lessons', true)
const edited = join('lessons', getFileName(2))
await appendFile(join(folder, edited), '\nThis sentence is new.\n')
const course = await measureBuild('lessons')
const alone = await measureBuild(edited)
report(`First build of ${LESSONS} lessons`, { value: all.seconds, unit: ' s' })
reportRatio('Rebuild after an edit, relative to that lesson alone', [course.seconds, alone.seconds], MAX_REBUILD_RATIO)
report(`Peak memory of ${LESSONS} lessons, relative to ${FEW_LESSONS}`, {
  value: all.megabytes / few.megabytes,
  limit: MAX_MEMORY_RATIO,
  detail: `${all.megabytes.toFixed(0)} MB, ${few.megabytes.toFixed(0)} MB`,
})
