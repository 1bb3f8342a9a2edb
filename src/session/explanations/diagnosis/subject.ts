// The subject of a problem or a log entry: a machine (`node-1`), a process (`node-1/kubelet`), `etcd`, or an object
// (`Deployment/default/web`, `PersistentVolume/data`).
import type { KubeObject } from '../../../cluster/api/objects.ts'

export const objectSubject = (kind: string, namespace: string | undefined, name: string): string =>
  namespace === undefined || namespace === '' ? `${kind}/${name}` : `${kind}/${namespace}/${name}`

/** A Node's subject is its machine. */
export const subjectOf = ({ kind, metadata }: KubeObject): string =>
  kind === 'Node' ? metadata.name : objectSubject(kind, metadata.namespace, metadata.name)

export interface SubjectParts {
  /** Empty for a machine or a process. */
  readonly kind: string
  readonly namespace: string
  readonly name: string
}

export function parseSubject(subject: string): SubjectParts {
  const [kind = '', first, second] = subject.split('/')
  // Kinds start with an uppercase letter, which machine names can't.
  if (first === undefined || !/^[A-Z]/.test(kind)) return { kind: '', namespace: '', name: subject }
  return second === undefined
    ? { kind, namespace: '', name: first }
    : { kind, namespace: first, name: second }
}

/** The flag that kubectl needs for an object outside the default namespace. */
export const namespaceFlag = (namespace = ''): string =>
  namespace === 'default' || namespace === '' ? '' : ` -n ${namespace}`

/** A reference to a missing object can be any text, which must not become a command of its own. */
const toShellWord = (name: string): string =>
  /^[\w.:/@-]*$/.test(name) ? name : `'${name.replaceAll("'", "'\\''")}'`

/** Formats a subject as kubectl arguments, such as `deployment/web -n shop`. */
export function kubectlName(subject: string): string {
  const { kind, namespace, name } = parseSubject(subject)
  return `${kind === '' ? 'node' : kind.toLowerCase()}/${toShellWord(name)}${namespaceFlag(namespace)}`
}
