import { expect, it } from 'vitest';
import { describeNamespaceFailure, findPrograms } from './requirements.ts';

it.each([
  ['darwin', 'dev container'],
  ['win32', 'wsl --install'],
  ['linux', 'sudo apt-get install nftables iproute2 util-linux'],
] as const)('says what to install on %s', (platform, advice) => {
  expect(() => findPrograms('', platform)).toThrow(advice);
});

it.each([
  ['unshare: write failed /proc/self/uid_map: Operation not permitted', true, 'AppArmor'],
  ['unshare: unshare failed: Operation not permitted', false, 'In Docker'],
  ['unshare: unshare failed: No space left on device', false, 'max_user_namespaces'],
  ['unshare: failed to execute /home/ada/node: Permission denied', true, 'without sudo'],
])('suggests a fix for "%s"', (output, isRestricted, advice) => {
  expect(describeNamespaceFailure(output, isRestricted).fix).toContain(advice);
});
