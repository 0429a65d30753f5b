/** Programs that look at files and folders, and change them. */
import type { Around, Program } from './program.ts'
import { patternOf } from '../expand.ts'
import { folder } from '../machine.ts'
import { flagsOf, others, say, textOf, together, unknown } from './program.ts'
import { tar } from './tar.ts'

const ls: Program = (args, { machine, io }) => {
  const flags = flagsOf(args)
  if (flags.has('l'))
    return unknown('ls')(args, { machine, io } as Around)
  const given = others(args)
  let code = 0
  for (const [at, name] of (given.length ? given : ['.']).entries()) {
    const path = machine.pathOf(name)
    if (machine.isHidden(path)) {
      unknown('ls')(args, { machine, io } as Around)
      continue
    }
    if (!machine.exists(path)) {
      io.err(`ls: ${name}: No such file or directory\n`)
      code = 1
      continue
    }
    const names = machine.isFolder(path) && !flags.has('d')
      ? machine.list(path).filter(each => flags.has('a') || flags.has('A') || !each.startsWith('.'))
      : [name]
    io.out(`${given.length > 1 && machine.isFolder(path) ? `${at ? '\n' : ''}${name}:\n` : ''}${together(names)}`)
  }
  return code
}

const remove: Program = (args, { machine, io }) => {
  const flags = flagsOf(args)
  let code = 0
  for (const name of others(args)) {
    const path = machine.pathOf(name)
    const isFolder = machine.isFolder(path)
    if (!machine.exists(path) || (isFolder && !flags.has('r') && !flags.has('R'))) {
      if (!flags.has('f') || isFolder) {
        io.err(`rm: ${isFolder ? `'${name}' is a directory` : `can't remove '${name}': No such file or directory`}\n`)
        code = 1
      }
      continue
    }
    [...machine.under(path), path].forEach(each => machine.write(each, undefined))
  }
  return code
}

function copy(isMove: boolean): Program {
  return (args, { machine, io }) => {
    const names = others(args)
    const target = machine.pathOf(names.pop() ?? '')
    for (const name of names) {
      const path = machine.pathOf(name)
      const to = machine.isFolder(target) ? `${target}/${path.split('/').at(-1)}` : target
      if (!machine.exists(path)) {
        io.err(`${isMove ? 'mv' : 'cp'}: can't ${isMove ? 'rename' : 'stat'} '${name}': No such file or directory\n`)
        return 1
      }
      for (const each of [path, ...machine.under(path)]) {
        const text = machine.read(each)
        machine.write(to + each.slice(path.length), text ?? folder)
        if (isMove)
          machine.write(each, undefined)
      }
    }
    return 0
  }
}

export const fileTools: Readonly<Record<string, Program>> = {
  ls,
  tar,
  rm: remove,
  cp: copy(false),
  ln: copy(false),
  mv: copy(true),
  cat: (args, around) => {
    const { text, code } = textOf('cat', others(args), around)
    around.io.out(text)
    return code
  },
  mkdir: (args, { machine, io }) => {
    for (const name of others(args)) {
      const path = machine.pathOf(name)
      if (machine.exists(path) && !flagsOf(args).has('p')) {
        io.err(`mkdir: can't create directory '${name}': File exists\n`)
        return 1
      }
      if (!machine.exists(path))
        machine.write(path, folder)
    }
    return 0
  },
  touch: (args, { machine }) => {
    others(args).map(machine.pathOf).filter(path => !machine.exists(path)).forEach(path => machine.write(path, ''))
    return 0
  },
  basename: say((_, [path = '', end = '']) => path.split('/').at(-1)!.replace(new RegExp(`${patternOf(end)}$`), '')),
  dirname: say((_, [path = '']) => path.replace(/\/[^/]*$/, '') || '/'),
}
