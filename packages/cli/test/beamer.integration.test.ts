/** Beamer lectures, from the `.tex` file to the slides. Private text starts with `ZQ`. */
import { strToU8 } from 'fflate'
import { describe, expect, it } from 'vitest'
import { compile, toPlainText } from '#compiler'
import { hasPandoc } from '../../formats/test/converters/helpers.ts'
import { importDocument } from '../src/import/import-document.ts'

const tex = String.raw

async function importLecture(body: string, preamble = tex`\documentclass{beamer}`) {
  const document = `${preamble}\n\\title{Ponds}\n\\begin{document}\n${body}\n\\end{document}\n`
  const { source, sourceWarnings = [] } = await importDocument('a.tex', strToU8(document))
  const slides = compile(source, { file: 'a.tex' }).slides.slice(1, -1)

  const summaries = slides.map(({ title, body, slots }) =>
    [title, ...body, ...slots.flatMap(({ nodes }) => nodes)]
      .map(nodes => toPlainText(nodes).replaceAll(/\s+/g, ' '))
      .join(' | '),
  )
  return { source, warnings: sourceWarnings.join('\n'), slides, summaries }
}

const frame = (content: string) => `\\begin{frame}{Frogs}\n${content}\n\\end{frame}\n`

describe.skipIf(!hasPandoc)('beamer (needs pandoc)', () => {
  it('makes one titled slide of each frame', async () => {
    const { summaries, source } = await importLecture(
      tex`\frame{\titlepage}
      \begin{frame}{Outline}\tableofcontents[hideallsubsections]\end{frame}
      \section{Life}
      \begin{frame}[t,fragile]{Eggs}{In spring} They float. \end{frame}
      \begin{frame} % The second stage
        {Tadpoles} They swim. \end{frame}
      \frame[plain]{\frametitle<1->[Legs]{Back legs} They \frame{grow}.}
      \begin{frame} They hop. \end{frame}
      \begin{frame}{\small \begin{itemize}\item They croak.\end{itemize}}\end{frame}
      \begin{frame}\begin{block}{Winter} They sleep. \end{block}\end{frame}
      \slide{Summer}{They hunt.}`,
      tex`\documentclass{course}\institute[PS]{Pond School}\date{Spring term}
      \AtBeginSection[]{\begin{frame}{Next}\tableofcontents[currentsection]\end{frame}}
      \newcommand{\slide}[2]{\begin{frame}{#1}#2\end{frame}}`,
    )
    expect(source).toContain('institute: "Pond School"')
    expect(source).toContain('description: "Spring term"')
    expect(summaries).toEqual([
      'Outline | Life',
      'Life',
      'Eggs | In spring | They float.',
      'Tadpoles | They swim.',
      'Back legs | They grow.',
      'Life | They hop.',
      'Life | They croak.',
      'Winter | They sleep.',
      'Summer | They hunt.',
    ])
  })

  it.each([
    tex`\begin{column}[T]{0.48\textwidth} Wet \end{column} \begin{column}<2->{5cm} Dry \end{column}`,
    tex`\column{.5\textwidth} Wet \pause \column[t]{.5\textwidth} Dry`,
  ])('puts the columns of %j side by side', async columns => {
    const { slides, summaries } = await importLecture(frame(tex`\begin{columns}[T] ${columns} \end{columns}`))
    expect(summaries).toEqual(['Frogs | Wet | Dry'])
    expect(slides[0]!.slots.map(({ name }) => name)).toEqual(['left', 'right'])
  })

  it.each([
    [tex`\begin{alertblock}<2->{Care} Wet. \end{alertblock} \begin{block}{} Dry. \end{block}`, 'Care | Wet. | Dry.'],
    [tex`\begin{theorem}[Pond]<2> A. \end{theorem} \begin{proof} B. \end{proof}`, 'Theorem (Pond) | A. | Proof | B.'],
    [tex`\only<2>{A.} \uncover<3->{B.} \visible<4->{C.} \onslide<5->{D.}`, 'A. | B. | C. | D.'],
    [tex`A \alert<2>{b} \textbf<3>{c}\only<2->{d} \pause e \onslide<4-> f \only{g}<2>.`, 'A b cd e f g.'],
    [tex`It is \only<1>{wet}\only<2>{dry} and \alt<1>{hot}{cold}.`, 'It is wet / dry and hot / cold.'],
    [tex`So $\alert<2>{x} = \only<1>{2}\only<2->{3} + \alt<2>{y}{?} \pause \pi\uncover<3>{r}$.`, 'So x=3+yπr.'],
    [tex`\invisible<1>{A} \uncover<2| handout:0>{b} \only<presentation>{c}`, 'A b c'],
    [
      tex`\begin{overlayarea}{5cm}{2cm}\begin{onlyenv}<2>\scalebox{.8}{\makebox[1cm][c]{A}}\end{onlyenv}\end{overlayarea}`,
      'A',
    ],
    [tex`\begin{semiverbatim}if (a) \{ \alert<2>{b}; \}\end{semiverbatim}`, 'if (a) { b; }'],
    [tex`\begin{verbatim}\only<0>{a}\end{verbatim}`, tex`\only<0>{a}`],
    [tex`\begin{equation*}${'\n'}<1,2>\end{equation*}`, '<1,2>'],
  ])('keeps the text of %j', async (content, expected) => {
    expect((await importLecture(frame(content))).summaries).toEqual([`Frogs | ${expected}`])
  })

  it.each([
    tex`\begin{itemize} \item<1-> Eggs \item<2-| alert@2> Legs \end{itemize}`,
    tex`\begin{itemize}[<+->] \item Eggs \item Legs \end{itemize}`,
    tex`\begin{enumerate} \item Eggs \pause \item Legs \end{enumerate}`,
  ])('reveals the items of %j on clicks', async list => {
    const { source, summaries } = await importLecture(frame(list))
    expect(source).toMatch(/slide: incremental -->\s+\S+ +Eggs\s+\S+ +Legs\s*$/)
    expect(summaries).toHaveLength(1)
  })

  it('reads definitions that take an overlay specification', async () => {
    const preamble = tex`\documentclass{beamer}\newcommand<>{\hl}[1]{\alert#2{#1}}\newcommand{\late}[2]{\only<#1->{#2}}`
    expect((await importLecture(frame(tex`A \hl<2>{b} \late{3}{c}`), preamble)).summaries).toEqual(['Frogs | A b c'])
  })

  it.each<[string, string?]>([
    [
      frame(tex`Kept \note{ZQ} \note[item]<2>{ZQ \only<2>{ZQ}} $x \note{ZQ}$`) +
        tex`\note{\begin{itemize}\item ZQ\end{itemize}}`,
    ],
    [
      frame(
        tex`Kept \only<0>{\url{a%20b} ZQ} \uncover<beamer:0>{ZQ} \visible<handout>{ZQ} \only{ZQ}<0> \only<\key>{ZQ}`,
      ),
    ],
    [frame(tex`\invisible{ZQ} \invisible<1->{ZQ} \invisible<1>{ZQ} \alt<1->{Kept}{ZQ} \alt<0>{ZQ}{} \phantom{ZQ}`)],
    [frame(tex`\temporal<1>{ZQ}{Kept}{} \only<1>{\only<2>{ZQ}} \mode<article>{ZQ} \action<only@0>{ZQ}`)],
    [
      frame(
        tex`\begin{itemize} \item<0> ZQ \begin{itemize} \item ZQ \end{itemize} \item Kept \onslide<0> \item ZQ \end{itemize} ZQ`,
      ),
    ],
    [
      frame(
        tex`\begin{block}{ZQ}<0> ZQ \end{block} \begin{onlyenv}<article> ZQ \end{onlyenv} \begin{invisibleenv} ZQ \end{invisibleenv} Kept`,
      ),
    ],
    [frame(tex`\includegraphics<0>[width=1cm]{ZQ} \footnote<0>{ZQ} \iffalse \only<2>{ZQ} \fi Kept % \only<2>{ZQ}`)],
    [
      tex`\begin{frame}[t]<presentation:0>{ZQ} \only<2>{ZQ} \end{frame} \frame<0>{ZQ} \iffalse \frame{ZQ} \fi ${frame('Kept')}`,
    ],
    [tex`\begin{frame}<1-2>{A} Kept \only<3>{ZQ} \pause Kept \pause ZQ \end{frame}`],
    [
      tex`\frame<1>{\begin{itemize}[<+->] \item Kept \item ZQ \end{itemize} \key{ZQ}}`,
      tex`\documentclass{beamer}\newcommand{\key}[1]{\only<2>{#1}}`,
    ],
    [tex`\mode<article> ZQ \frame{ZQ} \mode<all> ${frame('Kept')}`],
    [
      frame(tex`Kept \key{ZQ} \hint{ZQ}`),
      tex`\documentclass{beamer}\newcommand{\key}[1]{\only<0>{#1}}\newcommand{\hint}[1]{\note{#1}}`,
    ],
    [
      frame(tex`Kept \only<2| handout:0>{ZQ} \only<beamer>{ZQ}`) + tex`\frame<handout:0>{ZQ}`,
      tex`\documentclass[handout]{beamer}`,
    ],
    [tex`\frame[label=a]{Kept} \frame[label=b]{ZQ} \frame{ZQ}`, tex`\documentclass{beamer}\includeonlyframes{a}`],
    [`ZQ ${frame('Kept')} ZQ`, tex`\documentclass[ignorenonframetext]{beamer}`],
  ])('leaves out what Beamer never shows of %j', async (body, preamble) => {
    const { source, warnings, summaries } = await importLecture(body, preamble)
    expect(source + warnings).not.toContain('ZQ')
    expect(summaries.join(' ')).toContain('Kept')
  })

  it('reports a drawing instead of printing its code', async () => {
    const { summaries, warnings } = await importLecture(
      frame(tex`A \begin{circuitikz}\draw (0,0) to (1,1);\end{circuitikz}`),
    )
    expect(summaries).toEqual(['Frogs | A'])
    expect(warnings).toContain('left out tikzpicture')
  })

  it('keeps the target of a reference', async () => {
    const body = frame(tex`\begin{claim}\label{wet} A \end{claim}`) + frame(tex`See \ref{wet}.`)
    const { source } = await importLecture(body, tex`\documentclass{beamer}\newtheorem{claim}{Claim}`)
    expect(compile(source, { file: 'a.tex' }).warnings).toEqual([])
  })

  it('crops an image that has an overlay', async () => {
    const { source } = await importLecture(frame(tex`\includegraphics<2>[trim=1 2 3 4,clip]{a.png}`))
    expect(source).toContain('a.png#xywh=trim:')
  })
})
