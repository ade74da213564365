const operators: Readonly<Record<string, (order: number) => boolean>> = {
  '': (order) => order === 0,
  '=': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

/**
 * Checks whether a version satisfies every constraint in a range such as `>=1.19-0, <2`. Prerelease
 * suffixes (after `-`) are ignored.
 */
export function satisfiesRange(range: string, version: string): boolean {
  return range.split(',').every((constraint) => {
    const [, operator = '', bound = ''] =
      /^\s*([<>=!]*)\s*v?(\d[\w.+-]*)\s*$/.exec(constraint) ?? [];
    const test = Object.hasOwn(operators, operator) ? operators[operator] : undefined;
    if (!test || !bound) throw new Error(`the course can't parse the version range "${range}"`);
    return test(compareVersions(version.replace(/^v/, ''), bound));
  });
}

function compareVersions(a: string, b: string): number {
  const [left, right] = [a, b].map((each) => each.split(/[-+]/)[0]!.split('.').map(Number));
  for (let index = 0; index < 3; index++) {
    const difference = (left![index] ?? 0) - (right![index] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}
