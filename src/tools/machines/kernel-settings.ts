// Implements `sysctl`, `modprobe`, `lsmod` and `swapoff`, with their files in `/proc`. The effects of kernel
// parameters are not modeled. Unlike on a real machine, parameters survive a reboot even if they aren't saved
// in `/etc`.
import type { Files } from '../../linux/files/files.ts'
import { baseName, FileError } from '../../linux/files/files.ts'
import { parseOptions } from '../../linux/shell/options.ts'
import type { Call, Program } from '../../linux/shell/program.ts'
import { KERNEL_RELEASE } from '../../linux/shell/programs/system.ts'

const SYSCTL_DIR = '/proc/sys'
const MODULES_PATH = '/proc/modules'
const SWAPS_PATH = '/proc/swaps'

/**
 * The kernel parameters of a node set up with kubeadm, including those that the kubelet and kube-proxy set.
 */
const DEFAULT_SYSCTLS: Readonly<Record<string, string>> = {
  'fs.file-max': '9223372036854775807',
  'fs.inotify.max_user_instances': '128',
  'fs.inotify.max_user_watches': '14547',
  'kernel.keys.root_maxbytes': '25000000',
  'kernel.keys.root_maxkeys': '1000000',
  'kernel.panic': '10',
  'kernel.panic_on_oops': '1',
  'kernel.pid_max': '4194304',
  'kernel.randomize_va_space': '2',
  'net.bridge.bridge-nf-call-ip6tables': '1',
  'net.bridge.bridge-nf-call-iptables': '1',
  'net.core.somaxconn': '4096',
  'net.ipv4.conf.all.forwarding': '1',
  'net.ipv4.conf.all.rp_filter': '2',
  'net.ipv4.ip_forward': '1',
  'net.ipv4.ip_local_port_range': '32768\t60999',
  'net.ipv4.tcp_syncookies': '1',
  'net.ipv6.conf.all.disable_ipv6': '0',
  'net.ipv6.conf.all.forwarding': '0',
  'net.netfilter.nf_conntrack_max': '131072',
  'vm.max_map_count': '65530',
  'vm.overcommit_memory': '1',
  'vm.panic_on_oom': '0',
  'vm.swappiness': '60',
}

/** The loadable kernel modules and their sizes in bytes. */
const MODULE_SIZES: Readonly<Record<string, number>> = {
  br_netfilter: 32768,
  bridge: 421888,
  ip_vs: 221184,
  ip_vs_rr: 12288,
  ip_vs_sh: 12288,
  ip_vs_wrr: 12288,
  ip_tables: 36864,
  nf_conntrack: 196608,
  nf_nat: 61440,
  overlay: 212992,
  vxlan: 155648,
  veth: 45056,
  wireguard: 114688,
  xt_conntrack: 12288,
  dm_snapshot: 61440,
}
const DEFAULT_MODULES = [
  'br_netfilter',
  'bridge',
  'ip_tables',
  'nf_conntrack',
  'nf_nat',
  'overlay',
  'veth',
  'vxlan',
]

const formatModuleLine = (name: string): string =>
  `${name} ${MODULE_SIZES[name] ?? 16384} 0 - Live 0x0000000000000000\n`

/** `net.ipv4.ip_forward` and `net/ipv4/ip_forward` name the same parameter. */
const toSysctlPath = (name: string): string =>
  `${SYSCTL_DIR}/${name.includes('/') ? name : name.replaceAll('.', '/')}`

/** The initial `/proc` files of a newly installed machine. */
export const KERNEL_FILES: Readonly<Record<string, string>> = {
  ...Object.fromEntries(
    Object.entries(DEFAULT_SYSCTLS).map(([name, value]) => [toSysctlPath(name), `${value}\n`]),
  ),
  [MODULES_PATH]: DEFAULT_MODULES.map(formatModuleLine).join(''),
  [SWAPS_PATH]: 'Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n',
}

