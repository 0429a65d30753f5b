/**
 * curl and BusyBox wget: argument parsing and output.
 * Models curl 7.88 (src/tool_operate.c, lib/connect.c) and busybox 1.36 (networking/wget.c)
 */
import type { HttpRequest, NetworkReply, NetworkRequest } from '../../../http.ts'
import { formatHttpStatus, getResponseHeaders } from '../../../http.ts'
import { READ_ONLY_ERROR } from '../read-only.ts'
import { expandEscapes, joinLines } from './helpers.ts'

/** Standard output, standard error, an optional file to save, and the exit code. */
export interface HttpClientResult {
  out?: string
  err?: string
  /** `readOnly` is the result if the file can't be written. */
  save?: { file: string; text: string; readOnly: HttpClientResult }
  code: number
}

/** A parsed invocation: its query, its timeout in ms, and a formatter for the reply. `date` is the Date header. */
export interface HttpCall {
  question: NetworkRequest
  patience?: number
  formatReply: (reply: NetworkReply, date: string) => HttpClientResult
}

interface ParsedOptions {
  options: Readonly<Record<string, string>>
  headers: readonly string[]
  rest: readonly string[]
  unknown?: string
}

/** Parses command-line options. `alias` maps long names to letters. */
function parseOptions(
  args: readonly string[],
  booleanFlags: string,
  valueFlags: string,
  alias: Readonly<Record<string, string>>,
): ParsedOptions {
  const options: Record<string, string> = {}
  const headers: string[] = []
  const rest: string[] = []
  const queue = [...args]
  const set = (letter: string, value: string) => (letter === 'H' ? headers.push(value) : (options[letter] = value))
  for (let arg = queue.shift(); arg !== undefined; arg = queue.shift()) {
    const [, long, inlineValue] = /^--([\w-]+)(?:=(.*))?$/.exec(arg) ?? []
    if (long !== undefined) {
      const letter = alias[long]
      if (!letter) return { options, headers, rest, unknown: arg }
      set(letter, valueFlags.includes(letter) ? (inlineValue ?? queue.shift() ?? '') : '')
    } else if (arg.length > 1 && arg.startsWith('-')) {
      for (let at = 1; at < arg.length; at++) {
        const letter = arg[at]!
        if (valueFlags.includes(letter)) {
          set(letter, arg.slice(at + 1) || (queue.shift() ?? ''))
          break
        }
        if (!booleanFlags.includes(letter)) return { options, headers, rest, unknown: `-${letter}` }
        set(letter, '')
      }
    } else {
      rest.push(arg)
    }
  }
  return { options, headers, rest }
}

