import { Buffer } from 'node:buffer'
import { join } from 'node:path'
import process from 'node:process'
import { pathToFileURL } from 'node:url'
import { afterEach, describe, expect, it, vi } from 'vitest'
import { appendAttachments } from '../../src/outline/append-attachments.ts'
import { quoteOutput, runModelCommand } from '../../src/outline/run-model-command.ts'
import { TMPDIR_VARIABLE } from '../../src/safe-write/temporary-folder.ts'
import { createProject } from '../run-podium.ts'

const ATTACHMENTS = ['one', 'two'].map(text => ({ name: `${text}.png`, data: Buffer.from(text), description: '' }))
const ECHO = 'process.stdin.pipe(process.stdout)'
const READ_ARGUMENTS = `
  const paths = process.argv.slice(2).filter(arg => arg !== '-a').map(arg => arg.replace(/^(@|--image=)/, ''))
  console.log(JSON.stringify(paths.map(path => fs.readFileSync(path, 'utf8'))))`

function runScript(script: string, prompt: string, attach?: string) {
  const folder = createProject({ 'model.cjs': `const fs = require('node:fs')\n${script}` })
  const command = `"${process.execPath}" "${join(folder, 'model.cjs')}"`
  return runModelCommand({ command, timeout: 60, attach }, prompt, ATTACHMENTS)
}

afterEach(() => void vi.unstubAllEnvs())

describe('attachments', () => {
  it.each(['{}', '-a {}', '-a "{}"', '@{}', '"--image={}"', '-a'])('passes each with %s', async attach => {
    const folder = createProject({ 'model.cjs': `const fs = require('node:fs')\n${READ_ARGUMENTS}` })
    const command = `"${process.execPath}" "${join(folder, 'model.cjs')}"\n`
    vi.stubEnv(TMPDIR_VARIABLE, join(folder, "it's $HOME $& %PATH% {}"))

    expect(await runModelCommand({ command, timeout: 60, attach }, '', ATTACHMENTS)).toEqual({
      output: '["one","two"]\n',
    })
  })

  it('writes none without a template', async () => {
    expect(await runScript('console.log(fs.readdirSync("."))', '')).toEqual({ output: '[]\n' })
  })

  it("ends the prompt's last line", async () => {
    expect(await runScript(ECHO, 'and/or', '{}')).toEqual({ output: 'and/or\n' })
  })

  it.each([
    ['linux', "'@{}'", '/a "b"', `llm '@''/a "b"'''`],
    ['win32', '@{}', 'C:\\a & b', 'llm @"C:\\a & b"'],
    ['win32', '-a "{}"', 'C:\\%a%', 'llm -a "C:\\"^%"a"^%""'],
  ])('quotes on %s with %s', (platform, template, path, expected) => {
    expect(appendAttachments('llm', template, [path], platform)).toBe(expected)
  })
})

describe('image paths in a prompt', () => {
  it('reach the command escaped, and come back unchanged', async () => {
    const file = join(createProject({ 'my photo.png': '' }), 'my photo.png')
    const paths = [file, pathToFileURL(file), '../a\\ b.JPG', 'C:\\a.webp', './one.png', '/a\u2028b.jpeg.png']
    const prompt = [...paths, 'grep "/a[.]png" /a.png'].join('\n')

    const { output } = await runScript('console.log(fs.readFileSync(0, "hex"))', prompt)
    expect(Buffer.from(output, 'hex').toString()).toMatch(/my photo\[\.+\]png/)
    expect(Buffer.from(output, 'hex').toString()).not.toMatch(/\.(?:png|jpe?g|webp)/i)
    expect(await runScript(ECHO, prompt)).toEqual({ output: prompt })
  })
})

describe('terminal output', () => {
  it.each(['is absor\x1B[5D\x1B[K\nabsorbed', '日本\x1B[K\n語'])('stops at the wrapped line %j', async text => {
    const { failure } = await runScript(`${ECHO}; setInterval(() => {}, 1000)`, text)
    expect(failure).toContain('add --nowordwrap')
  })

  it('stops at invalid bytes', async () => {
    const { failure } = await runScript('process.stdout.write(Buffer.from([233, 10]))', '')
    expect(failure).toContain("isn't UTF-8")
  })

  it('accepts colours and a cleared line', async () => {
    expect(await runScript(ECHO, '\x1B[K\n\x1B[31mred\x1B[m\x1B[K\n')).toEqual({ output: '\nred\n' })
  })

  it('is quoted without spinner frames', () => {
    expect(quoteOutput('⠙ \x1B[K⠹ \x1B[KSign in\n')).toBe('. It printed: Sign in')
    expect(quoteOutput('⠙ ⠹ ')).toBe('')
  })
})