const tryReadFile = (files: Files, path: string): string | undefined => {
  const entry = files.find(path)
  return entry?.kind === 'file' ? entry.text : undefined
}

type SysctlOutputMode = 'names' | 'values' | 'nothing' | null

/**
 * Sets a kernel parameter if `expression` is `name=value`, and prints it according to `outputMode`, where
 * null prints `name = value`. Prints an error and returns false if the parameter doesn't exist.
 */
function readOrWriteSysctl(call: Call, expression: string, outputMode: SysctlOutputMode): boolean {
  const [, name = '', value] = /^\s*-?\s*([^=]*?)\s*(?:=\s*(.*?)\s*)?$/s.exec(expression) ?? []
  const path = toSysctlPath(name)
  const { files } = call.system
  const oldValue = tryReadFile(files, path)
  if (oldValue === undefined) {
    call.fail(`cannot stat ${path}: No such file or directory`)
    return false
  }
  if (value !== undefined) files.write(path, `${value}\n`)
  const currentValue = value ?? oldValue.trimEnd()
  const dottedName = name.replaceAll('/', '.')
  if (outputMode === 'values') call.out += `${currentValue}\n`
  else if (outputMode === 'names') call.out += `${dottedName}\n`
  else if (outputMode !== 'nothing') call.out += `${dottedName} = ${currentValue}\n`
  return true
}

/** Returns the assignment lines of a sysctl configuration file. */
const parseSysctlConf = (text: string): readonly string[] =>
  text.split('\n').filter((line) => line.includes('=') && !/^\s*[#;]/.test(line))

/**
 * Lists the files that `sysctl --system` applies, in order. A file in `/etc` overrides one with the same name
 * in another directory.
 */
function listSysctlConfFiles(files: Files): readonly string[] {
  const pathByName = new Map<string, string>()
  for (const directory of ['/usr/lib/sysctl.d', '/run/sysctl.d', '/etc/sysctl.d'])
    if (files.isDirectory(directory))
      for (const name of files.list(directory))
        if (name.endsWith('.conf')) pathByName.set(name, `${directory}/${name}`)
  const paths = [...pathByName].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, path]) => path)
  return files.find('/etc/sysctl.conf') === undefined ? paths : [...paths, '/etc/sysctl.conf']
}

function listSysctls(files: Files, directory = SYSCTL_DIR): readonly string[] {
  return files.list(directory).flatMap((name) => {
    const path = `${directory}/${name}`
    if (files.isDirectory(path)) return listSysctls(files, path)
    return [path.slice(SYSCTL_DIR.length + 1)]
  })
}

const sysctl: Program = (call) => {
  const options = parseOptions(call.args, 'anNqewp::', {
    all: 'a',
    values: 'n',
    names: 'N',
    quiet: 'q',
    ignore: 'e',
    write: 'w',
    load: 'p',
    system: 'S',
  })
  const { files } = call.system
  let outputMode: SysctlOutputMode = null
  if (options.has('q')) outputMode = 'nothing'
  else if (options.has('n')) outputMode = 'values'
  else if (options.has('N')) outputMode = 'names'
  if (options.has('S')) {
    for (const path of listSysctlConfFiles(files)) {
      if (outputMode === null) call.out += `* Applying ${path} ...\n`
      for (const line of parseSysctlConf(tryReadFile(files, path) ?? ''))
        readOrWriteSysctl(call, line, outputMode)
    }
    return 0
  }
  if (options.has('p')) {
    const configPaths = [options.get('p') ?? '', ...options.operands].filter((path) => path !== '')
    for (const path of configPaths.length === 0 ? ['/etc/sysctl.conf'] : configPaths) {
      const text = tryReadFile(files, call.resolvePath(path))
      if (text === undefined) return call.fail(`cannot open "${path}": No such file or directory`)
      for (const line of parseSysctlConf(text)) readOrWriteSysctl(call, line, outputMode)
    }
    return 0
  }
  const expressions = options.has('a') ? listSysctls(files) : options.operands
  if (expressions.length === 0) return call.fail('no variables specified')
  // An unquoted `a = 1` is three separate arguments, so it doesn't set anything, as with the real sysctl.
  const results = expressions.map((expression) => readOrWriteSysctl(call, expression, outputMode))
  return results.includes(false) && !options.has('e') ? 1 : 0
}

