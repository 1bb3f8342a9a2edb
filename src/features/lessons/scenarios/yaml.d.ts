// The type of an imported data file. scripts/build/scenario-modules.ts checks and converts the file during the build.
declare module '*.yaml' {
  const scenario: import('../../../session/scenarios/scenario.ts').Scenario
  export default scenario
}
