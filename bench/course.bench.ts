/**
 * Builds a course of 15 linked lessons. Compares a rebuild after editing one with building that lesson alone, and the
 * peak memory of 15 lessons with that of 5. Needs `ps`.
 */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { appendFile, cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import process from 'node:process'
import { resolveProjectPath } from '../src/paths.ts'

const LESSONS = 15
const FEW_LESSONS = 5
const RUNS = 3
const MAX_REBUILD_RATIO = 2
/** Garbage is collected at different moments in each run. */
const MAX_MEMORY_RATIO = 1.15

const folder = await mkdtemp(join(tmpdir(), 'podium-bench-'))
const getFileName = (number: number) => `${number}-lesson-${number}.md`
const getMedian = (times: number[]) => times.toSorted((a, b) => a - b)[times.length >> 1]!

/** Each lesson is the example article with its own text and diagram, and a link to the next lesson. */
async function writeCourse(name: string, count: number): Promise<void> {
  const example = resolveProjectPath('src/editor/example')
  const text = await readFile(join(example, 'sky.en.md'), 'utf8')
  await cp(example, join(folder, name), { recursive: true, filter: path => !path.endsWith('.md') })
  for (let number = 1; number <= count; number++) {
    const link = `\n## Further reading\n\nThe [next lesson](${getFileName((number % count) + 1)}#further-reading) goes on.\n`
    await writeFile(join(folder, name, getFileName(number)), text.replaceAll(/light\b/g, `light ${number}`) + link)
  }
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

try {
  await writeCourse('few', FEW_LESSONS)
  await writeCourse('lessons', LESSONS)
  const few = await measureBuild('few', true)
  const all = await measureBuild('lessons', true)
  const edited = join('lessons', getFileName(7))
  const times: Record<'course' | 'alone', number[]> = { course: [], alone: [] }
  for (let run = 0; run < RUNS; run++) {
    await appendFile(join(folder, edited), `\nThis is edit ${run + 1}.\n`)
    times.course.push((await measureBuild('lessons')).seconds)
    times.alone.push((await measureBuild(edited)).seconds)
  }
  const [course, alone] = [getMedian(times.course), getMedian(times.alone)]
  const memoryRatio = all.megabytes / few.megabytes
  console.log(`first build of ${LESSONS} lessons: ${all.seconds.toFixed(0)} s`)
  console.log(
    `rebuild, median of ${RUNS}: ${course.toFixed(1)} s, the lesson alone ${alone.toFixed(1)} s, ` +
      `ratio ${(course / alone).toFixed(2)} (limit ${MAX_REBUILD_RATIO})`,
  )
  console.log(
    `peak memory: ${all.megabytes.toFixed(0)} MB, ${few.megabytes.toFixed(0)} MB for ${FEW_LESSONS} lessons, ` +
      `ratio ${memoryRatio.toFixed(2)} (limit ${MAX_MEMORY_RATIO})`,
  )
  if (course > MAX_REBUILD_RATIO * alone || memoryRatio > MAX_MEMORY_RATIO) {
    console.error('Over the limit')
    process.exitCode = 1
  }
} finally {
  await rm(folder, { recursive: true, force: true })
}
