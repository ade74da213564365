import { expect, it } from 'vitest';
import { conformanceAreas } from './areas.ts';
import { type HostCapabilities, selectRunnableChecks } from './host-requirements.ts';

/** Returns the reason for each check that a host skips, keyed by test name. */
function getSkipReasons(host: HostCapabilities): Map<string, string> {
  const leftOut = conformanceAreas.flatMap((area) => selectRunnableChecks(area, host).leftOut);
  return new Map(leftOut.filter(({ notHere }) => notHere).map(({ test, why }) => [test, why]));
}

it('runs all checks on a host with bubblewrap, even without dig, wget and curl', () => {
  const hasProgram = (name: string) => !['dig', 'nslookup', 'wget', 'curl'].includes(name);
  expect(getSkipReasons({ hasIsolation: true, hasProgram }).size).toBe(0);
});

it('explains how to install a command that a check requires', () => {
  const reasons = getSkipReasons({ hasIsolation: true, hasProgram: (name) => name !== 'ip' });
  expect([...reasons.values()]).toEqual([
    expect.stringMatching(/the ip command\. .* install iproute2/),
  ]);
});

it('runs the Service DNS checks but skips the volume checks on a host without bubblewrap', () => {
  const reasons = getSkipReasons({ hasIsolation: false, hasProgram: () => true });
  expect(reasons.get('ConfigMap should be consumable from pods in volume')).toMatch(/bubblewrap/);
  expect(reasons.has('DNS should provide DNS for services')).toBe(false);
});
