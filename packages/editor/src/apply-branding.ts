/** The style sheet for the author's logo, colour and font. The CLI generates the same one. */
import type { BrandingConfig } from '#client/themes'
import { computed, ref, shallowRef, watch } from 'vue'
import { findMissingFont } from '#client/slidev'
import { toDataUrl } from '#client/standalone'
import { createLogoBackground, generateBrandingCss } from '#client/themes'
import { getAsset } from './asset-store.ts'
import { deck } from './slidev-client.ts'

export const brandingStyle = shallowRef('')
/** The font named in the front matter, if it isn't installed. */
export const missingFontName = ref<string>()

const styleElement = Object.assign(document.createElement('style'), { id: 'own-look' })

async function createBrandingStyle({ logo, logoShape = 1, ...look }: BrandingConfig): Promise<string> {
  const files = Array.isArray(look.font) ? look.font.map(({ file }) => file) : []
  const urls = new Map<string, string>()
  for (const file of files) urls.set(file, await toDataUrl(getAsset(file)!))
  return generateBrandingCss(look, {
    logo: logo ? createLogoBackground(await toDataUrl(getAsset(logo)!), logoShape) : undefined,
    resolveUrl: file => urls.get(file)!,
  })
}

/** Compared as JSON, because every compilation creates a new object. */
const brandingJson = computed(() => JSON.stringify(deck.value?.slides[0]?.frontmatter.look ?? {}))

/** Applies the author's branding to the slides and keeps it up to date. */
export function applyBranding(): void {
  // Appended last, to override Podium's styles.
  document.head.append(styleElement)
  watch(brandingStyle, style => {
    styleElement.textContent = style
    missingFontName.value = findMissingFont()
  })
  watch(brandingJson, async json => {
    const style = await createBrandingStyle(JSON.parse(json) as BrandingConfig)
    if (json === brandingJson.value) brandingStyle.value = style
  })
}
