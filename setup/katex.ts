import { defineKatexSetup } from '@slidev/types'
// Enables chemical formulas such as \ce{H2O}, which the compiler's KaTeX also supports.
import 'katex/contrib/mhchem'

// Strict mode logs a warning for input that KaTeX renders but LaTeX wouldn't.
export default defineKatexSetup(() => ({ strict: false }))
