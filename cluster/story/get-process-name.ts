/** Returns the process that a component runs in. All controllers share one. */
export function getProcessName(component: string): string {
  return /(controller|collector)$/.test(component) ? 'controllers' : component;
}
