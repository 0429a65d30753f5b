import { readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { rethrowUnlessSystemError } from '#base/errors'
import { defineSubcommand } from '../define-subcommand.ts'
import { quoteArgument } from '../format-shell-command.ts'
import { createProject, STARTERS } from '../init/create-project.ts'
import { logSummary, logWarning } from '../log/log.ts'

const SKILL_PATH = 'node_modules/podium-slides/skills/podium/SKILL.md'

const OUTLINE_STEPS = `That shows a quick draft. For a finished talk, use your own model's command:
  npx podium outline talk.md --minutes 10 --with "llm -m MODEL"
  npx podium present talk.outline.md

For other commands, see node_modules/podium-slides/docs/guide/outlines.md.
To use the outline for your site, replace talk.md in package.json and .github/workflows/pages.yml.
`

async function mentionsSkill(folder: string): Promise<boolean> {
  const instructions = await readFile(join(folder, 'AGENTS.md'), 'utf8').catch(rethrowUnlessSystemError)
  return instructions?.includes(SKILL_PATH) === true
}

export default defineSubcommand({
  name: 'init',
  notes: [
    'Existing files are never changed. The project depends on the URL that Podium was installed from. If there is ' +
      'none, as with a clone or a local tarball, it gets a copy of the package in `vendor/`. Commit that too.',
    'A folder without a `package.json` or a lockfile also gets a `package-lock.json`, with the versions that Podium is ' +
      'tested with.',
  ],
  examples: [
    ['podium init my-talk', 'Create a project in my-talk/'],
    ['podium init my-course --talk', 'Start from the Kubernetes talk, with your own name and slides'],
    ['podium init', 'Add the missing files to this folder'],
  ],
  args: {
    folder: { type: 'positional', required: false, description: 'Project folder (default: this folder)' },
    talk: {
      type: 'boolean',
      description: 'Write a file that adapts the Kubernetes talk, instead of the sample article',
    },
  },
  async run({ folder = '.', talk }) {
    const starter = talk ? STARTERS.talk : STARTERS.article
    const { created, skipped, missingDependency, packageManager } = await createProject(folder, starter)
    created.forEach(file => logSummary(`Created ${file}`))
    skipped.forEach(file => logSummary(`Skipped ${file}: it already exists`))
    if (skipped.includes('.gitignore') && created.length > 0)
      logWarning('.gitignore was not changed. Make sure that it lists node_modules/ and dist/')
    if (skipped.includes('AGENTS.md') && !(await mentionsSkill(folder)))
      logSummary(
        `\nFor coding agents, add this line to AGENTS.md:\n  Before you make or edit a talk, read \`${SKILL_PATH}\` and follow it.`,
      )
    if (packageManager !== 'npm' && created.includes('.github/workflows/pages.yml'))
      logSummary(
        `\nThis folder uses ${packageManager}. In .github/workflows/pages.yml, remove "cache: npm", and replace "npm ci" with ` +
          `steps that set up ${packageManager} and install with it.`,
      )
    const add = packageManager === 'npm' ? 'npm install --save-dev' : `${packageManager} add -D`
    const steps = [
      ...(relative('.', folder) === '' ? [] : [`cd ${quoteArgument(folder)}`]),
      missingDependency ? `${add} ${quoteArgument(missingDependency)}` : `${packageManager} install`,
      skipped.includes('package.json') ? `npx podium present ${starter.path}` : `${packageManager} run dev`,
    ]
    logSummary(`\nNext steps:\n${steps.map(step => `  ${step}\n`).join('')}`)
    if (!talk) logSummary(OUTLINE_STEPS)
    logSummary('To publish, push the project to GitHub and set Settings > Pages > Source to "GitHub Actions".')
  },
})
