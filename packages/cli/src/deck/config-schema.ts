/** The shape of a deck config. Importing Zod itself on demand would put all of it into the bundle. */
import * as z from 'zod'

const DECK_SCHEMA = z.strictObject({
  article: z.string().min(1),
  language: z.string().regex(/^[a-z]{2,3}(?:-[a-z\d]+)*$/i, 'use a language code such as en or pt-BR'),
  output: z.string().endsWith('.md'),
  bareHeadings: z.enum(['section', 'kicker']).optional(),
  headmatter: z.record(z.string(), z.json()).optional(),
  slides: z.record(z.string(), z.looseObject({})).optional(),
})

export const CONFIG_SCHEMA = z.object({ decks: z.array(DECK_SCHEMA).min(1) })
