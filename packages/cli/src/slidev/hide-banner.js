// Slidev prints its logo, theme and entry file above the URLs. They describe a generated deck, so they only mislead.
import process from 'node:process'
import { stripVTControlCharacters } from 'node:util'

const RE_BANNER_LINE = /^ *(?:$|●■▲|Slidev +v\d|(?:theme|css engine|entry) {2})/
const RE_FIRST_URL = /^ +public slide show/

const { log } = console
console.log = (...values) => {
  const line = stripVTControlCharacters(values.join(' '))
  if (RE_FIRST_URL.test(line)) {
    console.log = log
    // Erase the parent's status line.
    log(process.stdout.isTTY ? '\x1B[2K' : '')
  }
  if (!RE_BANNER_LINE.test(line)) log(...values)
}
