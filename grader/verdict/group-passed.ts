/** Returns whether the group has tests and all of them passed. */
export function isGroupPassed(
  tests: readonly { group: string; status: string }[],
  group: string,
): boolean {
  const groupTests = tests.filter((test) => test.group === group);
  return groupTests.length > 0 && groupTests.every(({ status }) => status === 'passed');
}
