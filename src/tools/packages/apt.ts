// Implements `apt`, `apt-get`, `apt-cache` and `apt-mark` on a machine, with version tracking for the
// Kubernetes packages. Other packages are delegated to the `apt-get` that containers use.

import type { LongProgram, Run } from '../../linux/shell/program.ts'
import { PROGRAMS } from '../../linux/shell/programs/index.ts'
import { sleep, step } from '../../linux/shell/system.ts'
import { seconds } from '../../simulator/micros.ts'
import type { Task } from '../../simulator/task.ts'
import {
  installPackage,
  listInstalledPackages,
  readPackageDatabase,
  removePackage,
  writePackageDatabase,
} from './package-database.ts'
import {
  KUBERNETES_PACKAGES,
  listPackageVersions,
  readConfiguredMinors,
  repositoryUrlOf,
} from './repositories.ts'

const EXIT_FAILURE = 100
const UPDATE_DURATION = seconds(3)
const INSTALL_DURATION = seconds(4)
const READING_LISTS_OUTPUT = 'Reading package lists... Done\n'
const BUILDING_TREE_OUTPUT = `${READING_LISTS_OUTPUT}Building dependency tree... Done\nReading state information... Done\n`

const getConfiguredMinors = (): Task<readonly number[]> => step(({ files }) => readConfiguredMinors(files))

const apt: LongProgram = function* (run) {
  const { streams, args } = run
  const [verb = '', ...names] = args.filter((arg) => !arg.startsWith('-'))
  // Arguments that end in `.deb` are local package files.
  const files = names.filter((name) => name.endsWith('.deb'))
  if (verb === 'install' && files.length > 0) return yield* run.run(['dpkg', '-i', ...files])
  const otherPackages = names.filter((name) => !KUBERNETES_PACKAGES.includes(name.replace(/=.*/, '')))
  const kubernetesPackages = names.filter((name) => !otherPackages.includes(name))
  switch (verb) {
    case 'update': {
      yield* sleep(UPDATE_DURATION)
      const hits = (yield* getConfiguredMinors()).map(
        (minor, index) => `Hit:${index + 1} ${repositoryUrlOf(minor)}  InRelease\n`,
      )
      yield* streams.stdout.write(hits.join('') + READING_LISTS_OUTPUT)
      return 0
    }
    case 'install':
      if (otherPackages.length > 0) {
        const rest = args.filter((arg) => !kubernetesPackages.includes(arg))
        const code = yield* runGenericApt(run, rest)
        if (code !== 0) return code
      }
      return kubernetesPackages.length === 0 ? 0 : yield* install(run, kubernetesPackages)
    case 'remove':
    case 'purge':
      yield* streams.stdout.write(BUILDING_TREE_OUTPUT)
      for (const name of kubernetesPackages) {
        const installedPackage = (yield* listInstalledPackages()).find((pkg) => pkg.name === name)
        if (installedPackage === undefined) {
          yield* streams.stdout.write(`Package '${name}' is not installed, so not removed\n`)
          continue
        }
        yield* removePackage(name)
        yield* streams.stdout.write(`Removing ${name} (${installedPackage.version}) ...\n`)
      }
      return 0
    case 'list': {
      const rows = (yield* listInstalledPackages()).map(
        ({ name, version }) => `${name}/unknown,now ${version} amd64 [installed]\n`,
      )
      yield* streams.stdout.write(`Listing... Done\n${rows.join('')}`)
      return 0
    }
    case 'madison':
    case 'policy':
    case 'show':
      return yield* run.run(['apt-cache', ...args])
    default:
      return yield* runGenericApt(run, args)
  }
}

function* runGenericApt(run: Run, args: readonly string[]): Task<number> {
  const program = PROGRAMS.long['apt-get']
  return program === undefined ? EXIT_FAILURE : yield* program({ ...run, args })
}

