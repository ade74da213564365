import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { MountedFile } from '#kubernetes-logic';
import { createTempDir } from '../../../../test/support/create-temp-dir.ts';
import type { Rootfs } from '../messages.ts';
import { loadConfig } from '../web/nginx/load-config.ts';
import { createRootfs, refreshMountedFiles } from './create-rootfs.ts';
import { getRootfsPath } from './pod-layout.ts';

const toFiles = (texts: Readonly<Record<string, string>>): MountedFile[] =>
  Object.entries(texts).map(([path, text]) => ({ path, text }));

function mount(folders: readonly string[], files: readonly MountedFile[]) {
  const layout = { home: createTempDir('rootfs-'), system: null };
  const terminationMessagePath = '/dev/termination-log';
  const rootfs = {
    container: 'app',
    image: { files: [] },
    user: { uid: 0, gid: 0 },
    shared: {},
    terminationMessagePath,
    folders,
    files,
  };
  const container = createRootfs(layout, rootfs as Rootfs);
  const root = getRootfsPath(layout, 'app');
  return {
    root,
    list: (path: string) => readdirSync(join(root, path)).sort(),
    read: (path: string) => readFileSync(join(root, path), 'utf8'),
    target: (path: string) => readlinkSync(join(root, path)),
    refresh: (next: readonly MountedFile[]) =>
      refreshMountedFiles(container, { folders, files: next }),
  };
}

it("links a volume's top-level entries to a hidden directory through ..data", () => {
  const secret = { path: '/config/keys/tls', text: 'k', mode: 0o400 };
  const { root, list, read, target } = mount(
    ['/config'],
    [...toFiles({ '/config/a': '1' }), secret],
  );
  const version = target('/config/..data');
  expect(version).toMatch(/^\.\.\d{4}(_\d\d){5}\.\d+$/);
  expect(list('/config')).toEqual([version, '..data', 'a', 'keys']);
  expect([target('/config/a'), target('/config/keys')]).toEqual(['..data/a', '..data/keys']);
  expect(read('/config/keys/tls')).toBe('k');
  expect(statSync(join(root, secret.path)).mode & 0o777).toBe(0o400);
});

it('switches ..data only when something has changed, and removes what is gone', () => {
  const files = toFiles({ '/config/a': '1', '/config/b/c': '2' });
  const { list, read, target, refresh } = mount(['/config'], files);
  const first = target('/config/..data');
  refresh(files);
  expect(target('/config/..data')).toBe(first);
  refresh(toFiles({ '/config/a': 'new', '/config/d': '3' }));
  const second = target('/config/..data');
  expect(second).not.toBe(first);
  expect(list('/config')).toEqual([second, '..data', 'a', 'd']);
  expect(read('/config/a')).toBe('new');
  refresh([]);
  expect(list('/config')).toEqual([target('/config/..data'), '..data']);
});

it('keeps nested volumes and subPath files when the outer volume changes', () => {
  const single = { path: '/config/single', text: 'fixed', isSubPath: true } as const;
  const texts = (text: string) => toFiles({ '/config/sub/a': text, '/config/sub/inner/b': 'b' });
  const folders = ['/config/sub/inner', '/config', '/config/empty'];
  const { read, target, refresh } = mount(folders, [...texts('old'), single]);
  const inner = target('/config/sub/inner/..data');
  refresh(texts('new'));
  expect(['sub/a', 'sub/inner/b', 'single'].map((path) => read(`/config/${path}`))).toEqual([
    'new',
    'b',
    'fixed',
  ]);
  expect(target('/config/sub/inner/..data')).toBe(inner);
  expect(target('/config/empty/..data')).toMatch(/^\.\./);
});

it("lets nginx include all of a volume's files without its hidden entries", () => {
  const files = toFiles({
    '/etc/nginx/nginx.conf': 'events {} http { include /sites/*; }',
    '/sites/shop': 'server { listen 8123; }',
  });
  expect(
    JSON.stringify(loadConfig(mount(['/sites'], files).root, '/etc/nginx/nginx.conf')),
  ).toContain('8123');
});
