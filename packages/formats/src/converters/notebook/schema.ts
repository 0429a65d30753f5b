/** The parts of nbformat 4 that the import reads. */
import * as z from 'zod'

/** Jupyter stores text as a string or as an array of lines. */
export const multilineSchema = z.union([z.string(), z.array(z.string()).transform(lines => lines.join(''))])
const bundleSchema = z.record(z.string(), z.unknown())

const outputSchema = z.object({
  output_type: z.string(),
  name: z.string().optional(),
  text: multilineSchema.optional(),
  data: bundleSchema.optional(),
  ename: z.string().optional(),
  evalue: z.string().optional(),
})

const cellSchema = z.object({
  cell_type: z.string(),
  source: multilineSchema,
  outputs: z.array(outputSchema).default([]),
  attachments: z.record(z.string(), bundleSchema).nullish(),
  metadata: z
    .looseObject({
      tags: z.array(z.string()).optional(),
      slideshow: z.object({ slide_type: z.string().nullish() }).optional(),
      jupyter: z.object({ source_hidden: z.unknown().optional(), outputs_hidden: z.unknown().optional() }).optional(),
      nbgrader: z.object({ solution: z.unknown().optional() }).optional(),
    })
    .default({}),
})

export const notebookSchema = z.object({
  cells: z.array(cellSchema),
  metadata: z
    .object({
      hide_input: z.unknown().optional(),
      language_info: z.object({ name: z.string().optional() }).optional(),
      kernelspec: z.object({ language: z.string().optional() }).optional(),
    })
    .default({}),
})

/** MIME type → content. */
export type MimeBundle = z.infer<typeof bundleSchema>
export type NotebookOutput = z.infer<typeof outputSchema>
export type NotebookCell = z.infer<typeof cellSchema>
