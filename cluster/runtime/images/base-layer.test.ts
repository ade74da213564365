import { expect, it } from 'vitest';
import { getBaseLayer } from './base-layer.ts';

it.each([
  ['alpine', 'alpine', '3.22'],
  ['docker.io/library/alpine:3.19.1', 'alpine', '3.19.1'],
  ['nginx:1.27', 'debian', '13'],
  ['nginx:1.27-alpine', 'alpine', '3.22'],
  ['redis:7-alpine3.20', 'alpine', '3.20'],
  ['curlimages/curl:8.1.0', 'alpine', '3.22'],
  ['python:3.12-slim-bookworm', 'debian', '12'],
  ['debian:11-slim', 'debian', '11'],
  ['ubuntu:jammy-20240111', 'ubuntu', '22.04'],
  ['centos:centos7', 'centos', '7'],
])('%s identifies itself as a simulated %s %s', (reference, id, version) => {
  const { files, scripts } = getBaseLayer(reference);
  expect(files?.['/etc/os-release']).toContain(`\nID=${id}\nVERSION_ID="${version}"\n`);
  expect(files?.['/etc/os-release']).toContain('simulated');
  expect('ash' in scripts!).toBe(id === 'alpine');
});

it('gives busybox ash, but no distribution or package manager', () => {
  expect(getBaseLayer('busybox:1.28')).toEqual({ scripts: { ash: expect.any(String) } });
});
