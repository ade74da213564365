import { expect, it } from 'vitest';
import { getInstallInstructions } from './real-apiserver.ts';

it.each([
  ['x64', 'amd64'],
  ['arm64', 'arm64'],
] as const)('offers the matching download and conda-forge for Linux on %s', (arch, goArch) => {
  const instructions = getInstallInstructions({ platform: 'linux', arch });
  expect(instructions).toContain(`/bin/linux/${goArch}/kube-apiserver\n`);
  expect(instructions).toContain('conda-forge');
});

it('suggests the dev container instead of a download on macOS', () => {
  const instructions = getInstallInstructions({ platform: 'darwin', arch: 'arm64' });
  expect(instructions).not.toContain('dl.k8s.io');
  expect(instructions).toContain('dev container');
});
