/** Recognizes the files that hold keys and passwords. */
import { RE_MARKDOWN } from '../../model/markdown-name.ts'

export const SECRET_FILE_FIX =
  'If its values are made up, add .example to its name, as in db.example.yaml, or write them in a code block'

const RE_EXAMPLE_NAME = /\.(?:example|sample|template)(?:\.\w+)?$|^(?:example|sample)\.(?:env|tfvars)$/
const SECRET_NAMES = [
  /\.(?:env|envrc|tfvars|tfstate|kubeconfig|ppk|p8|ovpn)(?:\.(?![cm]?[jt]s$)|$)/,
  /^env(?:\.(?:local|dev|development|prod|production|staging|test|txt))?$|[_-]env$/,
  /\.(?:secrets?|token|htpasswd|netrc|pgpass)$/,
  /(?<!test)[_-]secrets\.\w+$/,
]
const SECRET_WORD =
  '(?:secret(?:s|[_-]?key)?|credentials?|creds|passwords?|(?:ht)?passwd|kubeconfig|netrc|pgpass|token|(?:api|private|access)[_-]?keys?)'
const RE_SECRET_WORD = new RegExp(SECRET_WORD)
/** `db-secret.yaml` and `secrets-prod.json`, but not `secret-message.txt`. */
const RE_SECRET_SUBJECT = new RegExp(`${SECRET_WORD}(?:\\.|$)|^(?:secrets|credentials)[_-]`)
const RE_SECRET_FOLDER = /^(?:secret|credentials?|creds|private)$/
/** A program such as `check_password.py` is only about secrets. */
const RE_DATA_NAME = /^[^.]*$|\.(?:ya?ml|json|toml|ini|cfg|conf|config|properties|xml|txt|csv|bak)$/

const SECRET_CONTENTS = [
  /BEGIN [A-Z ]{0,20}PRIVATE KEY(?: BLOCK)?-----(?:\s|\\n){1,99}[\w+/]/,
  /\b(?:client-key-data|aws_secret_access_key)"? ?[:=] ?"?[a-zA-Z\d+/]{6,}=*"?,?\s*$/m,
  // Docker's registry logins and Terraform's state.
  /"auths": ?\{|"terraform_version": ?"[^"]*",\s*"serial"/,
]
/** A kubeconfig or a kustomization. */
const RE_LOGIN_HOLDER = /\bkind["']? ?: *["']?Config\b|^secretGenerator:/m
const RE_MANIFEST = /\bapiVersion["']? ?:/
const RE_SECRET_KIND = /\bkind["']? ?:\s*["']?Secret\b/
const RE_DATA_KEY = /\b(?:data|stringData)\\?["']? ?:/
/** `adminPassword: x`, or a container's variable of such a name. */
const RE_LITERAL = /(?:password|passwd|token|secret|api_?key)["']?(?:,?\s+"?value"?)? ?[:=] *["']?(?!true|false)\w/i
const RE_PLAIN_KIND = /^kind: ConfigMap\b/m
const RE_SEALED_KIND = /\bkind["']? ?: *["']?SealedSecret\b/

/** What a template fills in: `{{ .Values.password }}`, `${PASSWORD}` or `<password>`. */
const RE_PLACEHOLDER = /\{\{[^{}]*\}\}|\$\{\w+\}|<[\w -]+>/g
const RE_KEY = /^(?:export )?["']?[\w.-]{1,253}["']? ?[:=]/

/** Keys and credentials are never read, wherever they are. */
export function isSecretFile(path: string): boolean {
  return /\.(?:pem|key|p12|pfx|jks|keystore|kdbx|asc|gpg)$|(?:^|[/\\])(?:id_\w+|kubeconfig|credentials?|secrets?)(?:\.\w+)?$/i.test(
    path,
  )
}

function hasSecretPath(name: string, folders: string[], text: string): boolean {
  if (folders.includes('secrets') || SECRET_NAMES.some(pattern => pattern.test(name))) return true
  if (!RE_DATA_NAME.test(name)) return false

  const words = RE_LITERAL.test(text) ? RE_SECRET_WORD : RE_SECRET_SUBJECT
  return words.test(name) || folders.some(folder => RE_SECRET_FOLDER.test(folder))
}

/** A manifest that only mounts a Secret, or is the template or the encrypted form of one. */
function isHarmlessManifest(text: string): boolean {
  return RE_MANIFEST.test(text) && (RE_SEALED_KIND.test(text) || !(RE_LITERAL.test(text) || RE_PLAIN_KIND.test(text)))
}

function hasValue(line: string): boolean {
  const text = line.trim()
  // Base64 ends like a key without a value.
  if (/[a-z].*=$/.test(text.slice(-20)) && !text.includes(' ')) return true

  return !/^#+ [^=]*$/.test(text) && /[\p{L}\p{N}]/u.test(text.replace(RE_KEY, '').replace(RE_PLACEHOLDER, ''))
}

/** Lists the lines of each Secret's `data` and `stringData`. It uses no parser, since templates and scripts have them too. */
function listSecretDataLines(text: string): number[] {
  const found: number[] = []
  let index = 0

  for (const document of text.split(/\n(?=---)/)) {
    const isSecret = RE_SECRET_KIND.test(document)
    let dataIndent = Infinity

    for (const line of document.split('\n')) {
      const indent = /^\s*(?:#|\{\{|$)/.test(line) ? Infinity : line.search(/\S/)
      if (indent <= dataIndent) dataIndent = RE_DATA_KEY.test(line) ? indent : Infinity
      if (isSecret && dataIndent < Infinity) found.push(index)
      index++
    }
  }
  return found
}

/**
 * Finds the lines, from 0, that have a secret file's values. Returns undefined for any other file.
 * @param path from the article's folder, so that the folders above the article don't count
 * @param source the file's text
 */
export function findSecretLines(path: string, source: string): Set<number> | undefined {
  const [name = '', ...folders] = path.toLowerCase().split(/[/\\]/).reverse()
  if (RE_MARKDOWN.test(name) || RE_EXAMPLE_NAME.test(name)) return undefined

  const text = source.replace(/\r\n?/g, '\n')
  const lines = text.split('\n')
  const keepValues = (indexes: number[]) => new Set(indexes.filter(index => hasValue(lines[index]!)))

  const values = keepValues(listSecretDataLines(text))
  if (values.size > 0) return values

  const isSecret =
    SECRET_CONTENTS.some(pattern => pattern.test(text)) ||
    (RE_LOGIN_HOLDER.test(text) && RE_LITERAL.test(text)) ||
    (hasSecretPath(name, folders, text) && !isHarmlessManifest(text))
  return isSecret ? keepValues([...lines.keys()]) : undefined
}

/** The warning for a file that is published with its values. */
export function describePublicSecrets(name: string): string {
  return `${name} may hold secrets, and its values are public. ${SECRET_FILE_FIX}`
}
