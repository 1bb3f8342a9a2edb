// The error for a refused scenario file. It has its own file, so that callers can recognize it without loading the parser.
export class ScenarioError extends Error {
  override readonly name = 'ScenarioError'
}
