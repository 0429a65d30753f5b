export const PROSE =
  '<p>Frogs lay their eggs in ponds in early spring, and the tadpoles hatch about two weeks later.</p>'

/** Wraps an article in a page with a menu, a cookie banner and a footer. */
export function createSampleWebPage(article: string = PROSE, head = ''): string {
  return `<!doctype html>
<html lang="en-GB">
<head><meta charset="utf-8"><title>Frogs | Pond School</title>${head}</head>
<body>
<div class="cookie-banner">We use cookies.</div>
<nav><a href="/">Home</a></nav>
<article><h1>Frogs</h1>${article}</article>
<footer>Copyright Pond School</footer>
</body>
</html>`
}
