import type { InlineConfig, PluginOption } from 'vite'
import { mergeConfig } from 'vite'
import { createAssetLicensesPlugin } from '../slidev/asset-licenses-plugin.ts'
import { importSlidevDependency } from '../slidev/slidev-packages.ts'
import { createPageConfig } from './page-config.ts'

/** Slidev's styles need UnoCSS and nesting. Ours use no utility classes, so no source is scanned. */
async function loadSlidevStylePlugins(): Promise<{ plugins: PluginOption[]; nested: unknown }> {
  const [{ presetTypography, presetWind3, transformerDirectives }, { default: unocss }, { default: nested }] =
    await Promise.all(['unocss', 'unocss/vite', 'postcss-nested'].map(importSlidevDependency))
  const plugin = unocss({
    presets: [presetWind3(), presetTypography()],
    transformers: [transformerDirectives({ enforce: 'pre' })],
    shortcuts: {
      'border-main': 'border-gray/20',
      'text-primary': 'color-$slidev-theme-primary',
      'border-primary': 'border-$slidev-theme-primary',
    },
    content: { pipeline: { exclude: [/./] } },
    theme: { preflightRoot: ['[class],[class]::before,[class]::after', '::backdrop'] },
  })
  return { plugins: [plugin], nested: nested() }
}

/** Drops KaTeX's older font formats. Every browser that runs the renderer supports WOFF2. */
const woff2OnlyPlugin = {
  postcssPlugin: 'podium-newest-fonts',
  Declaration: {
    src(source: { value: string }) {
      source.value = /^[^,]*woff2[^,]*/.exec(source.value)?.[0] ?? source.value
    },
  },
}

/** The Vite config of a page that renders slides without Slidev (packages/client/src/renderer). */
export async function createRendererConfig(folder: string, pagePlugins: PluginOption[]): Promise<InlineConfig> {
  const { plugins, nested } = await loadSlidevStylePlugins()
  return mergeConfig(createPageConfig(folder, [...pagePlugins, createAssetLicensesPlugin(), ...plugins]), {
    resolve: { dedupe: ['vue'] },
    css: { postcss: { plugins: [nested, woff2OnlyPlugin] } },
    build: { target: 'es2023' },
  } as InlineConfig)
}
