import { expect, it } from 'vitest';
import { conformanceAreas } from './areas.ts';
import { type Computer, fitArea } from './needs.ts';

/** The reasons for which a computer does not try checks, by the names of the tests. */
function listNotTried(computer: Computer): Map<string, string> {
  const leftOut = conformanceAreas.flatMap((area) => fitArea(area, computer).leftOut);
  return new Map(leftOut.filter(({ notHere }) => notHere).map(({ test, why }) => [test, why]));
}

it('a computer with bubblewrap tries all checks, also without dig, wget and curl', () => {
  const hasProgram = (name: string) => !['dig', 'nslookup', 'wget', 'curl'].includes(name);
  expect(listNotTried({ hasWalls: true, hasProgram }).size).toBe(0);
});

it('a check that needs a program says how to install it', () => {
  const reasons = listNotTried({ hasWalls: true, hasProgram: (name) => name !== 'ip' });
  expect([...reasons.values()]).toEqual([
    expect.stringMatching(/the ip command\. .* install iproute2/),
  ]);
});

it('a computer without bubblewrap tries the names of Services, but no volumes', () => {
  const reasons = listNotTried({ hasWalls: false, hasProgram: () => true });
  expect(reasons.get('ConfigMap should be consumable from pods in volume')).toMatch(/bubblewrap/);
  expect(reasons.has('DNS should provide DNS for services')).toBe(false);
});
