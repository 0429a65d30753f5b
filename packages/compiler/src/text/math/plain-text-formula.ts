/** Whether a line is a formula typed without TeX: `CO₂ + H₂O → H₂CO₃`, `a = 4 + 2n`. */
export function isPlainTextFormula(line: string): boolean {
  return /[=→⇌⇒]/.test(line) && !/\p{Ll}{4,}/u.test(line)
}
