const tests: Readonly<Record<string, (order: number) => boolean>> = {
  '': (order) => order === 0,
  '=': (order) => order === 0,
  '!=': (order) => order !== 0,
  '<': (order) => order < 0,
  '<=': (order) => order <= 0,
  '>': (order) => order > 0,
  '>=': (order) => order >= 0,
};

/** Whether a version fits all parts of a range such as `>=1.19-0, <2`. What stands behind a `-` does not count. */
export function fitsVersion(range: string, version: string): boolean {
  return range.split(',').every((part) => {
    const [, sign = '', wanted = ''] = /^\s*([<>=!]*)\s*v?(\d[\w.+-]*)\s*$/.exec(part) ?? [];
    const test = Object.hasOwn(tests, sign) ? tests[sign] : undefined;
    if (!test || !wanted) throw new Error(`the course can't parse the version range "${range}"`);
    return test(compareVersions(version.replace(/^v/, ''), wanted));
  });
}

function compareVersions(a: string, b: string): number {
  const [left, right] = [a, b].map((each) => each.split(/[-+]/)[0]!.split('.').map(Number));
  for (let place = 0; place < 3; place++) {
    const difference = (left![place] ?? 0) - (right![place] ?? 0);
    if (difference !== 0) return difference;
  }
  return 0;
}
