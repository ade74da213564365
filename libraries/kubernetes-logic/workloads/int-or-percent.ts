/**
 * Resolves a number, or a percentage of `total` such as `25%`, to a Pod count. A percentage is
 * rounded up.
 */
export function resolveIntOrPercent(value: number | string, total: number): number {
  return typeof value === 'number' ? value : Math.ceil((Number.parseInt(value, 10) * total) / 100);
}
