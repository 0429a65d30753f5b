<script setup lang="ts">
import { article } from './article-state.ts'
import ExampleIllustration from './ExampleIllustration.vue'
import { pageLanguage, translate } from './i18n.ts'
import { openFiles } from './open-files.ts'
import { openClipboard } from './paste.ts'
import PodiumLogo from './PodiumLogo.vue'
import { isServed } from './server-sync.ts'
import { editorFileName } from './start-single-file-editor.ts'

/** Shown until an article is open. Explains the editor with an illustration of its example lesson. */
defineEmits<{ choose: [] }>()

/** True on a hosted site, where the single-file editor can be downloaded. */
const isHosted = !isServed && location.protocol !== 'file:'

const encodeText = (text: string) => new TextEncoder().encode(text)

/** Opens the example lesson in the UI language, with its images. */
async function openExample() {
  const texts = import.meta.glob<string>('./example/*.md', { query: '?raw', import: 'default' })
  const images = import.meta.glob<string>('./example/*.svg', { query: '?raw', import: 'default' })
  const files = { 'sky.md': texts[`./example/sky.${pageLanguage}.md`] ?? texts['./example/sky.en.md']!, ...images }
  await openFiles(
    await Promise.all(
      Object.entries(files).map(async ([path, load]) => ({
        path: path.split('/').at(-1)!,
        bytes: encodeText(await load()),
      })),
    ),
  )
}
</script>

<template>
  <main class="empty">
    <header><PodiumLogo />Podium</header>
    <div class="empty-words">
      <h1>{{ translate('headline') }}</h1>
      <p>{{ translate('intro') }}</p>
      <div class="welcome-actions">
        <button type="button" class="main" @click="$emit('choose')">
          {{ translate('choose-file') }}
        </button>
        <button type="button" @click="openClipboard">
          {{ translate('paste-text') }}
        </button>
        <button type="button" class="link" @click="openExample">
          {{ translate('open-example') }}
        </button>
      </div>
      <p v-if="article.problem" class="failure" role="alert">
        {{ article.problem.message }}
      </p>
      <p class="small">
        {{ translate('privacy-notice') }}
      </p>
      <p v-if="isHosted" class="small">
        <a class="link" :href="`../${editorFileName}`" download="podium-desk.html">{{
          translate('download-editor')
        }}</a>
        {{ translate('download-editor-hint') }}
      </p>
    </div>
    <ExampleIllustration />
  </main>
</template>
