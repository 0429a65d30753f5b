/**
 * Flags, as kubectl takes them: `--name=value`, `--name value`, `-n value`, `-nvalue`, `-Aw`.
 *
 * Models github.com/spf13/pflag
 */
import { Complaint } from './complaint.ts'

/** Flags that were given, by their long names; one without a value is `true`. */
export class Flags {
  readonly #given = new Map<string, string[]>()

  add(name: string, value: string): void {
    this.#given.set(name, [...this.#given.get(name) ?? [], value])
  }

  /** The last value. */
  text(name: string): string | undefined {
    return this.#given.get(name)?.at(-1)
  }

  /** All values, for flags that may stand several times. */
  all(name: string): string[] {
    return this.#given.get(name) ?? []
  }

  isOn(name: string, otherwise = false): boolean {
    const value = this.text(name)
    return value === undefined ? otherwise : !['false', 'f', '0', 'F', 'False', 'FALSE'].includes(value)
  }

  /** @throws {Complaint} for what is no whole number */
  number(name: string): number | undefined {
    const value = this.text(name)
    if (value !== undefined && !/^[+-]?\d+$/.test(value)) {
      throw new Complaint(
        `invalid argument ${JSON.stringify(value)} for "--${name}" flag: `
        + `strconv.ParseInt: parsing ${JSON.stringify(value)}: invalid syntax`,
      )
    }
    return value === undefined ? undefined : Number(value)
  }
}

interface Known { name: string, short?: string, value: boolean, bare?: string }

/**
 * `output/o= all-namespaces/A dry-run=none`: names, short forms, `=` for one that takes a value;
 * `==x` for one that needn't.
 */
function knownFlags(text: string): Known[] {
  return text.split(/\s+/).filter(Boolean).map((each) => {
    const [, name = '', short, value, bare] = /^([\w-]+)(?:\/(\w))?(=)?(?:=([\w-]+))?$/.exec(each)!
    return { name, short, value: value !== undefined, bare }
  })
}

/** The flags that every command takes. */
const common = 'namespace/n= help/h'
/** Taken from every command too, where they change nothing. */
const idle = 'context= kubeconfig= request-timeout= v='

/** The names of the flags that do something, for help and completion. */
export function flagNames(text: string) {
  return knownFlags(`${text} ${common}`).map(({ name, value, bare }) => `--${name}${value && !bare ? '=' : ''}`)
}

/** Tells flags from other words; after `--` there are none. @throws {Complaint} for flags that aren't known */
export function readFlags(words: readonly string[], text: string): { flags: Flags, args: string[], after: string[] } {
  const known = knownFlags(`${text} ${common} ${idle}`)
  const flags = new Flags()
  const args: string[] = []
  const rest = [...words]
  const valueOf = ({ name, value, bare }: Known, given: string | undefined, shown: string) => {
    if (given !== undefined)
      return given
    if (!value || bare)
      return bare ?? 'true'
    return (
      rest.shift() ?? complain(`flag needs an argument: ${shown === `--${name}` ? shown : `'${shown[1]}' in ${shown}`}`)
    )
  }
  while (rest.length) {
    const word = rest.shift()!
    if (word === '--')
      return { flags, args, after: rest }
    if (word.startsWith('--')) {
      const [, name = '', given] = /^--([^=]*)(?:=(.*))?$/s.exec(word)!
      const flag = known.find(each => each.name === name) ?? complain(`unknown flag: --${name}`)
      flags.add(name, valueOf(flag, given, `--${name}`))
    }
    else if (/^-./.test(word)) {
      for (let letters = word.slice(1); letters;) {
        const flag = known.find(({ short }) => short === letters[0])
          ?? complain(`unknown shorthand flag: '${letters[0]}' in ${word}`)
        const given = flag.value && letters.length > 1 ? letters.slice(1).replace(/^=/, '') : undefined
        flags.add(flag.name, valueOf(flag, given, word))
        letters = flag.value ? '' : letters.slice(1)
      }
    }
    else {
      args.push(word)
    }
  }
  return { flags, args, after: [] }
}

function complain(why: string): never {
  throw new Complaint(why)
}
