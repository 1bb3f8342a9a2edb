// The file system of an image: its programs, standard directories, and the files that users commonly read or
// edit. All containers of an image share one tree.

import type { FileEntry, FileTree } from '../../linux/files/files.ts'
import { baseName, buildFileTree } from '../../linux/files/files.ts'
import { ELF_MAGIC } from '../../linux/shell/program.ts'
import type { Installation } from '../../linux/shell/system.ts'
import { memoize } from '../../simulator/collections/memoize.ts'
import { seconds } from '../../simulator/micros.ts'
import { NGINX_SERVER_BLOCKS_DIR } from '../api/add-ons.ts'
import { bootcampSource } from './bootcamp-source.ts'
import { DISTRIBUTIONS } from './distributions.ts'
import { parseImage } from './image-reference.ts'
import { NGINX_CONFIG_PATH } from './nginx-configuration.ts'
import { NGINX_FILES } from './nginx-files.ts'

const splitNames = (text: string): readonly string[] => text.trim().split(/\s+/)

/** Every Linux image with a shell has these. */
const CORE_PROGRAMS = splitNames(`
  sh which ls cat cp mv rm mkdir rmdir touch ln chmod chown echo printf pwd head tail grep egrep fgrep sed awk cut sort uniq wc tr
  seq tee base64 date dmesg env printenv id whoami uname sleep true false test expr basename dirname readlink realpath stat du df dd truncate fallocate
  tac nl find xargs timeout yes mktemp diff cmp sync tar nohup nice arch nproc tty hostname kill mount chroot base32 cksum comm expand
  factor fold gunzip gzip zcat install md5sum od paste sha1sum sha256sum sha512sum shuf split unexpand setsid ionice`)
const BUSYBOX_PROGRAMS =
  splitNames(`busybox ash vi ps top free uptime watch wget nslookup ping nc telnet ip ifconfig route netstat less more clear
  killall pgrep pkill pidof rev time httpd traceroute bc hexdump hd strings xxd`)
const GNU_PROGRAMS = splitNames('bash fmt getent join numfmt rev sha224sum sha384sum stdbuf zgrep')

/**
 * The base system and extra programs of each image, keyed by the last path component of its name. `none` has
 * no shell or core utilities.
 */
const IMAGE_KINDS: Readonly<
  Record<string, readonly [kind: 'busybox' | 'debian' | 'redhat' | 'none', extraPrograms?: string]>
> = {
  busybox: ['busybox'],
  alpine: ['busybox', 'apk getent'],
  busyboxplus: ['busybox', 'curl'],
  curl: ['busybox', 'curl'],
  netshoot: ['busybox', 'curl dig bash apk tcpdump ip bridge conntrack iptables iptables-save ipvsadm nft'],
  'kube-proxy': ['debian', 'kube-proxy conntrack iptables iptables-save nft'],
  agnhost: ['busybox', 'curl dig agnhost'],
  dnsutils: ['debian', 'nslookup dig host ping nc ps'],
  'jessie-dnsutils': ['debian', 'nslookup dig host ping nc ps'],
  bash: ['busybox', 'bash'],
  debian: ['debian', 'perl'],
  ubuntu: ['debian', 'perl ps top free uptime watch'],
  ...Object.fromEntries(
    Object.entries(DISTRIBUTIONS).map(([name, { programs }]) => [name, ['redhat', programs] as const]),
  ),
  nginx: ['debian', 'nginx nginx-debug curl envsubst docker-entrypoint.sh'],
  httpd: ['debian', 'httpd httpd-foreground apachectl'],
  redis: ['debian', 'redis-server redis-cli redis-sentinel docker-entrypoint.sh'],
  mysql: ['redhat', 'yum dnf rpm mysqld mysql mysqladmin mysqldump docker-entrypoint.sh'],
  mariadb: ['debian', 'mariadbd mariadb mysql docker-entrypoint.sh'],
  postgres: ['debian', 'postgres psql pg_isready docker-entrypoint.sh'],
  mongo: ['debian', 'mongod mongosh docker-entrypoint.sh'],
  memcached: ['debian', 'memcached docker-entrypoint.sh'],
  perl: ['debian', 'perl curl'],
  python: ['debian', 'python python3 pip curl wget'],
  node: ['debian', 'node npm curl wget'],
  golang: ['debian', 'go curl wget'],
  'hello-app': ['busybox'],
  hello: ['busybox', 'nginx curl'],
  pause: ['none'],
  'kube-webhook-certgen': ['busybox', 'kube-webhook-certgen'],
  kubectl: ['debian', 'kubectl curl'],
  k8s: ['busybox', 'kubectl curl bash'],
  'k8s-kubectl': ['busybox', 'kubectl curl bash'],
  'helm-kubectl': ['busybox', 'kubectl curl bash'],
  'nginx-gateway-fabric': ['none'],
  coredns: ['none'],
  whoami: ['none'],
  'http-echo': ['none', 'http-echo'],
  'hello-world': ['none'],
  'metrics-server': ['none'],
  serve_hostname: ['none'],
}

