import { expect, it } from 'vitest'
import { extractCommands } from '../../sessions.ts'

const MANIFEST = 'kind: Pod\n# a comment\n\n$ not a prompt\nEOF'

it.each([
  ['console', '$ kubectl get nodes\nNAME   AGE\nnode   3d\n\n$ ls\na\n$', 'kubectl get nodes\nls'],
  ['bash', '# List them\n$ ls # all\na\n# remove the rest\n$ rm b', 'ls # all\nrm b'],
  ['console', '  $ ls\n  a', 'ls'],
  ['console', '$ echo $((1<<n))\n4\n$ ls', 'echo $((1<<n))\nls'],
  ['console', '(env) jo@box:~/a$ pip list\nrich\n[root@box ~]# id\nuid=0\njo@box:~$', 'pip list\nid'],
  ['console', 'bash-5.2# ls\na\n/ # id\nuid=0', 'ls\nid'],
  ['zsh', '% ls\na\n% pwd\n/', 'ls\npwd'],
  ['console', '➜  site git:(main) ✗ npm test\nok\n❯ ls\na', 'npm test\nls'],
  ['console', '$ npm test\n\n> site@1.0.0 test\n% done\n# tests 3', 'npm test'],
  ['console', '$ a \\\n  --b \\\n  --c\nout', 'a \\\n  --b \\\n  --c'],
  ['console', '$ a \\\n> --b \\\n> c\nout', 'a \\\n--b \\\nc'],
  ['console', '$ a \\\n> out.txt\nout', 'a \\\n> out.txt'],
  ['console', '$ a |\n  b &&\n  c\nout', 'a |\n  b &&\n  c'],
  ['console', `$ curl -d '{\n  "a": 1\n}' url\nok`, `curl -d '{\n  "a": 1\n}' url`],
  ['console', "$ echo it's\nout\n$ ls", "echo it's\nls"],
  ['console', '$ for a in 1 2; do\n>   echo $a\n> done\n1\n2', 'for a in 1 2; do\n  echo $a\ndone'],
  ['console', '$ for a in 1; do echo $((a<<2)) `id`; done\n4', 'for a in 1; do echo $((a<<2)) `id`; done'],
  ['console', `$ kubectl apply -f - <<'EOF'\n${MANIFEST}\npod/a created`, `kubectl apply -f - <<'EOF'\n${MANIFEST}`],
  ['console', '$ cat <<END | \\\n> wc\n> a\n>\n> END\n2', 'cat <<END | \\\nwc\na\n\nEND'],
  ['console', '$ cat <<END\n> quoted\nEND\n> quoted', 'cat <<END\n> quoted\nEND'],
  ['console', '$ wc <<<word\n1', 'wc <<<word'],
  ['console', '# apt install nginx\nReading lists...\n# zpool status\nok', 'apt install nginx\nzpool status'],
  ['console', '# cat /etc/fstab\n# /etc/fstab: static\n# Use blkid\nproc /proc', 'cat /etc/fstab'],
  ['console', '$ cat run.sh\n# rm -r build\nmake', 'cat run.sh'],
  ['console', '$ sudo -i\n# whoami\nroot', 'sudo -i\nwhoami'],
  ['console', '# list pods\n$ kubectl get pods\nNAME', 'kubectl get pods'],
  ['console', '# kubectl needs a context\n$ kubectl get pods\n# rm a', 'kubectl get pods'],
  ['sh', '# apt update\n# apt upgrade', 'apt update\napt upgrade'],
  [
    'powershell',
    'PS C:\\lab> kubectl version\nv1.31.0\nPS> cd "C:\\a\\"\nPS /home> ls',
    'kubectl version\ncd "C:\\a\\"\nls',
  ],
  ['powershell', 'PS> Get-Item `\n>> -Path a\nout', 'Get-Item `\n-Path a'],
  ['powershell', 'PS> if ($a) {\n>> b\n>> }\nout', 'if ($a) {\nb\n}'],
  ['r', '> f(\n> g()\n> h)\n[1] 3', 'f(\ng()\nh)'],
  ['bat', 'C:\\site>dir C:\\Users\\\nout\nC:\\site>a ^\nMore? b', 'dir C:\\Users\\\na ^\nb'],
  ['python', '>>> def f():\n...     return 1\n...\n>>> f()\n1', 'def f():\n    return 1\n\nf()'],
  ['python', 'In [1]: if a:\n   ...:     b\nOut[1]: 2', 'if a:\n    b'],
  ['sql', 'mysql> SELECT a\n    -> FROM b;\n+---+', 'SELECT a\nFROM b;'],
  ['r', '> sum(1,\n+ 2)\n[1] 3', 'sum(1,\n2)'],
  ['yaml', '$ kubectl get pod a -o yaml\nkind: Pod', 'kubectl get pod a -o yaml'],
  ['text', '$ hugo server\nok', 'hugo server'],
])('copies only the commands of the %s session %j', (language, code, commands) => {
  expect(extractCommands(code, language)).toBe(commands)
})

it.each([
  ['bash', '#!/bin/sh\n# install deps\nnpm install\n# rm -r build\nls'],
  ['bash', '# kubectl delete ns old\nkubectl get pods'],
  ['bash', '# Nothing to do'],
  ['bash', 'cat <<EOF\n$ ls\nEOF'],
  ['bash', '$EDITOR notes.md\n> empty.txt'],
  ['bash', '> empty.txt\nls -l'],
  ['console', '# install deps\nnpm install'],
  ['console', '# kubectl delete ns old\nkubectl get pods'],
  ['console', 'NAME   AGE\nnode   3d'],
  ['powershell', '# A list\n$items = 1, 2'],
  ['python', 'def f():\n    """\n    >>> f()\n    1\n    """'],
  ['markdown', '> git is a tool\n\n# ls'],
  ['latex', '$ x = 1 $'],
  ['text', '$ 5 a month'],
  ['text', '> Dear Ann\n> thanks'],
])('finds no session in the %s code %j', (language, code) => {
  expect(extractCommands(code, language)).toBeUndefined()
})
