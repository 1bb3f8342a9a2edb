// Implements `dpkg` for the Kubernetes packages and cri-dockerd, and `gpg --dearmor` for repository keys.

import { baseName, joinPath } from '../../linux/files/files.ts'
import { tryReadFile, tryWriteFile } from '../../linux/shell/file-steps.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { LongProgram, Run } from '../../linux/shell/program.ts'
import { step } from '../../linux/shell/system.ts'
import type { Task } from '../../simulator/task.ts'
import { installCriDockerd, parsePackageFile } from './cri-dockerd.ts'
import { installPackage, listInstalledPackages, registerPackage, removePackage } from './package-database.ts'
import { KUBERNETES_PACKAGES } from './repositories.ts'

const LIST_HEADER = `Desired=Unknown/Install/Remove/Purge/Hold
| Status=Not/Inst/Conf-files/Unpacked/halF-conf/Half-inst/trig-aWait/Trig-pend
|/ Err?=(none)/Reinst-required (Status,Err: uppercase=bad)
||/ Name           Version      Architecture Description
+++-==============-============-============-=================================
`

const dpkg: LongProgram = function* (run) {
  const { args, streams } = run
  const [flag = '', ...names] = args
  const packages = yield* listInstalledPackages()
  switch (flag) {
    case '--print-architecture':
      yield* streams.stdout.write('amd64\n')
      return 0
    case '-l':
    case '--list': {
      const rows = packages
        .filter(({ name }) => names.length === 0 || names.includes(name))
        .map(
          ({ name, version, isHeld }) =>
            `${isHeld ? 'h' : 'i'}i  ${name.padEnd(14)} ${version.padEnd(12)} amd64        Kubernetes: ${name}\n`,
        )
      yield* streams.stdout.write(LIST_HEADER + rows.join(''))
      return 0
    }
    case '-s':
    case '--status':
      for (const name of names) {
        const installedPackage = packages.find((pkg) => pkg.name === name)
        if (installedPackage === undefined) {
          yield* streams.stderr.write(
            `dpkg-query: package '${name}' is not installed and no information is available\n`,
          )
          return 1
        }
        yield* streams.stdout.write(
          `Package: ${name}\nStatus: ${installedPackage.isHeld ? 'hold' : 'install'} ok installed\nArchitecture: amd64\nVersion: ${installedPackage.version}\n`,
        )
      }
      return 0
    case '-r':
    case '-P':
    case '--purge':
      for (const name of names) yield* removePackage(name)
      return 0
    case '-i':
    case '--install':
      return yield* installDebFiles(run, names)
    default:
      yield* streams.stderr.write('dpkg: error: need an action option\n')
      return 2
  }
}

/**
 * Installs `.deb` files. A Kubernetes package is identified by its file name, such as
 * `kubeadm_1.35.1-1.1_amd64.deb`.
 */
function* installDebFiles({ streams, directory, run }: Run, paths: readonly string[]): Task<number> {
  for (const path of paths) {
    const file = yield* tryReadFile(joinPath(directory, path))
    const packageFile = 'text' in file ? parsePackageFile(file.text) : null
    const [, name = packageFile?.name ?? '', version = packageFile?.version ?? ''] =
      /^([a-z-]+)_([\d.]+-[\d.]+)_\w+\.deb$/.exec(baseName(path)) ?? []
    if ('error' in file || (packageFile === null && !KUBERNETES_PACKAGES.includes(name))) {
      const cause = 'error' in file ? file.error : 'not a Debian format archive'
      yield* streams.stderr.write(`dpkg: error: cannot access archive '${path}': ${cause}\n`)
      return 1
    }
    if (packageFile === null) yield* installPackage({ name, version })
    else yield* registerPackage(packageFile)
    yield* streams.stdout.write(`Unpacking ${name} (${version}) ...\nSetting up ${name} (${version}) ...\n`)
    if (packageFile !== null) yield* installCriDockerd(packageFile, run)
  }
  return 0
}

/** Copies the key unchanged, because package signatures aren't simulated. */
const gpg: LongProgram = function* ({ args, streams, directory }) {
  const options = parseOptions(args, 'o:', { dearmor: 'D', output: 'o', yes: 'y', batch: 'b' })
  const [path] = options.operands
  const input = yield* streams.stdin.readAll()
  const text = path === undefined ? input : yield* step(({ files }) => files.read(joinPath(directory, path)))
  const target = options.get('o')
  if (target === undefined) {
    yield* streams.stdout.write(text)
    return 0
  }
  const problem = yield* tryWriteFile(joinPath(directory, target), text)
  if (problem !== '') yield* streams.stderr.write(`gpg: can't create '${target}': ${problem}\n`)
  return problem === '' ? 0 : 2
}

export const DPKG_PROGRAMS: Readonly<Record<string, LongProgram>> = { dpkg, gpg }
