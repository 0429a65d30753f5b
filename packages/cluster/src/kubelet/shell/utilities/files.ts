/** Utilities that list and change files and directories. */
import type { ShellUtility, UtilityContext } from './helpers.ts'
import { globToRegex } from '../expand.ts'
import { DIRECTORY_MARKER } from '../machine-state.ts'
import { getParentPath, isReadOnly, refuseRemoval, refuseWrite } from '../read-only.ts'
import {
  createPrintUtility,
  createUnmodelledUtility,
  getOperands,
  getShortFlags,
  joinLines,
  readInput,
} from './helpers.ts'
import { runTar } from './tar.ts'

const joinPath = (folder: string, name: string) => `${folder.replace(/\/$/, '')}/${name}`

const runLs: ShellUtility = (args, { machine, io }) => {
  const flags = getShortFlags(args)
  if (flags.has('l')) return createUnmodelledUtility('ls')(args, { machine, io } as UtilityContext)
  const operands = getOperands(args)
  let code = 0
  for (const [at, name] of (operands.length ? operands : ['.']).entries()) {
    const path = machine.resolvePath(name)
    if (machine.isHidden(path)) {
      code = createUnmodelledUtility('ls')(args, { machine, io } as UtilityContext) || code
      continue
    }
    if (!machine.exists(path)) {
      io.err(`ls: ${name}: No such file or directory\n`)
      code = 1
      continue
    }
    const names =
      machine.isDirectory(path) && !flags.has('d')
        ? machine.list(path).filter(each => flags.has('a') || flags.has('A') || !each.startsWith('.'))
        : [name]
    io.out(
      `${operands.length > 1 && machine.isDirectory(path) ? `${at ? '\n' : ''}${name}:\n` : ''}${joinLines(names)}`,
    )
  }
  return code
}

/** Removes a file, or a directory once its content is gone. Returns whether it did. */
function removeTree(program: string, name: string, context: UtilityContext): boolean {
  const { machine } = context
  const path = machine.resolvePath(name)
  const results = machine.list(path).map(child => removeTree(program, joinPath(name, child), context))
  if (results.includes(false) || refuseRemoval(context, name, `${program}: can't remove '${name}'`)) return false

  machine.write(path, undefined)
  return true
}

const runRm: ShellUtility = (args, context) => {
  const { machine, io } = context
  const flags = getShortFlags(args)
  let code = 0
  for (const name of getOperands(args)) {
    const path = machine.resolvePath(name)
    const isFolder = machine.isDirectory(path)
    if (!machine.exists(path) || (isFolder && !flags.has('r') && !flags.has('R'))) {
      if (!flags.has('f') || isFolder) {
        io.err(`rm: ${isFolder ? `'${name}' is a directory` : `can't remove '${name}': No such file or directory`}\n`)
        code = 1
      }
      continue
    }
    if (!removeTree('rm', name, context)) code = 1
  }
  return code
}

type CopyProgram = 'cp' | 'ln' | 'mv'

function refuseCopy(program: CopyProgram, from: string, to: string, context: UtilityContext): boolean {
  const { machine } = context
  const source = machine.resolvePath(from)
  const target = machine.resolvePath(to)
  if (program === 'ln') return refuseWrite(context, to, `ln: ${to}`)

  // Between file systems, `mv` removes the target, copies, and then removes the source.
  if (program === 'mv') {
    const isRename = isReadOnly(machine, getParentPath(source)) === isReadOnly(machine, getParentPath(target))
    if (isRename) return [from, to].some(name => refuseRemoval(context, name, `mv: can't rename '${from}'`))
    if (machine.exists(target)) return refuseRemoval(context, to, `mv: can't remove '${to}'`)
  }

  return refuseWrite(context, to, `${program}: can't create ${machine.isDirectory(source) ? 'directory ' : ''}'${to}'`)
}

/** Returns whether it succeeded. */
function copyTree(program: CopyProgram, from: string, to: string, context: UtilityContext): boolean {
  const { machine } = context
  const source = machine.resolvePath(from)
  const target = machine.resolvePath(to)
  if (refuseCopy(program, from, to, context)) return false

  const results = [source, ...machine.under(source)].map(path => {
    // A read-only mount may lie inside a writable target.
    const suffix = path.slice(source.length)
    if (refuseWrite(context, target + suffix, `${program}: can't create '${to}${suffix}'`)) return false

    machine.write(target + suffix, machine.read(path) ?? DIRECTORY_MARKER)
    return true
  })

  return !results.includes(false) && (program !== 'mv' || removeTree(program, from, context))
}

function createCopyUtility(program: CopyProgram): ShellUtility {
  return (args, context) => {
    const { machine, io } = context
    const names = getOperands(args)
    if (names.length < 2) {
      io.err(`${program}: missing file operand\n`)
      return 1
    }

    const target = names.pop()!
    const isFolder = machine.isDirectory(machine.resolvePath(target))
    let code = 0
    for (const name of names) {
      const path = machine.resolvePath(name)
      if (!machine.exists(path)) {
        io.err(`${program}: can't ${program === 'mv' ? 'rename' : 'stat'} '${name}': No such file or directory\n`)
        return 1
      }
      if (!copyTree(program, name, isFolder ? joinPath(target, path.split('/').at(-1)!) : target, context)) code = 1
    }
    return code
  }
}

/** Modes and owners aren't modelled, so only a read-only mount has an effect. */
function createAttributeUtility(program: string): ShellUtility {
  return (args, context) => {
    // The mode or owner comes first, and may start with a dash, as in `chmod -x`.
    const names = args.filter(arg => !/^-[Rcfhv-]+$/.test(arg)).slice(1)
    const refusals = names.map(name => refuseWrite(context, name, `${program}: ${name}`))
    return Number(refusals.some(Boolean))
  }
}

export const fileTools: Readonly<Record<string, ShellUtility>> = {
  ls: runLs,
  tar: runTar,
  rm: runRm,
  cp: createCopyUtility('cp'),
  ln: createCopyUtility('ln'),
  mv: createCopyUtility('mv'),
  chmod: createAttributeUtility('chmod'),
  chown: createAttributeUtility('chown'),
  cat: (args, context) => {
    const { text, code } = readInput('cat', getOperands(args), context)
    context.io.out(text)
    return code
  },
  mkdir: (args, context) => {
    const { machine, io } = context
    for (const name of getOperands(args)) {
      const path = machine.resolvePath(name)
      if (machine.exists(path) && !getShortFlags(args).has('p')) {
        io.err(`mkdir: can't create directory '${name}': File exists\n`)
        return 1
      }
      if (machine.exists(path)) continue
      if (refuseWrite(context, name, `mkdir: can't create directory '${name}'`)) return 1

      machine.write(path, DIRECTORY_MARKER)
    }
    return 0
  },
  touch: (args, context) => {
    const { machine } = context
    let code = 0
    for (const name of getOperands(args)) {
      const path = machine.resolvePath(name)
      if (refuseWrite(context, name, `touch: ${name}`)) code = 1
      else if (!machine.exists(path)) machine.write(path, '')
    }
    return code
  },
  basename: createPrintUtility((_, [path = '', end = '']) =>
    path
      .split('/')
      .at(-1)!
      .replace(new RegExp(`${globToRegex(end)}$`), ''),
  ),
  dirname: createPrintUtility((_, [path = '']) => path.replace(/\/[^/]*$/, '') || '/'),
}
