import { cpSync, mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { createTempDir } from '../../test/support/create-temp-dir.ts';
import { ClusterFolder, type ClusterSettings } from './cluster-folder.ts';
import { prepareSettings } from './prepare-settings.ts';

const now = Date.now();
const yearMs = 365 * 24 * 3_600_000;
let root: string;
let folder: ClusterFolder;
let original: ClusterSettings;

/** Set up a cluster that has run before. */
beforeEach(() => {
  root = createTempDir('settings-');
  folder = new ClusterFolder(join(root, 'my-cluster'));
  for (const path of [folder.state, ...[1, 2, 3].map((node) => folder.logsOf(`node-${node}`))])
    mkdirSync(path, { recursive: true });
  const { settings } = prepareSettings(folder, 3, now);
  original = { ...settings, ports: { apiserver: 6443 } };
  folder.saveSettings(original);
});

it('keeps the settings, even when the workspace is moved', () => {
  expect(prepareSettings(folder, undefined, now)).toEqual({ settings: original, remarks: [] });
  renameSync(join(root, 'my-cluster'), join(root, 'moved'));
  const moved = prepareSettings(new ClusterFolder(join(root, 'moved')), undefined, now).settings;
  expect({ ...moved, place: original.place }).toEqual(original);
});

it('gives a copied workspace its own name, ports and certificates', () => {
  cpSync(join(root, 'my-cluster'), join(root, 'second'), { recursive: true });
  const copy = prepareSettings(new ClusterFolder(join(root, 'second')), undefined, now);
  expect(copy.settings).toMatchObject({ name: 'second', ports: {}, nodes: 3 });
  expect(copy.settings.certificates.authority).not.toBe(original.certificates.authority);
  expect(copy.remarks).toEqual([]);
});

it('adds a certificate signer to a cluster created by an older version', () => {
  const { signer: _, ...old } = original.certificates;
  folder.saveSettings({ ...original, certificates: old as typeof original.certificates });
  const { certificates } = prepareSettings(folder, undefined, now).settings;
  expect(certificates).toMatchObject(old);
  expect(certificates.signer.certificate).toContain('BEGIN CERTIFICATE');
});

it('renews expired certificates and warns about it', () => {
  const { settings, remarks } = prepareSettings(folder, undefined, now + 11 * yearMs);
  expect(settings.certificates.admin).not.toEqual(original.certificates.admin);
  expect([remarks.length, settings.ports]).toEqual([1, original.ports]);
});

it('recreates corrupted settings with the same node count, but rejects an unknown format', () => {
  for (const text of ['', '{}', '{"format":"course/clu']) {
    writeFileSync(join(folder.path, 'settings.json'), text);
    const { settings, remarks } = prepareSettings(folder, undefined, now);
    expect([settings.nodes, remarks.length]).toEqual([3, 1]);
  }
  writeFileSync(join(folder.path, 'settings.json'), '{"format":"course/cluster/v9"}');
  expect(() => prepareSettings(folder, undefined, now)).toThrow('course/cluster/v9');
});

it('warns when the saved state is missing', () => {
  rmSync(folder.state, { recursive: true });
  expect(prepareSettings(folder, undefined, now).remarks[0]).toContain('without your objects');
});
