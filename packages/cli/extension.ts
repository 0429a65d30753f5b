/** The hooks that `#extension` implements. */
export type {
  ClientExtension,
  ClusterOptions,
  DeckPlayground,
  DecorationsExtension,
  Extension,
  ExtensionContent,
  IllustrationContext,
  IllustrationFailure,
  MigrationExtension,
  PrintExtension,
  ReadingExtension,
  ReadingViewHooks,
  RelayedState,
  ResolvedIllustrations,
  TagProblem,
} from './src/extension.ts'
export type { SlideScriptGenerator } from './src/slidev/slide-script-generator.ts'
