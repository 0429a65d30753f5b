import { describe, expect, it } from 'vitest'
import { buildReadingView, collectAssetRequests, compile } from '#compiler'
import { resolveArticleIllustrations } from '../../packages/kubernetes/src/deck/resolve-illustrations.ts'

const createExerciseBlock = (yaml: string) => `\`\`\`exercise\n${yaml}\n\`\`\``
const article = `---
site: https://example.org/k8s
---

# Pods

## Images

A node fetches what a pod wants.

${createExerciseBlock('title: Why not?\nstory: The shop opens soon.\ngoal: Get "shop" ready.\nsolved: 3 pods -l app=shop ready\nsolution: kubectl set image deploy/shop ngnix=nginx')}

It goes on trying.

${createExerciseBlock('goal: Why not?\nsolved: pods')}

## More

<!-- slide: exercise typo -->

${createExerciseBlock('goal: Late\nsolvd: pods')}
`

describe('an exercise in an article', () => {
  it('gets a slide and a reading passage, and its solution stays private', async () => {
    const { requests, site } = collectAssetRequests(article, 'a.md')
    const { illustrations, problems } = await resolveArticleIllustrations(requests, 'a.md', 'en', { site })
    expect(problems).toEqual([])
    const { slides, warnings, text } = compile(article, { file: 'a.md', illustrations })
    const markups = slides.flatMap(({ slots }) => slots.flatMap(({ markup = '' }) => markup))
    expect(markups).toEqual([
      expect.stringContaining('id="why-not" story="The shop opens soon." goal="Get &quot;shop&quot; ready."'),
      // Exercises with the same name get distinct ids.
      expect.stringContaining('<PracticeTask id="why-not-1" site="https://example.org/k8s/" '),
      expect.stringContaining('id="typo" title="Why doesn’t it start?"'),
    ])
    // The slide has the setup but not the solution.
    const [, json = ''] = /:task='(.*)' \/>/.exec(markups[0]!) ?? []
    expect(JSON.parse(json)).toEqual({
      id: 'why-not',
      title: 'Why not?',
      story: 'The shop opens soon.',
      goal: 'Get "shop" ready.',
      seconds: 20,
      solved: ['3 pods -l app=shop ready'],
    })
    expect(text).toContain('<pre><code>kubectl set image')
    expect(warnings).toEqual([
      expect.objectContaining({ line: 32, message: 'exercise: unknown field "solvd". Did you mean "solved"?' }),
    ])

    const { passages } = buildReadingView(article, { file: 'a.md' } as never)
    expect(
      passages.map(({ title, config }) => [title, typeof config.task === 'object' ? config.task.id : config.task]),
    ).toEqual(
      expect.arrayContaining([
        ['Why not?', 'why-not'],
        ['Why not?', 'why-not-1'],
      ]),
    )
    const [task] = passages.filter(({ config }) => config.task)
    expect(task!.bodyHtml).toContain('The shop opens soon.')
    expect(JSON.stringify(passages.map(({ bodyHtml, answerHtml }) => [bodyHtml, answerHtml]))).not.toContain(
      'set image',
    )
  })

  it('with an unknown id is reported with a suggestion', async () => {
    const { requests } = collectAssetRequests('# A\n\n<!-- slide: exercise tipo -->', 'a.md')
    expect((await resolveArticleIllustrations(requests, 'a.md', 'en')).problems).toEqual([
      'a.md:3: slide: unknown exercise "tipo". Did you mean "typo"?',
    ])
  })
})
