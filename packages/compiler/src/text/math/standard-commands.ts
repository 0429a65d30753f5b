import type { Macros } from '../../model/article.ts'

/** Commands of LaTeX, its common packages and MathJax that KaTeX lacks. Each line has its names, then their definition. */
const DEFINITIONS = String.raw`
mbox makebox textsc oldstyle {\text}
framebox {\fbox}
parbox #1{\text}
textsl {\textit}
textsuperscript #1{\raisebox{0.4em}{\scriptsize#1}}
textsubscript #1{\raisebox{-0.2em}{\scriptsize#1}}
ensuremath #1{\TextOrMath{\(#1\)}{#1}}
bfseries boldmath {\bf}
itshape em sl mit {\it}
rmfamily normalfont upshape sc {\rm}
sffamily {\sf}
ttfamily {\tt}
Tiny {\tiny}
scr {\mathscr}
mathds mathbbm symbb {\mathbb}
symbf {\mathbf}
mathbfit symbfit mathbold {\boldsymbol}
mathbfcal #1{\pmb{\mathcal{#1}}}
uline {\underline}
matrix array #1{\begin{matrix}#1\end{matrix}}
pmatrix #1{\begin{pmatrix}#1\end{pmatrix}}
cases #1{\begin{cases}#1\end{cases}}
eqalign eqalignno leqalignno #1{\begin{aligned}#1\end{aligned}}
displaylines #1{\begin{gathered}#1\end{gathered}}
intertext shortintertext #1{&\text{#1}\notag\\}
toprule midrule bottomrule {\hline}
cline #1{\hline}
hdotsfor #1{\dots}
root #1\of{\sqrt[#1]}
buildrel #1\over{\stackrel{#1}}
sideset #1#2#3{{}#1{#3}#2}
prescript #1#2{{}^{#1}_{#2}}
splitfrac #1#2{\genfrac{}{}{0pt}{}{#1}{#2}}
nicefrac sfrac #1#2{{}^{#1}\!/_{#2}}
cancelto #1#2{\cancel{#2}^{#1}}
overparen wideparen {\overgroup}
underparen {\undergroup}
lefteqn {\mathrlap}
mspace {\mskip}
strut {\mathstrut}
slash {/}
hdots {\dots}
iddots {\mathinner{\raisebox{0.1em}{.}\raisebox{0.4em}{.}\raisebox{0.7em}{.}}}
iiiint {\iint\!\!\iint}
idotsint {\int\!\cdots\!\int}
bigtimes {\mathop{\Large\times}}
bigsqcap {\mathop{\Large\sqcap}}
arrowvert bracevert {\vert}
Arrowvert {\Vert}
qed {\quad\square}
euro {\text{€}}
celsius textcelsius {\text{°C}}
ohm {\Omega}
micro textmu upmu {\text{µ}}
permil perthousand textperthousand {\text{‰}}
textpm {\text{±}}
texttimes {\text{×}}
bbox shoveleft shoveright mathlarger mathsmaller #1{{#1}}
mathtip texttip #1#2{{#1}}
require scalebox noalign leftroot uproot #1{}
setlength #1#2{}
definecolor #1#2#3{}
hfil hfill hss centering noindent protect unboldmath qedhere {}
smallskip medskip bigskip linebreak nolinebreak displaybreak allowdisplaybreaks {}
`

export const STANDARD_COMMANDS: Macros = new Map(
  DEFINITIONS.trim()
    .split('\n')
    .flatMap(line => {
      const start = line.search(/[#{]/)
      const names = line.slice(0, start).trim().split(' ')
      return names.map(name => [`\\${name}`, `\\def\\${name}${line.slice(start)}`] as const)
    }),
)