/** An unknown image has more programs than most, so that users' commands work there. */
const UNKNOWN_IMAGE_KIND = ['debian', 'curl wget ps'] as const

/**
 * Server executables that scripts call by full path. Each exists only in images that include that program.
 */
const SERVER_PATHS = splitNames(`
  /usr/sbin/nginx /usr/sbin/mysqld /usr/local/bin/redis-server /usr/local/bin/httpd-foreground /usr/local/bin/docker-entrypoint.sh
  /usr/local/bin/kube-proxy`)

const DIRECTORIES = splitNames(
  '/dev/ /etc/ /home/ /mnt/ /opt/ /proc/ /root/ /run/ /srv/ /sys/ /tmp/ /usr/ /usr/bin/ /usr/local/ /usr/share/ /var/ /var/log/ /var/run/ /var/tmp/',
)

/** Returns true for the non-root nginx image, which listens on port 8080 because port 80 requires root. */
export const isUnprivilegedNginx = (image: string): boolean =>
  parseImage(image).repository.endsWith('/nginx-unprivileged')

const DEFAULT_SERVER = '/etc/nginx/conf.d/default.conf'

/** The timestamp of image files, which predates the start of the simulation. */
const BUILD_TIME = seconds(-1_900_000)

const resolveImageKind = (image: string): readonly [kind: string, extraPrograms?: string] => {
  const { name, tag } = parseImage(image)
  const [kind, extraPrograms] = Object.hasOwn(IMAGE_KINDS, name)
    ? (IMAGE_KINDS[name] ?? UNKNOWN_IMAGE_KIND)
    : UNKNOWN_IMAGE_KIND
  return tag.includes('alpine') && kind === 'debian'
    ? ['busybox', `getent ${extraPrograms ?? ''}`]
    : [kind, extraPrograms ?? '']
}

const RELEASES: Readonly<Record<string, string>> = {
  busybox: 'NAME="Alpine Linux"\nID=alpine\nVERSION_ID=3.23.0\nPRETTY_NAME="Alpine Linux v3.23"\n',
  debian: 'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nNAME="Debian GNU/Linux"\nVERSION_ID="13"\nID=debian\n',
  redhat: 'NAME="CentOS Stream"\nVERSION="9"\nID="centos"\nPRETTY_NAME="CentOS Stream 9"\n',
}

function buildOsRelease(name: string, kind: string): string {
  const distribution = Object.hasOwn(DISTRIBUTIONS, name) ? DISTRIBUTIONS[name] : undefined
  if (distribution === undefined) return RELEASES[kind] ?? ''
  return `NAME="${distribution.title}"\nID="${distribution.id}"\nPRETTY_NAME="${distribution.title}"\n`
}

