// Loads all programs before the tests, because tests may run any of them.
import { loadTools } from '../lazy-code.ts'

await loadTools()