/** Installs Kubernetes packages. Nothing is changed unless every requested version is available. */
function* install({ streams, args }: Run, packageSpecs: readonly string[]): Task<number> {
  const availableVersions = (yield* getConfiguredMinors()).flatMap(listPackageVersions)
  const installedPackages = yield* listInstalledPackages()
  const requests = packageSpecs.map((arg) => {
    const [name = '', requestedVersion] = arg.split('=')
    // A wildcard such as `1.34.0-*` selects the newest version with that prefix.
    const versionPrefix = requestedVersion?.endsWith('*') === true ? requestedVersion.slice(0, -1) : undefined
    const version =
      versionPrefix === undefined
        ? requestedVersion
        : (availableVersions.find((candidate) => candidate.startsWith(versionPrefix)) ?? requestedVersion)
    return {
      name,
      version: version ?? availableVersions[0] ?? '',
      existing: installedPackages.find((pkg) => pkg.name === name),
    }
  })
  yield* streams.stdout.write(BUILDING_TREE_OUTPUT)
  for (const { name, version } of requests) {
    if (availableVersions.includes(version)) continue
    const problem =
      version === '' ? `Unable to locate package ${name}` : `Version '${version}' for '${name}' was not found`
    yield* streams.stderr.write(`E: ${problem}\n`)
    return EXIT_FAILURE
  }
  const changes = requests.filter(
    ({ version, existing }) => existing?.version !== version || args.includes('--reinstall'),
  )
  for (const { name, version } of requests.filter((request) => !changes.includes(request)))
    yield* streams.stdout.write(`${name} is already the newest version (${version}).\n`)
  const heldNames = changes.filter(({ existing }) => existing?.isHeld === true).map(({ name }) => name)
  if (heldNames.length > 0 && !args.includes('--allow-change-held-packages')) {
    yield* streams.stdout.write(`The following held packages will be changed:\n  ${heldNames.join(' ')}\n`)
    yield* streams.stderr.write(
      'E: Held packages were changed and -y was used without --allow-change-held-packages.\n',
    )
    return EXIT_FAILURE
  }
  yield* sleep(INSTALL_DURATION)
  for (const { name, version, existing } of changes) {
    yield* installPackage({ name, version })
    const upgradeSuffix = existing === undefined ? '' : ` over (${existing.version})`
    yield* streams.stdout.write(
      `Unpacking ${name} (${version})${upgradeSuffix} ...\nSetting up ${name} (${version}) ...\n`,
    )
  }
  return 0
}

const aptCache: LongProgram = function* ({ args, streams }) {
  const [verb = '', ...names] = args.filter((arg) => !arg.startsWith('-'))
  const configuredMinors = yield* getConfiguredMinors()
  const installedPackages = yield* listInstalledPackages()
  for (const name of names.filter((packageName) => KUBERNETES_PACKAGES.includes(packageName))) {
    const rows = configuredMinors.flatMap((minor) =>
      listPackageVersions(minor).map((version) => ({ version, repositoryUrl: repositoryUrlOf(minor) })),
    )
    if (verb === 'madison') {
      for (const { version, repositoryUrl } of rows)
        yield* streams.stdout.write(
          `${name.padStart(10)} | ${version.padStart(10)} | ${repositoryUrl}  Packages\n`,
        )
      continue
    }
    const installedVersion = installedPackages.find((pkg) => pkg.name === name)?.version ?? '(none)'
    const table = rows.map(
      ({ version, repositoryUrl }) =>
        ` ${version === installedVersion ? '***' : '   '} ${version} 500\n        500 ${repositoryUrl}  Packages\n`,
    )
    yield* streams.stdout.write(
      `${name}:\n  Installed: ${installedVersion}\n  Candidate: ${rows[0]?.version ?? '(none)'}\n  Version table:\n${table.join('')}`,
    )
  }
  return 0
}

const aptMark: LongProgram = function* ({ args, streams }) {
  const [verb = '', ...names] = args
  const outputLines = yield* step((system) => {
    const packages = readPackageDatabase(system)
    if (verb === 'showhold') return packages.filter(({ isHeld }) => isHeld).map(({ name }) => name)
    const isHeld = verb === 'hold'
    writePackageDatabase(
      system,
      packages.map((pkg) => (names.includes(pkg.name) ? { ...pkg, isHeld } : pkg)),
    )
    return names.map((name) => {
      const existing = packages.find((pkg) => pkg.name === name)
      if (existing === undefined) return `E: Unable to locate package ${name}`
      if (existing.isHeld === isHeld) return `${name} was already ${isHeld ? 'set on hold' : 'not on hold'}.`
      return isHeld ? `${name} set on hold.` : `Canceled hold on ${name}.`
    })
  })
  yield* streams.stdout.write(outputLines.map((line) => `${line}\n`).join(''))
  return outputLines.some((line) => line.startsWith('E:')) ? EXIT_FAILURE : 0
}

export const APT_PROGRAMS: Readonly<Record<string, LongProgram>> = {
  apt,
  'apt-get': apt,
  'apt-cache': aptCache,
  'apt-mark': aptMark,
}
