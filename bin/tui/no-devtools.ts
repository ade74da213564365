// An empty replacement for react-devtools-core. Ink only imports it when DEV is set, so the bundle
// leaves it out.
export default {};
