import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect, inject, it } from 'vitest';
import { getStoryOwner } from '../../../cluster/story/story-owner.ts';
import { listLessonSimulations, readCatalog } from '../../../exercises/catalog.ts';
import { challenges } from '../../../exercises/etcd/raft-log-replication/simulation/challenges.ts';
import { courseRoot } from '../../../grader/index.ts';

const site = inject('site');
const ids = [
  ...readCatalog(courseRoot),
  ...listLessonSimulations(courseRoot),
  ...challenges,
  getStoryOwner(courseRoot),
  { id: 'summary' },
].map(({ id }) => id);

function isValidLink(address: URL): boolean {
  if (address.protocol !== 'file:') return /^(https?|data):$/.test(address.protocol);
  const path = fileURLToPath(address).replace(/\/$/, '/index.html');
  const anchor = decodeURIComponent(address.hash.slice(1));
  if (!path.startsWith(site) || !existsSync(path)) return false;
  if (!anchor || readFileSync(path, 'utf8').includes(` id="${anchor}"`)) return true;
  return (
    path.endsWith('workbench.html') &&
    ids.includes(anchor.replace(/^(simulation|checkpoint|challenge)\//, ''))
  );
}

it('every internal link points to an existing file and anchor', () => {
  const names = readdirSync(site, { recursive: true, encoding: 'utf8' });
  const links = names
    .filter((name) => name.endsWith('.html'))
    .flatMap((name) =>
      [...readFileSync(join(site, name), 'utf8').matchAll(/ (?:href|src|action)="([^"]*)"/g)].map(
        ([, address]) => new URL(address!, pathToFileURL(join(site, name))).href,
      ),
    );
  expect(links).toContain(`${pathToFileURL(site)}/workbench.html#start/warm-up`);
  expect([...new Set(links)].filter((link) => !isValidLink(new URL(link)))).toEqual([]);
});
