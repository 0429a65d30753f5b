import type { MarkdownTransformer, ResolvedSlidevOptions } from '@slidev/types'
import type { PluginOption } from 'vite'
import type { RelayedState, SlideScriptGenerator } from '#cli/extension'
import type { SessionMessage } from '#live/protocol'
import process from 'node:process'
import { applySessionMessage, createSessionState, toSessionMessages } from '#live/protocol'
import { createBundleClusterHostPlugin } from './bundle-cluster-host.ts'
import { createExercisesPlugin } from './exercises.ts'
import { createIllustrationTagsPlugin } from './illustration-tags-plugin.ts'
import { createInputFilesPlugin } from './input-files-plugin.ts'
import { createLiveScenesPlugin, getLiveSceneModuleId } from './live-scenes-plugin.ts'
import { createRealClusterPlugin } from './real-cluster-plugin.ts'
import { findBlockRequests, findLiveSceneNames, findSceneRequests, importScenes } from './scene-imports.ts'
import { createSceneWrappersPlugin } from './scene-wrappers-plugin.ts'
import { createScenesPlugin } from './scenes-plugin.ts'
import { createServedClusterPlugin } from './served-cluster-plugin.ts'
import { sessionMessageSchema } from './session-schema.ts'
import { transformSceneTags } from './transform-scene-tags.ts'
import { createYamlDataPlugin } from './yaml-data-plugin.ts'

const RE_LIVE_CLUSTER_MODULE =
  /\/packages\/live\/(?:preload\.ts|src\/ui\/lazy-components\.ts|.*\.vue)|virtual:podium\/running|\/(?:simulate-in-browser|draw-change)\.ts/

export const markdownTransformers: MarkdownTransformer[] = [transformSceneTags]

export const scriptGenerators: SlideScriptGenerator[] = [importScenes]

export function createVitePlugins(options: ResolvedSlidevOptions): PluginOption[] {
  const getIncludedScenes = () => findLiveSceneNames(options.data.slides)
  const findBlock = (name: string) => findBlockRequests(options.data.slides).find(block => block.name === name)?.input
  return [
    createScenesPlugin(),
    createInputFilesPlugin(options),
    createSceneWrappersPlugin(),
    // In dev, offer all scenes, because the author may add any of them.
    createLiveScenesPlugin(
      options.mode === 'build'
        ? { getIncludedScenes, findBlock, playgroundUrl: process.env.VITE_PODIUM_PLAY }
        : { findBlock },
    ),
    createIllustrationTagsPlugin(),
    createExercisesPlugin(),
    createYamlDataPlugin(),
    createServedClusterPlugin(options),
    createRealClusterPlugin(),
    createBundleClusterHostPlugin(),
  ]
}

/** The sessions of interactive mode. */
export function createRelayedState(): RelayedState<SessionMessage> {
  const sessions = createSessionState()
  return {
    event: 'podium:interactive',
    schema: sessionMessageSchema,
    apply: message => applySessionMessage(sessions, message),
    listMessages: () => toSessionMessages(sessions),
  }
}

export function isLazyModule(url: string): boolean {
  return RE_LIVE_CLUSTER_MODULE.test(url)
}

/** The live clusters of the deck's scenes. Simulating one mid-talk would keep the audience waiting. */
export function listSlowModules(slides: readonly { content: string }[]): string[] {
  const hasScenes = slides.some(({ content }) => findSceneRequests(content).length > 0)
  const blocks = findBlockRequests(slides).map(({ name }) => name)
  return hasScenes ? [...blocks, ...findLiveSceneNames(slides)].map(getLiveSceneModuleId) : []
}
