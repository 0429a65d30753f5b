/** The prompt's section on drawings: the format, advice on composition, and an example. */
export const DRAWING_PROMPT = `A drawing is a file \`NAME.drawing.svg\` beside the outline, with \`viewBox="0 0 868 330"\`. Its edges are the slide's margins.
The slide has a title of up to 48 characters, the drawing and at most a closing line. You place things, and Podium styles
them: use \`g\`, \`rect\`, \`circle\`, \`ellipse\`, \`polygon\`, \`line\`, \`path\`, \`text\`, \`tspan\`, \`image\`, \`defs\` and \`use\`, with geometry,
\`transform\` and these classes. Never set \`fill\`, \`stroke\`, \`style\`, \`opacity\` or a font. Write \`&amp;\` and \`&lt;\`.

| For | Classes |
| --- | --- |
| Colour | \`focus\` the theme's accent, and \`contrast\` amber (blue if the accent is red, orange or yellow), on any element or \`g\`. Without one, it is neutral |
| State | \`good\` works (green), \`bad\` fails (red), \`muted\` is empty or gone (dashed), \`idle\` waits (grey) |
| Shapes | \`box\` a thing, \`solid\` a thing that stands out or a bar, \`tint\` an area with no outline, \`group\` a container, \`code\` a dark panel. Corners are rounded for you |
| Lines | \`line\`, and \`arrow\`, which gets a head at its end. Add \`thick\`, \`dashed\` or \`both\` |
| Text | 22 px by default, \`small\` 18 px for notes, \`large\` 44 px for a key figure. Add \`mono\`, \`bold\` or \`italic\` |

- Text is centred on its \`x\` and \`y\`, unless it has the class \`start\` or \`end\`. It doesn't wrap: write one \`text\` for
  each line, 26–30 apart. Allow 12 for each character, \`small\` 9.5, \`large\` 26, \`mono\` 13.2 and \`small mono\` 10.8, plus
  12 on each side in a box.
- Text and icons take a readable colour from the shape below them. Colour single words with \`<tspan class="focus">\`.
- \`H<tspan baseline-shift="sub">2</tspan>O\` has a subscript, and \`baseline-shift="super"\` makes a superscript.
- \`mono\` text on a \`code\` panel is code: copy it exactly. Mark the decisive word of an output with
  \`<tspan class="bold bad">Pending</tspan>\`, in the colour of what it means, in at most two places.
- \`<image href="a.jpg#xywh=percent:0,0,50,50" x="450" y="0" width="418" height="300"/>\` places one of the article's images,
  or the part given as left, top, width and height. It fills that box, so give both the same proportions, and enlarge it
  at most twice. Draw arrows and labels on it, each label wholly on or off it. Shade a range with a \`tint\`, or ring a
  detail with \`class="line thick focus"\`.
- \`<use href="#ph-lock" x="20" y="20" width="40"/>\` is a Phosphor icon, placed by its top left corner. Any name works,
  such as user, users, laptop, browser, hard-drives, database, cloud, globe, cpu, memory, cube, package, stack, file-text,
  folder, gear, key, shield-check, clock, hourglass, envelope, magnifying-glass, git-branch, bug, warning, check and x.
- For many small things, put one row in \`defs\` and repeat it with \`<use href="#row" y="40" class="focus"/>\`.
- \`data-click="1"\`, \`"2"\` and so on reveal parts in order. \`data-click="1-2"\` shows a part only during those
  clicks. The last state must make sense on its own.
- Later shapes cover earlier ones, so draw arrows last. Overlapping \`tint\` shapes mix, as in a Venn diagram.

Composition:

1. **Use neutrals and two accents.** \`focus\` is the mechanism, and \`contrast\` the one thing to follow through it. Each keeps
   its meaning on every slide, and code highlights are \`contrast\`. Tell other things apart by place, icon and label, and make
   background data \`solid idle\`. Keep \`good\` and \`bad\` for a decisive outcome, with a word. Only a thing that the article calls
   by a colour takes \`blue\`, \`orange\`, \`red\`, \`green\` or \`yellow\`. Add \`purple\` only if the talk compares three kinds of thing.
2. **One focal point.** What the title is about is the largest thing, or the only \`solid\` one. A drawing can have two parts,
   such as a mechanism and a photo, or a chart and one \`large\` figure. It can have a row of up to three short notes below,
   such as numbered steps that match numbers on its arrows.
3. **Draw the thing, not its name.** A queue is a row of items, a limit is a line that something crosses, and twice as
   long is twice as wide. Put the article's real values in it. Sentences in boxes are not a drawing.
4. **Up to 45 words.** Label things where they are, without a legend. Names have the default size, and only notes are
   \`small\`. Repeat neither the title nor the closing line.
5. **Span the canvas, and leave air.** Align edges, and keep gaps equal: 20 inside a group, and 40 or more between
   groups. Read from left to right. Arrows stop 8 short of a box and cross nothing, and their label is 20 above them.
6. **To show a change, copy the file.** Keep things in place, change only what changes, and remove what the step no
   longer needs. To compare, use two aligned rows or halves with one scale. Give a new topic a different composition.
7. **Mark invented values as examples.** If the article gives no values, invent a few. Say so in the credit, and
   list each value, or whole line of code, in the slide's \`<!-- adds: … -->\`. Steps
   numbered from 1, as digits in small circles, need no \`adds:\`.

\`\`\`markdown
## Only the public key leaves your laptop
<!-- from: "to copy your public key to" -->
<!-- adds: ssh-copy-id ada@build -->
<!-- slide: credit Example values -->
<!-- script: Your laptop has two keys. Think of the **public** one as a padlock, and the **private** one as what opens it.
[click] Watch what travels: **only the padlock**. So the server has nothing worth stealing. -->

![The public key is copied to the server, and the private key stays](keys.drawing.svg)

A break-in on the server can't reveal your <b class="contrast">private key</b>.
\`\`\`

\`\`\`svg [keys.drawing.svg]
<svg viewBox="0 0 868 330">
  <rect class="code" width="868" height="56"/>
  <text class="mono start" x="24" y="28">$ ssh-copy-id ada@build</text>
  <g transform="translate(0 80)">
    <rect class="group" width="320" height="244"/>
    <use href="#ph-laptop" x="20" y="16" width="36"/><text class="start" x="66" y="34">Your laptop</text>
    <rect class="box focus" x="20" y="68" width="280" height="70"/>
    <use href="#ph-lock" x="36" y="83" width="40"/><text class="start" x="90" y="103">Public key</text>
    <rect class="box contrast" x="20" y="154" width="280" height="70"/>
    <use href="#ph-key" x="36" y="169" width="40"/><text class="start" x="90" y="177">Private key</text>
    <text class="small start" x="90" y="202">never leaves</text>
  </g>
  <g transform="translate(548 80)">
    <rect class="group" width="320" height="244"/>
    <use href="#ph-hard-drives" x="20" y="16" width="36"/><text class="start" x="66" y="34">Build server</text>
    <g data-click="1">
      <rect class="solid focus" x="20" y="68" width="280" height="70"/>
      <use href="#ph-lock" x="36" y="83" width="40"/><text class="start" x="90" y="103">Public key</text>
    </g>
    <rect class="box muted" x="20" y="154" width="280" height="70"/>
    <text class="small" x="160" y="189">no secret to steal</text>
  </g>
  <g class="focus" data-click="1"><path class="arrow thick" d="M308 183H560"/><text x="434" y="160">copies</text></g>
</svg>
\`\`\`

Podium checks a drawing's facts too, and reports text that is too small, leaves its box or
overlaps.`
