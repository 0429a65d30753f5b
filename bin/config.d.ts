// Generated from packages/compiler/src/model/deck-config.ts.
type Exercise = any;
/** A JSON value, as passed to scenes and components. */
export type Json = string | number | boolean | null | Json[] | {
    [key: string]: Json;
};
export type LayoutName = 'section' | 'question' | 'timeline' | 'figure' | 'figures' | 'steps' | 'step-rows' | 'cards' | 'pros-cons' | 'short-list' | 'long-list' | 'links' | 'bullets' | 'terminal' | 'tall-code' | 'code-drawing' | 'code' | 'bars' | 'table' | 'quote' | 'formula' | 'photo' | 'photo-half' | 'picture-text' | 'picture' | 'statement' | 'cover' | 'placeholder' | 'comparison' | 'code-pair' | 'code-callouts' | 'stack' | 'end' | 'takeaways';
/** A text in one or more languages, keyed by language code. */
export type LocalizedText = Record<string, string>;
/** Options for one slide, keyed by its heading id, or by `id/name` for an item of a name–description list. */
export interface SlideConfig {
    /** Name of a diagram in diagrams/. */
    diagram?: string;
    /** Ids of the diagram nodes to highlight, per click. */
    steps?: string[][];
    /**
     * Makes the diagram a chapter opener: these nodes are highlighted without a click, and the title appears on a band in
     * the colour of `actor`.
     */
    highlight?: string[];
    /** Shows numbers instead of the diagram's component names until the next click. */
    numbered?: boolean;
    /** Name of a scene in scenes/. */
    scene?: string;
    /** Overrides the scene's default input. */
    input?: Json;
    /** Name of a Vue component in components/. */
    component?: string;
    /** Props of `component`. */
    props?: {
        [name: string]: Json;
    };
    /** An exercise: the id of a built-in one, or one defined in the article. */
    task?: string | Exercise;
    /** A file of snippets/ shown as the slide's code. */
    snippet?: string;
    /** Speaking time. Defaults to 1, or 0.5 for a section slide. */
    minutes?: number;
    /** A question for the audience, shown to the presenter and to students. */
    ask?: LocalizedText;
    /** Includes the slide in the short version of the deck. */
    short?: boolean;
    /** `--minutes` adds slides from the lowest number up, while they fit. If any slide has one, those without always stay. */
    priority?: number;
    /** IDs of the slides that it builds on. `--short` and `--minutes` keep them with it. */
    needs?: string[];
    /**
     * `true`: the illustration fills the slide and the section's other figures go to the notes. `false`: it appears next
     * to the text.
     */
    wide?: boolean;
    /** Shows the article's image next to the surrounding text and list, or alone. */
    picture?: 'beside' | 'alone';
    /**
     * `false`: the paragraph goes to the notes only, and no text appears next to the figure. `below`: it is a one-line
     * caption below the illustration.
     */
    lead?: false | 'below';
    /** Starts a chapter in the PDF's outline and the phone's slide menu, as a section slide does. */
    opensChapter?: true;
    /** The step, from 1, on which the section's picture rests in the reading view. Defaults to the last. */
    keyStep?: number;
    /** A line above the title. */
    kicker?: LocalizedText;
    /**
     * The IDs of the slides that the last part of `kicker` counts, as in `Components · 2 of 5`. That part is left out
     * unless the deck has them all, in this order.
     */
    series?: string[];
    /** Extra speaker notes, below the article's text. */
    notes?: LocalizedText;
    /** Overrides the automatic layout. */
    layout?: LayoutName;
    /** `false`: a heading without content gets no slide and only labels the slides below it. */
    slide?: false;
    /** `false`: a name–description list stays one slide instead of one slide per item. */
    items?: false;
    /** Forces dark mode: always, from a click on, or between two clicks. */
    night?: boolean | number | [from: number, until: number];
    /** A source line at the foot of the slide, as plain text. */
    credit?: string;
    /** Reveals list items or answer choices one click at a time. */
    incremental?: boolean;
    /**
     * The time of day in the talk's narrative, such as `18:00`, or one time per click. The footer then shows a timeline
     * instead of the section.
     */
    clock?: string | string[];
    /** Explains an unexpected first time, such as a flashback or slow motion. */
    clockSays?: LocalizedText;
    /**
     * The ID of the slide that this one goes back from or replays. If an adapted talk separates the two, this slide loses
     * `clockSays` and the part of its `kicker` before ` · `.
     */
    replays?: string;
    /** Set by the compiler on a slide that a file with `extends:` adds, or replaces whole. */
    isOwn?: true;
    /** The component that the slide is about. It is highlighted on the corner map. */
    actor?: string;
    /** The kind of comparison. */
    kind?: 'wrong-right' | 'then-now';
    /** Two code blocks on one slide: side by side (2), or one above the other (1). */
    columns?: 1 | 2;
}
/** One deck: an article, its language and its output file. */
export interface DeckEntry {
    /** Relative to the project root. */
    article: string;
    /** Language code of the article, such as `en` or `fr`. */
    language: string;
    /** Path of the compiled deck, relative to the project root. */
    output: string;
    /** What a heading with subsections but no content becomes: a section slide (default) or only a kicker. */
    bareHeadings?: 'section' | 'kicker';
    /** Slidev headmatter that overrides the compiler's defaults. */
    headmatter?: {
        [key: string]: Json;
    };
    /** By heading id or `id/name`. Translations with the same ids can share one table. */
    slides?: Record<string, SlideConfig>;
}
/** The default export of deck.config.ts. */
export interface DeckConfig {
    decks: DeckEntry[];
}
/** Type helper for deck.config.ts. */
export declare function defineDecks(config: DeckConfig): DeckConfig;
