// The module that scripts/build/scenario-modules.ts makes of this folder.
declare module '*?sources' {
  const sources: import('./index.ts').ScenarioSources
  export default sources
}
