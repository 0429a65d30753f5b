import type { Component } from 'vue'
import { mount } from '@vue/test-utils'
import { expect, it } from 'vitest'
import { ref } from 'vue'
import NodeJars from '../../components/illustrations/NodeJars.vue'
import MarkedFile from '../../components/MarkedFile.vue'
import { provideSlidevClient } from '../../packages/client/src/slide/client.ts'
import { createIllustrationTag } from '../../packages/scenes/src/illustration/create-illustration-tag.ts'
import etcdKeys from '../../talk/components/illustrations/etcd-keys.ts'
import examPaths from '../../talk/components/illustrations/exam-paths.ts'

const MARKS = [{ line: 'replicas:', label: { en: 'how many copies', fr: 'combien' } }]

/** Tags as a stored slides.md has them, with a label of today's last step and the number of steps. */
const TAGS: [name: string, tag: Component, props: object, label: string, stepCount: number][] = [
  ['EtcdKeys', createIllustrationTag('EtcdKeys', etcdKeys), {}, 'backup.db', 3],
  ['ExamPaths', createIllustrationTag('ExamPaths', examPaths), {}, 'minikube start', 3],
  ['NodeJars', NodeJars, { tells: 'question', asks: 'filter' }, 'allocatable', 1],
  ['MarkedFile', MarkedFile, { of: 'web.yaml', drawn: true, marks: MARKS }, 'how many copies', 2],
]

async function mountLastStep(tag: Component, props: object, captions: string[]) {
  const clicks = { start: 1, currentOffset: ref(99) }
  const $clicksContext = { calculateSince: () => clicks, register() {}, unregister() {} }
  provideSlidevClient({
    configs: {},
    useIsSlideActive: () => ref(false),
    useNav: () => ({ isPrintMode: ref(false), isPrintWithClicks: ref(false) }),
    useSlideContext: () => ({
      $page: ref(1),
      $frontmatter: { captions },
      $renderContext: ref('slide'),
      $clicksContext,
    }),
  } as never)

  const warnings: string[] = []
  const slide = mount(tag, { props, global: { config: { warnHandler: message => warnings.push(message) } } })
  await slide.vm.$nextTick()
  return { text: slide.text(), warnings }
}

it.each(TAGS)('<%s> shows today’s picture with too few or too many captions', async (_, tag, props, label, count) => {
  const few = await mountLastStep(tag, props, ['My only caption'])
  const many = await mountLastStep(tag, props, ['Caption 1', 'Caption 2', 'Caption 3', 'Caption 4'])

  expect([...few.warnings, ...many.warnings]).toEqual([])
  expect(few.text).toContain(label)
  expect(few.text).toContain('My only caption')
  expect(many.text).toContain(`Caption ${count}`)
})
