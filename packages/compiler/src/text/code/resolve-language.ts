import type { Code } from 'mdast'
import { bundledLanguagesInfo } from 'shiki/langs'

/** All language IDs and aliases that Shiki can highlight. */
const shikiLanguages = new Set(bundledLanguagesInfo.flatMap(({ id, aliases = [] }) => [id, ...aliases]))

/** Aliases from GitHub, Pygments, Rouge, highlight.js and Prism that Shiki lacks, keyed by Shiki's name. */
const EXTRA_ALIASES: Record<string, string> = {
  'asm': 'assembly assembler nasm masm gas x86asm armasm arm',
  'apache': 'apacheconf apache2 htaccess vhost',
  'bat': 'dos dosbatch winbatch cmdline',
  'c': 'h ansi-c',
  'clojure': 'clojurescript cljs cljc edn',
  'coffee': 'cson iced',
  'cpp': 'cc cxx hpp hxx arduino ino cuda cu',
  'csharp': 'c-sharp dotnet csx',
  'css': 'postcss-css',
  'diff': 'patch udiff',
  'dotenv': 'env',
  'docker': 'containerfile',
  'elixir': 'ex exs iex heex eex',
  'elm': 'elm-lang',
  'erb': 'rhtml html-erb eruby',
  'erlang': 'escript hrl',
  'fsharp': 'f-sharp fsi fsx',
  'go': 'golang gomod',
  'graphql': 'graphqls gqls',
  'groovy': 'gradle jenkinsfile jenkins',
  'handlebars': 'mustache htmlbars',
  'haskell': 'lhs ghci literate-haskell',
  'hcl': 'opentofu tofu packer nomad',
  'html': 'htm xhtml',
  'http': 'https http-request rest',
  'ini': 'conf config cfg dosini editorconfig gitconfig desktop-entry',
  'java': 'jsp openjdk',
  'javascript': 'node nodejs ecmascript javascriptreact babel flow gs es',
  'jinja': 'jinja2 j2 django nunjucks njk html-jinja tera',
  'json': 'geojson webmanifest ipynb har avsc json-ld jsonld topojson',
  'jsonc': 'json-with-comments jsonwithcomments',
  'julia': 'julia-repl jlcon',
  'kotlin': 'kotlinscript',
  'latex': 'bibtex-tex katex mathjax',
  'lisp': 'cl sbcl elisp-lisp',
  'log': 'logs logfile',
  'makefile': 'mk gnumake gnumakefile bsdmake mf kbuild',
  'matlab': 'octave m',
  'objc': 'objectivec obj-c objective-c-lang',
  'objective-cpp': 'objectivecpp objectivec++ objective-c++ objcpp objc++ obj-c++ mm',
  'ocaml': 'ml mli reasonml sml standard-ml',
  'pascal': 'delphi objectpascal freepascal fpc dpr lazarus',
  'perl': 'pl pm',
  'php': 'php-inline phtml php3 blade-php',
  'powershell': 'posh',
  'proto': 'protocol-buffers protocol-buffer',
  'python': 'pycon ipython ipy py-repl python-repl python-console python-traceback pytb gyp sage bazel starlark bzl',
  'r': 'rlang rscript r-script splus rout',
  'raku': 'rakudo',
  'ruby': 'irb jruby macruby rake gemfile rbx podspec vagrantfile',
  'rust': 'rustlang rust-lang',
  'scala': 'sbt sc',
  'scheme': 'scm guile chicken',
  'shellscript': 'ksh csh tcsh dash ash bashrc profile shell-script posix',
  'shellsession': 'shell-session sh-session bash-session console-session terminal session prompt pycon-sh ansi-sh',
  'solidity': 'sol',
  'sql':
    'mysql mariadb postgres postgresql pgsql psql plpgsql sqlite ' +
    'sqlite3 tsql t-sql mssql sqlserver bigquery hiveql redshift ddl',
  'swift': 'swiftui',
  'systemd': 'service unit',
  'tex': 'context',
  'twig': 'craftcms',
  'typescript': 'typescriptreact deno',
  'vb': 'visual vbnet vb.net visualbasic visual-basic vba vbscript vbs basic',
  'viml': 'vimrc nvim',
  'wasm': 'wat wast webassembly',
  'xml': 'svg rss atom plist xsd xaml wsdl pom csproj xmlns xhtml+xml',
  'yaml': 'docker-compose compose kubernetes k8s helm ansible openapi swagger cloudformation manifest',
}
const aliases = new Map(
  Object.entries(EXTRA_ALIASES).flatMap(([name, others]) => others.split(' ').map(other => [other, name] as const)),
)

const names = new Map(
  bundledLanguagesInfo.flatMap(({ id, name, aliases = [] }) =>
    [id, ...aliases].map(alias => [alias, name.replace(/ Session$/, '')] as const),
  ),
)

/** Returns a language's display name: `cpp` is C++. */
export function getLanguageDisplayName(info: string): string | undefined {
  return names.get(resolveCodeLanguage(info) ?? '')
}

/** Prefixes that MyST, Sphinx and other tools put before the language name. */
const RE_DIRECTIVE = /^\{(?:code|code-block|code-cell|sourcecode|highlight|parsed-literal|literalinclude)\}\s*/i
const RE_PREFIX = /^(?:language|lang|source|sourcecode|highlight|brush)[-:]\s*/i

/**
 * Resolves a fence's info string to a language: `golang`, `js{2}`, `rust,ignore`, `{python}`, `{.py .wide}`,
 * `ts:src/a.ts`, `main.go`.
 * @returns a name that Shiki knows, `text` if it is unknown, or undefined if the info string is empty
 */
export function resolveCodeLanguage(info: string): string | undefined {
  const normalized = info
    .trim()
    .replace(RE_DIRECTIVE, '')
    .replace(/^[{."'\s]+/, '')
    .replace(RE_PREFIX, '')
    .toLowerCase()
  const [name = ''] = /^[^\s,;:{}()[\]|="'!?$%@]+/.exec(normalized) ?? []
  if (name === '') return info.trim() === '' ? undefined : 'text'
  const bare = name.replace(/^[.-]+|[.-]+$/g, '')
  const extension = bare.split('.').at(-1)!
  // Versions don't affect highlighting: "python3.11", "es6", "html5".
  const unversioned = bare.replace(/[-_]?v?\d+(?:\.\d+)*$/, '')
  const [first = ''] = bare.split(/[-_+/]/)
  return (
    [name, bare, bare.replaceAll('_', '-'), unversioned, extension, first].map(resolveAlias).find(Boolean) ?? 'text'
  )
}

export function resolveBlockLanguage({ lang, meta }: Code): string {
  return resolveCodeLanguage(`${lang ?? ''} ${meta ?? ''}`) ?? 'text'
}

function resolveAlias(name: string): string | undefined {
  return shikiLanguages.has(name) ? name : aliases.get(name)
}
