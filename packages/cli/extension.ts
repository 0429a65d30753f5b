/** The hooks that `#extension` implements. */
export type {
  CaptionExtension,
  CaptionSources,
  ClientExtension,
  ClusterOptions,
  DeckPlayground,
  DecorationsExtension,
  Extension,
  ExtensionContent,
  IllustrationContext,
  IllustrationFailure,
  PrintExtension,
  ReadingExtension,
  ReadingViewHooks,
  RelayedState,
  ResolvedIllustrations,
  TagProblem,
} from './src/extension.ts'
export type { SlideScriptGenerator } from './src/slidev/slide-script-generator.ts'
