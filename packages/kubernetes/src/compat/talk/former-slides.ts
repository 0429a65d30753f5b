import type { SlideConfig } from '#compiler/config'

export interface FormerSlide {
  /** The caption ID of today's picture. */
  currentId: string
  formerId: string
  clicks: number
  /** The former picture, and the options that depend on its steps. */
  options: SlideConfig
}

const SLOW_MOTION = { en: 'slow motion', fr: 'au ralenti' }

/** The slides whose steps had other topics in 0.12.0, by section ID. */
export const FORMER_SLIDES: ReadonlyMap<string, FormerSlide> = new Map(
  Object.entries<FormerSlide>({
    'map-etcd': {
      currentId: 'EtcdKeys/members',
      formerId: 'EtcdKeys',
      clicks: 1,
      options: { component: 'EtcdKeys' },
    },
    'which-node': {
      currentId: 'NodeJars/verdicts',
      formerId: 'NodeJars/question',
      clicks: 0,
      options: { component: 'NodeJars', props: { tells: 'question', asks: 'filter' } },
    },
    'the-service': {
      currentId: 'ServiceAddress',
      formerId: 'SameDoor',
      clicks: 2,
      options: { component: 'SameDoor', keyStep: 2, clockSays: SLOW_MOTION },
    },
    'worker-node': {
      currentId: 'PodStartup',
      formerId: 'WorkerNode',
      clicks: 3,
      options: { component: 'WorkerNode', clock: ['18:00', '18:00', '18:05', '18:05'], clockSays: SLOW_MOTION },
    },
    'then-and-now': {
      currentId: 'BareMetal',
      formerId: 'ThenAndNow/market',
      clicks: 1,
      options: { component: 'ThenAndNow', props: { view: 'market' } },
    },
    'exams': {
      currentId: 'ExamPaths',
      formerId: 'ExamOverview',
      clicks: 0,
      options: { component: 'ExamOverview' },
    },
  }),
)
