/** Slidev's built-in layouts, apart from those that Podium replaces. */
export const SLIDEV_LAYOUTS: readonly string[] = [
  'center',
  'default',
  'fact',
  'full',
  'iframe',
  'iframe-left',
  'iframe-right',
  'image',
  'image-left',
  'image-right',
  'intro',
  'none',
  'two-cols',
  'two-cols-header',
]