// cache: the files of images, at most 64 trees, which the containers of an image share.
export const imageFiles = memoize(64, (image: string): ReadonlyMap<string, FileEntry> => {
  const { name } = parseImage(image)
  const [kind, extraPrograms = ''] = resolveImageKind(image)
  const contents: Record<string, string> = {}
  for (const directory of DIRECTORIES) contents[directory] = ''
  if (kind !== 'none') {
    contents['/etc/passwd'] =
      'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/nonexistent:/bin/false\n'
    contents['/etc/group'] = 'root:x:0:\nnogroup:x:65534:\n'
    if (name !== 'busybox') contents['/etc/os-release'] = buildOsRelease(name, kind)
  }
  // `nginxdemos/hello` is also based on nginx.
  if (name === 'nginx' || name === 'hello') Object.assign(contents, NGINX_FILES)
  if (isUnprivilegedNginx(image))
    contents[DEFAULT_SERVER] = (contents[DEFAULT_SERVER] ?? '').replace(/80;/g, '8080;')
  if (name === 'nginx' && isBitnamiRepository(parseImage(image).repository))
    contents[NGINX_CONFIG_PATH] = (contents[NGINX_CONFIG_PATH] ?? '').replace(
      /}\n$/,
      `    include ${NGINX_SERVER_BLOCKS_DIR}/*.conf;\n}\n`,
    )
  if (name === 'kubernetes-bootcamp') contents['/server.js'] = bootcampSource(parseImage(image).tag)
  if (name === 'httpd')
    Object.assign(contents, {
      '/usr/local/apache2/htdocs/index.html': '<html><body><h1>It works!</h1></body></html>\n',
    })
  const tree: FileTree = buildFileTree(contents, 0o644, BUILD_TIME)
  const paths = [
    ...listProgramPaths(kind, extraPrograms),
    ...SERVER_PATHS.filter((path) => splitNames(extraPrograms).includes(baseName(path))),
  ]
  if (name === 'nginx') paths.push('/docker-entrypoint.sh')
  const programs = Object.fromEntries(paths.map((path) => [path, ELF_MAGIC]))
  for (const [path, entry] of buildFileTree(programs, 0o755, BUILD_TIME)) tree.set(path, entry)
  // In modern distributions, `/bin` is a symlink to `/usr/bin`.
  if (kind === 'debian' || kind === 'redhat')
    tree.set('/bin', Object.freeze({ kind: 'link', target: '/usr/bin', at: BUILD_TIME }))
  return tree
})

function listProgramPaths(kind: string, extraPrograms: string): readonly string[] {
  const extraNames = splitNames(extraPrograms).filter((name) => name !== '')
  if (kind === 'none') return extraNames.map((name) => `/${name}`)
  if (kind === 'busybox')
    return [...CORE_PROGRAMS, ...BUSYBOX_PROGRAMS]
      .map((name) => `/bin/${name}`)
      .concat(['env', ...extraNames].map((name) => `/usr/bin/${name}`))
  const distributionPrograms = splitNames(kind === 'debian' ? 'dash mawk apt apt-get dpkg' : 'gawk')
  return [...CORE_PROGRAMS, ...GNU_PROGRAMS, ...distributionPrograms, ...extraNames].map(
    (name) => `/usr/bin/${name}`,
  )
}

/** Bitnami's images of well-known servers contain different programs and scripts than the official ones. */
export const isBitnamiRepository = (repository: string): boolean =>
  /^bitnami(?:legacy|secure)?\//.test(repository)

/** Returns true if the image's list of programs is complete, so that an unlisted program does not exist. */
export function isKnownImage(image: string): boolean {
  const { name, repository } = parseImage(image)
  return Object.hasOwn(IMAGE_KINDS, name) && !isBitnamiRepository(repository)
}

/** Matches images that are configured with a non-root user. */
const NON_ROOT_IMAGE_PATTERN = /(?:^|\/)(?:bitnami|curlimages|nginxinc)\/|distroless|:nonroot/

/** True if the image's programs are known to run as root by default. */
export const runsAsRoot = (image: string): boolean =>
  isKnownImage(image) && !NON_ROOT_IMAGE_PATTERN.test(image)

/** Returns the image's flavor of core utilities (BusyBox or GNU) and the shell that provides `sh`. */
export function getInstalledTools(image: string): Installation {
  const [kind] = resolveImageKind(image)
  if (kind === 'busybox') return BUSYBOX_TOOLS
  if (!isKnownImage(image)) return OTHER_TOOLS
  return kind === 'redhat' ? REDHAT_TOOLS : DEBIAN_TOOLS
}

const BUSYBOX_TOOLS: Installation = Object.freeze({ flavor: 'busybox', sh: 'ash' })
const DEBIAN_TOOLS: Installation = Object.freeze({ flavor: 'gnu', sh: 'dash' })
const OTHER_TOOLS: Installation = Object.freeze({ flavor: 'gnu', sh: 'dash', hasUnknownPrograms: true })
const REDHAT_TOOLS: Installation = Object.freeze({ flavor: 'gnu', sh: 'bash' })