/** Splits a URL such as `http://web:8080/x`. Returns undefined unless it is plain HTTP. */
function parseUrl(url: string): { host: string; port: number; path: string; named: string } | undefined {
  const [, scheme = 'http', host = '', port, path = ''] =
    /^(?:(\w+):\/\/)?([^/:?#]+)(?::(\d+))?([/?][^#]*)?/.exec(url) ?? []
  return host && scheme.toLowerCase() === 'http'
    ? {
        host,
        port: Number(port ?? 80),
        path: path.startsWith('/') ? path : `/${path}`,
        named: port && port !== '80' ? `${host}:${port}` : host,
      }
    : undefined
}

function createRequest(
  url: { path: string; named: string },
  method: string,
  headers: readonly string[],
  body?: string,
): HttpRequest {
  const named = Object.fromEntries(
    headers.map(header => header.split(/:\s*/, 2)).map(([name = '', value = '']) => [name.toLowerCase(), value]),
  )
  return {
    method,
    path: url.path,
    host: named.host ?? url.named,
    ...(headers.length && { headers: named }),
    ...(body !== undefined && { body }),
  }
}

const createUnmodelledResult = (what: string): HttpClientResult => ({ err: `not modelled: ${what}\n`, code: 1 })
const parseSecondsToMs = (text: string | undefined) => (text === undefined ? undefined : Number(text) * 1000)

const curlAliases = {
  'silent': 's',
  'show-error': 'S',
  'verbose': 'v',
  'head': 'I',
  'include': 'i',
  'fail': 'f',
  'location': 'L',
  'insecure': 'k',
  'output': 'o',
  'write-out': 'w',
  'header': 'H',
  'request': 'X',
  'data': 'd',
  'max-time': 'm',
  'connect-timeout': 'c',
  'user-agent': 'A',
}

/** Parses curl's arguments. Returns a result directly if no request is needed. */
export function parseCurl(args: readonly string[]): HttpCall | HttpClientResult {
  const {
    options,
    headers,
    rest: [rawUrl],
    unknown,
  } = parseOptions(args, 'sSvIifLkgN', 'owHXdmcA', curlAliases)
  if (unknown) return createUnmodelledResult(`curl ${unknown}`)
  if (!rawUrl) return { err: 'curl: (2) no URL specified\n', code: 2 }
  const url = parseUrl(rawUrl)
  if (!url) return createUnmodelledResult(`curl ${rawUrl}: only http`)
  const hasFlag = (letter: string) => options[letter] !== undefined
  const { host, port } = url
  const request = createRequest(
    url,
    options.X ?? (hasFlag('I') ? 'HEAD' : hasFlag('d') ? 'POST' : 'GET'),
    headers,
    options.d,
  )
  const timeoutMs = parseSecondsToMs(options.m) ?? parseSecondsToMs(options.c)
  const createFailure = (code: number, text: string): HttpClientResult => ({
    code,
    ...((!hasFlag('s') || hasFlag('S')) && { err: `curl: (${code}) ${text}\n` }),
    ...(options.w !== undefined && { out: formatWriteOut(options.w, 0, '') }),
  })
  return {
    question: { host, port, http: request },
    ...(timeoutMs !== undefined && { patience: timeoutMs }),
    formatReply({ outcome, addresses = [], http, name }, date) {
      switch (outcome) {
        case 'unknown host':
          return createFailure(6, `Could not resolve host: ${host}`)
        case 'outside':
          return createUnmodelledResult(`${name}, which is outside of the cluster`)
        case 'refused':
          return createFailure(7, `Failed to connect to ${host} port ${port} after 0 ms: Couldn't connect to server`)
        case 'unreachable':
          return createFailure(7, `Failed to connect to ${host} port ${port} after 3000 ms: Couldn't connect to server`)
        case 'unanswered':
          return createFailure(
            28,
            timeoutMs === undefined
              ? `Failed to connect to ${host} port ${port} after 127000 ms: Couldn't connect to server`
              : hasFlag('m')
                ? `Connection timed out after ${timeoutMs} milliseconds`
                : `Failed to connect to ${host} port ${port} after ${timeoutMs} ms: Timeout was reached`,
          )
      }
      if (!http) return { err: `not modelled: what ${host}:${port} says to HTTP\n`, code: 1 }
      const head = [
        `HTTP/1.1 ${formatHttpStatus(http.status)}`,
        ...getResponseHeaders(http, date).map(header => header.join(': ')),
        '',
      ]
      const sent = [
        `${request.method} ${request.path} HTTP/1.1`,
        `Host: ${request.host}`,
        'User-Agent: curl/7.88.1',
        'Accept: */*',
        ...headers,
        '',
      ]
      const diagnostics = [
        `*   Trying ${addresses[0]}:${port}...`,
        `* Connected to ${host} (${addresses[0]}) port ${port} (#0)`,
        ...sent.map(line => `> ${line}`),
        ...head.map(line => `< ${line}`),
      ]
      const isFailure = hasFlag('f') && http.status >= 400
      const body = isFailure || hasFlag('I') ? '' : http.body
      const text = (hasFlag('I') || hasFlag('i') ? head.map(line => `${line}\r\n`).join('') : '') + body
      const file = options.o
      const warning = hasFlag('s') ? '' : `Warning: Failed to open the file ${file}: ${READ_ONLY_ERROR}\n`
      const failure = hasFlag('s') && !hasFlag('S') ? '' : 'curl: (23) Failure writing output to destination\n'
      return {
        out:
          (file === undefined || file === '-' ? text : '') +
          (options.w === undefined ? '' : formatWriteOut(options.w, http.status, body)),
        ...(hasFlag('v')
          ? { err: joinLines(diagnostics) }
          : isFailure && !hasFlag('s') && { err: `curl: (22) The requested URL returned error: ${http.status}\n` }),
        ...(file !== undefined &&
          file !== '-' && { save: { file, text, readOnly: { err: warning + failure, code: 23 } } }),
        code: isFailure ? 22 : 0,
      }
    },
  }
}

/** Expands the `--write-out` format. */
function formatWriteOut(format: string, status: number, body: string): string {
  return expandEscapes(format).replaceAll(
    /%\{(\w+)\}/g,
    (_, name: string) =>
      ({
        http_code: String(status).padStart(3, '0'),
        response_code: String(status).padStart(3, '0'),
        size_download: String(body.length),
      })[name] ?? `not modelled: ${name}`,
  )
}

const wgetAliases = {
  'quiet': 'q',
  'output-document': 'O',
  'timeout': 'T',
  'spider': 's',
  'header': 'H',
  'post-data': 'd',
  'server-response': 'S',
  'no-check-certificate': 'n',
  'tries': 't',
  'user-agent': 'U',
}

/** Parses the arguments of BusyBox wget. */
export function parseWget(args: readonly string[]): HttpCall | HttpClientResult {
  const {
    options,
    headers,
    rest: [rawUrl],
    unknown,
  } = parseOptions(args, 'qSsnc', 'OTHdtUP', wgetAliases)
  if (unknown) return createUnmodelledResult(`wget ${unknown}`)
  if (!rawUrl) return { err: 'BusyBox: wget needs a URL\n', code: 1 }
  const url = parseUrl(rawUrl)
  if (!url) return createUnmodelledResult(`wget ${rawUrl}: only http`)
  const hasFlag = (letter: string) => options[letter] !== undefined
  const { host, port, path } = url
  const timeoutMs = parseSecondsToMs(options.T)
  const file = options.O ?? (path.split('?')[0]!.split('/').at(-1) || 'index.html')
  return {
    question: { host, port, http: createRequest(url, hasFlag('d') ? 'POST' : 'GET', headers, options.d) },
    ...(timeoutMs !== undefined && { patience: timeoutMs }),
    formatReply({ outcome, addresses = [], http, name }) {
      const connectingLine = hasFlag('q') ? '' : `Connecting to ${url.named} (${addresses[0]}:${port})\n`
      const createFailure = (reason: string, before = connectingLine): HttpClientResult => ({
        err: `${before}wget: ${reason}\n`,
        code: 1,
      })
      const createConnectFailure = (reason: string) =>
        createFailure(`can't connect to remote host (${addresses[0]}): ${reason}`)
      switch (outcome) {
        case 'unknown host':
          return createFailure(`bad address '${url.named}'`, '')
        case 'outside':
          return createUnmodelledResult(`${name}, which is outside of the cluster`)
        case 'refused':
          return createConnectFailure('Connection refused')
        case 'unreachable':
          return createConnectFailure('No route to host')
        case 'unanswered':
          return timeoutMs === undefined
            ? createConnectFailure('Connection timed out')
            : createFailure('download timed out')
      }
      if (!http) return createUnmodelledResult(`what ${host}:${port} says to HTTP`)
      if (http.status >= 400) return createFailure(`server returned error: HTTP/1.1 ${formatHttpStatus(http.status)}`)
      if (hasFlag('s')) return { err: hasFlag('q') ? '' : `${connectingLine}remote file exists\n`, code: 0 }
      const isOut = file === '-'
      const bar =
        `${(isOut ? '-' : file).slice(0, 20).padEnd(20)} 100% ` +
        `|${'*'.repeat(32)}|${String(http.body.length).padStart(6)}  0:00:00 ETA\n`
      const diagnostics = hasFlag('q')
        ? ''
        : `${connectingLine}${isOut ? 'writing to stdout' : `saving to '${file}'`}\n` +
          `${bar}${isOut ? 'written to stdout' : `'${file}' saved`}\n`
      const failure = `${hasFlag('q') ? '' : connectingLine}wget: can't open '${file}': ${READ_ONLY_ERROR}\n`
      return {
        ...(isOut ? { out: http.body } : { save: { file, text: http.body, readOnly: { err: failure, code: 1 } } }),
        ...(diagnostics && { err: diagnostics }),
        code: 0,
      }
    },
  }
}
