/** An error that Helm reports after `Error: `. */
export class HelmError extends Error {
  override readonly name: string = 'HelmError'
}

/** An error in a template, or in its rendered output. */
export class RenderError extends HelmError {
  override readonly name = 'RenderError'
}
