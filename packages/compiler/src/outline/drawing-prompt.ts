/** The prompt's section on drawings: the format, advice on composition, and an example. */
export const DRAWING_PROMPT = `A drawing is a file \`NAME.drawing.svg\` beside the outline, below a title of up to 45 characters. Choose its canvas:

- \`viewBox="0 0 868 330"\` has a closing line below it.
- \`class="tall" viewBox="0 0 868 390"\` has none.
- \`class="full" viewBox="0 0 980 552"\` fills the slide and hides its title. Put nothing else on that
  slide. Keep text 40 from the edges, and above 505 on the right.

Use \`g\`, \`rect\`, \`circle\`, \`ellipse\`, \`polygon\`, \`line\`, \`path\`, \`text\`, \`tspan\`, \`image\`, \`defs\` and \`use\`, with geometry,
\`transform\` and these classes. Never set \`fill\`, \`stroke\`, \`style\`, \`opacity\` or a font. Write \`&amp;\` and \`&lt;\`.

| For | Classes |
| --- | --- |
| Colour | \`blue\`, \`teal\`, \`purple\`, \`pink\`, \`orange\`, \`gold\`, \`brown\`, \`red\`, \`green\`, \`focus\` (the theme's accent) or \`contrast\` (the colour of code highlights), on any element or \`g\`. Without one, it is neutral. \`pale\` and \`dark\` shade a \`solid\` |
| State | \`good\` works (green), \`bad\` fails (red), \`muted\` is empty or gone (dashed), \`idle\` waits (grey) |
| Shapes | \`box\` a thing, \`solid\` a thing that stands out or a bar, \`tint\` an area with no outline, \`group\` a container, \`code\` a dark panel |
| Light | For real objects, not diagrams: \`shaded\` makes a shape round, and \`glow\` gives it a halo. \`blurred\` softens a shape or \`image\` until \`data-class\` says \`sharp\`. \`small\` to \`huge\` set their reach |
| Lines | \`line\`, a hairline \`grid\`, and \`arrow\`, with a head at its end. Add \`thick\`, \`dashed\` or \`both\` |
| Text | 22 px by default, \`small\` 18 for notes, \`medium\` 30, \`large\` 44, \`huge\` 64. Add \`heading\` (the title's font), \`mono\`, \`bold\` or \`italic\` |

- Text is centred on its \`x\` and \`y\`, unless it has the class \`start\` or \`end\`. It doesn't wrap: write one \`text\` for
  each line, 1.3 times its size apart. A character is 0.55 times its size wide, or 0.6 if \`mono\`, \`large\` or \`huge\`. Allow 12 on each side in a box.
- Text, icons and lines adapt to the shape below. A \`tspan\` colours a word, or takes \`baseline-shift="sub"\` or \`"super"\`.
- \`mono\` text on a \`code\` panel is code: copy it exactly. Colour each word by its role, and make the lines that don't matter \`idle\`. Label the
  decisive word, and mark it with \`bold\`: \`<tspan class="bold bad">Pending</tspan>\`.
- \`<image href="a.jpg#xywh=percent:0,0,50,50" x="450" y="0" width="418" height="300"/>\` places one of the article's images,
  or the part given as left, top, width and height. It fills that box, so give both the same proportions, and enlarge it
  at most twice. A large \`rx\` makes it round. Put each label wholly on or off it. Shade a range with a \`tint\`, or ring a detail with \`class="line thick pink"\`.
- \`<use href="#ph-lock" x="20" y="20" width="40"/>\` is a Phosphor icon, placed by its top left corner. Any name works.
- Repeat a row of small things from \`defs\` with \`<use href="#row" y="40" class="teal"/>\`.
- Draw a recurring object once, as \`<g id="moon">\` in the \`defs\` of \`parts.drawing.svg\`, and place it with \`<use href="parts.drawing.svg#moon" x="90"/>\`. Its own classes win.
- \`<g class="clipped">\` is cut to its first shape, which is painted too: a disc, then its shadow. Clipped or blurred groups can't contain text or images.
- For a dark scene, add \`<!-- slide: night -->\`, not a background.
- \`data-click="1"\`, \`"2"\` and so on reveal parts in order, and \`"1-2"\` shows a part only during those clicks.
  \`data-class="1: solid orange; 2: idle"\` changes its classes on those clicks. The PDF shows the last state, which must make sense alone.
- \`data-transform="1: translate(200 0); 2: rotate(90 400 200)"\` moves a \`g\` and its labels on those clicks, each time from its
  original position. Move what travels or turns. Each move adds a PDF page.
- A \`rect\` is rounded unless \`rx="0"\`. Later shapes cover earlier ones, so draw arrows last. A \`tint\` mixes with tints and solids, but hides lines.

Composition:

1. **Give each recurring actor its own hue**, up to four, and keep it on every slide, in code and in the closing line.
   Everything else is neutral, and background data \`solid idle\`. Keep \`good\` and \`bad\` for a decisive outcome, with a word.
2. **One focal point.** What the title is about is the largest thing, or the only \`solid\` one.
3. **Draw recognisable objects, with the article's real examples in them:** a head, not a disc; a real rule, not "rule". What is
   inside something is drawn inside it, a queue is a row of items, and a limit is a line that something crosses. Boxed sentences aren't a drawing.
4. **Up to 45 words**, besides data. Label things where they are, without a legend: a \`bold\` name and, if it helps, a \`small\` line below.
   Repeat neither title nor closing line.
5. **Span the canvas, and leave air.** Align edges, and keep gaps equal: 20 inside a group, and 40 or more between
   groups. Draw a path in one direction, even if a box must appear twice. Arrows stop 8 short of a box and cross nothing, and their label is a verb, 20 above them.
6. **Charts with one unit share one scale.** Keep axes and units, and give equal values equal sizes. Draw one large share on
   a 100% track or ring. Chart only measured values.
7. **To continue on the next slide, copy the file**, and keep things in place. To compare, use two aligned rows or halves. Compose a new topic differently.
8. Invent example values if the article has none, and credit that.

\`\`\`markdown
## Only the public key leaves your laptop
<!-- from: "to copy your public key to" -->
<!-- adds: ssh-copy-id ada@build -->
<!-- slide: credit Example values -->
<!-- script: Your laptop has two keys. Think of the **public** one as a padlock, and the **private** one as what opens it.

[click] Watch what travels: **only the padlock**. So the server has nothing worth stealing. -->

![The public key is copied to the server, and the private key stays](keys.drawing.svg)

A break-in on the server can't reveal your <b class="orange">private key</b>.
\`\`\`

\`\`\`svg [keys.drawing.svg]
<svg viewBox="0 0 868 330">
  <rect class="code" width="868" height="56"/>
  <text class="mono start" x="24" y="28">$ ssh-copy-id ada@build</text>
  <g transform="translate(0 80)">
    <rect class="group" width="320" height="244"/>
    <use href="#ph-laptop" x="20" y="16" width="36"/><text class="start" x="66" y="34">Your laptop</text>
    <rect class="box teal" x="20" y="68" width="280" height="70"/>
    <use href="#ph-lock" x="36" y="83" width="40"/><text class="bold start" x="90" y="103">Public key</text>
    <rect class="box orange" data-class="1: solid" x="20" y="154" width="280" height="70"/>
    <use href="#ph-key" x="36" y="169" width="40"/><text class="bold start" x="90" y="177">Private key</text>
    <text class="small start" x="90" y="202">never leaves</text>
  </g>
  <g transform="translate(548 80)">
    <rect class="group" width="320" height="244"/>
    <use href="#ph-hard-drives" x="20" y="16" width="36"/><text class="start" x="66" y="34">Build server</text>
    <g data-click="1">
      <rect class="box teal" x="20" y="68" width="280" height="70"/>
      <use href="#ph-lock" x="36" y="83" width="40"/><text class="bold start" x="90" y="103">Public key</text>
    </g>
    <rect class="box muted" x="20" y="154" width="280" height="70"/>
    <text class="small" x="160" y="189">no secret to steal</text>
  </g>
  <g class="teal" data-click="1"><path class="arrow thick" d="M308 183H560"/><text x="434" y="160">copies</text></g>
</svg>
\`\`\`

Podium checks a drawing's facts and overlaps too.`
