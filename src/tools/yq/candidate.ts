// One result of a part of an expression: a node, and its place, so that it can be changed there.
import type { Node } from 'yaml'
import { isMap, isSeq, Scalar, YAMLMap, YAMLSeq } from 'yaml'
import type { YamlTree } from '../shared/bounded-yaml.ts'
import { followed, isTrueNode, memberOf, put, remove, textOf } from './nodes.ts'

export interface Source {
  readonly tree: YamlTree | null
  /** The number of the document in its file. */
  readonly document: number
  readonly file: string
  readonly fileIndex: number
}

/** An assignment such as `.a[5] = 1` fills a list up to its place, and makes it no longer than this. */
const MOST_ELEMENTS = 100_000

export class Candidate {
  node: Node
  readonly source: Source
  readonly parent: Candidate | null
  readonly key: string | number | null
  /** True for the name of a member. Only `...` gives names. */
  readonly isKey: boolean

  constructor(
    node: Node,
    source: Source,
    parent: Candidate | null = null,
    key: string | number | null = null,
    isKey = false,
  ) {
    this.node = node
    this.source = source
    this.parent = parent
    this.key = key
    this.isKey = isKey
  }

  /** A result at the same place. A change of it doesn't change the document. */
  with(node: Node): Candidate {
    return new Candidate(node, this.source, null, this.key)
  }

  get path(): readonly (string | number)[] {
    const { parent, key } = this
    return parent === null || key === null ? [] : [...parent.path, key]
  }

  get target(): Node {
    return followed(this.node, this.source.tree)
  }

  /** A member or an element. It need not exist: then it is null until somebody writes it. */
  child(key: string | number): Candidate {
    const { target } = this
    if (isMap(target))
      return new Candidate(memberOf(target, String(key)) ?? new Scalar(null), this.source, this, String(key))
    if (isSeq(target) && typeof key === 'number') {
      const at = key < 0 ? target.items.length + key : key
      return new Candidate((target.items[at] as Node | undefined) ?? new Scalar(null), this.source, this, at)
    }
    return new Candidate(new Scalar(null), this.source, this, key)
  }

  children(): readonly Candidate[] {
    const { target } = this
    if (isMap(target)) return target.items.map(({ key }) => this.child(textOf(key as Node)))
    return isSeq(target) ? target.items.map((_item, at) => this.child(at)) : []
  }

  /** Writes the node at this place, and makes what is missing above it. */
  write(node: Node): void {
    const { parent, key, node: before } = this
    if (node !== before && 'commentBefore' in before) node.commentBefore ??= before.commentBefore ?? null
    this.node = node
    if (parent === null || key === null) {
      if (this.source.tree !== null && this.source.tree.contents === before)
        this.source.tree.contents = node as never
      return
    }
    const target = parent.target
    if (isMap(target)) put(target, String(key), node)
    else if (isSeq(target) && typeof key === 'number' && key < MOST_ELEMENTS) {
      while (target.items.length < key) target.items.push(new Scalar(null))
      target.items[key] = node
    } else {
      const made = typeof key === 'number' ? new YAMLSeq() : new YAMLMap()
      parent.write(made)
      this.write(node)
    }
  }

  remove(): void {
    if (this.parent !== null && this.key !== null) remove(this.parent.target, this.key)
  }
}

export const isTrue = ({ target }: Candidate): boolean => isTrueNode(target)
