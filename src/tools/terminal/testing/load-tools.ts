// Loads all programs before the tests, because tests may run any of them.
import { loadTools } from '../../programs/load-tools.ts'

await loadTools()
