<script setup lang="ts">
import { computed } from 'vue'
import { findDrawing } from '../src/components/drawings.ts'
import { useSlideContext } from '../src/components/slide/client.ts'
import '../src/components/diagram/cover-art.css'

const props = defineProps<{
  /** A drawing that lies among the deck's images. */
  name: string
  /** On the title of a part: the how manyth of how many, as `3/4`. */
  part?: string
  /** The article's lines that the part has, as `12-40`: an outline lights them. */
  lines?: string
}>()

const drawing = findDrawing(props.name)
const { $frontmatter } = useSlideContext()
/** The words beside the picture are as large as their column lets them be. */
const size = computed(() => {
  const title = String($frontmatter.title ?? '')
  if (title.length > 40 || String($frontmatter.subtitle ?? '').length > 110)
    return 'long'
  return title.length <= 26 && title.split(/\s/).every(word => word.length <= 9) ? 'short' : undefined
})

/** Which pieces of the picture are the part's own: passages by their lines, messages dealt out to the parts in turn. */
function ownPieces(drawn: string, part: string): [from: number, to: number] {
  const pieces = drawn.split('class="piece"').length - 1
  const starts = [...drawn.matchAll(/data-line="(\d+)"/g)].map(([, line]) => Number(line))
  const [number = 1, of = 1] = part.split('/').map(Number)
  const [first = 0, last] = (props.lines ?? '').split('-').map(Number)
  const [from, to] = starts.length > 0
    ? [
        Math.max(
          0,
          starts.findLastIndex(line => line <= first),
        ),
        starts.filter(line => line <= (last || Infinity)).length,
      ]
    : [Math.floor(((number - 1) * pieces) / of), Math.floor((number * pieces) / of)]
  return [from, Math.max(from + 1, to)]
}

const content = computed(() => {
  const drawn = drawing?.content ?? ''
  if (!props.part)
    return drawn
  const [from, to] = ownPieces(drawn, props.part)
  return drawn.split('class="piece"').reduce((before, rest, i) =>
    `${before}class="piece${i > from && i <= to ? ' lit' : ''}"${rest}`)
})
</script>

<template>
  <!-- eslint-disable-next-line vue/no-v-html, vue/no-v-text-v-html-on-component -- a drawing of our own -->
  <svg v-if="drawing" v-bind="drawing.attributes" :class="size" v-html="content" />
  <p v-if="part && part !== '1/1'" class="part-number">
    <bdi dir="ltr">{{ part.replace('/', ' / ') }}</bdi>
  </p>
</template>
