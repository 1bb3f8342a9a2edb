// The module that scripts/build/ makes of kubectl's commands when the page is built.
declare module '*?names' {
  const names: readonly string[]
  export default names
}