const readLoadedModules = (files: Files): readonly string[] =>
  (tryReadFile(files, MODULES_PATH) ?? '')
    .split('\n')
    .flatMap((line) => (line === '' ? [] : [line.split(' ')[0] ?? '']))

const modprobe: Program = (call) => {
  const options = parseOptions(call.args, 'arvqf', { all: 'a', remove: 'r', verbose: 'v', quiet: 'q' })
  const { files } = call.system
  const names = options.operands.map((name) => baseName(name).replace(/\.ko$/, '').replaceAll('-', '_'))
  // Without `-a` or `-r`, the arguments after the first module are its parameters.
  const requestedModules = options.has('a') || options.has('r') ? names : names.slice(0, 1)
  const unknownModule = requestedModules.find((name) => !Object.hasOwn(MODULE_SIZES, name))
  if (unknownModule !== undefined)
    return call.fail(`FATAL: Module ${unknownModule} not found in directory /lib/modules/${KERNEL_RELEASE}`)
  const loadedModules = readLoadedModules(files)
  const nextModules = options.has('r')
    ? loadedModules.filter((name) => !requestedModules.includes(name))
    : [...requestedModules.filter((name) => !loadedModules.includes(name)), ...loadedModules]
  files.write(MODULES_PATH, nextModules.map(formatModuleLine).join(''))
  return 0
}

const lsmod: Program = (call) => {
  call.out = `${'Module'.padEnd(23)} ${'Size'.padStart(5)}  Used by\n`
  for (const line of (tryReadFile(call.system.files, MODULES_PATH) ?? '').split('\n')) {
    const [name = '', size = '', users = ''] = line.split(' ')
    if (name !== '') call.out += `${name.padEnd(19)} ${size.padStart(8)}  ${users}\n`
  }
  return 0
}

/** Simulated machines have no swap, because the kubelet would refuse to start with it by default. */
const swapoff: Program = (call) => {
  const [path] = call.args.filter((arg) => !arg.startsWith('-'))
  return path === undefined ? 0 : call.fail(`${path}: swapoff failed: Invalid argument`, 4)
}

const swapon: Program = (call) => {
  if (call.args.every((arg) => /^(?:-s|--s.*|--noheadings|--bytes|-a|--all)$/.test(arg))) return 0
  return call.fail(`${call.args.at(-1)}: swapon failed: Operation not permitted`, 255)
}

const hostnamectl: Program = (call) => {
  const { hostname, files } = call.system
  const [verb = 'status', name] = call.args.filter((arg) => !arg.startsWith('-'))
  if (verb === 'set-hostname' || (verb === 'hostname' && name !== undefined)) {
    try {
      files.write('/etc/hostname', `${name}\n`)
    } catch (error) {
      if (!(error instanceof FileError)) throw error
      return call.fail(error.message)
    }
    return 0
  }
  const staticHostname = (tryReadFile(files, '/etc/hostname') ?? hostname).trim()
  call.out =
    verb === 'hostname' || call.args.some((arg) => /^--(?:static|transient|pretty)$/.test(arg))
      ? `${staticHostname}\n`
      : ` Static hostname: ${staticHostname}\n       Icon name: computer-vm\n         Chassis: vm\n  Virtualization: kvm\nOperating System: Debian GNU/Linux 13 (trixie)\n          Kernel: Linux ${KERNEL_RELEASE}\n    Architecture: x86-64\n`
  return 0
}

export const KERNEL_PROGRAMS: Readonly<Record<string, Program>> = {
  hostnamectl,
  lsmod,
  modprobe,
  swapoff,
  swapon,
  sysctl,
}
