import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { createTempDir } from '../test/support/create-temp-dir.ts';

const sampleUrl = 'git+https://github.com/example/course.git';
const github = { GITHUB_REPOSITORY: 'example/course', GITHUB_REF_NAME: 'v1.2.0' };

function checkRelease(url: string, env: NodeJS.ProcessEnv, changelog: string) {
  const cwd = createTempDir('course-release-');
  writeFileSync(
    join(cwd, 'package.json'),
    JSON.stringify({ version: '1.2.0', repository: { url } }),
  );
  writeFileSync(join(cwd, 'CHANGELOG.md'), changelog);
  const script = join(import.meta.dirname, 'check-release.mjs');
  return spawnSync(process.execPath, [script], { cwd, env, encoding: 'utf8' });
}

it.each([
  ['accepts a manual release', sampleUrl, {}, 0, /^$/],
  ['accepts a matching tag and repository', sampleUrl, github, 0, /^$/],
  ['rejects a manual release without a URL', '', {}, 1, /npm pkg set repository.url/],
  ['rejects a URL that browsers cannot open', 'git@example.com:a/b.git', {}, 1, /git@example/],
  ['rejects another repository', sampleUrl, { ...github, GITHUB_REPOSITORY: 'a/b' }, 1, /a\/b.git/],
  ['rejects another tag', sampleUrl, { ...github, GITHUB_REF_NAME: 'v2' }, 1, /v2, but.*1\.2\.0/],
])('%s', (_, url, env, status, message) => {
  const result = checkRelease(url, env, '## 1.2.0\n');
  expect(result).toMatchObject({ status, stderr: expect.stringMatching(message) });
});

it('rejects a version that has no heading in the changelog', () => {
  const result = checkRelease(sampleUrl, github, '## 1.2.0-rc.1\n\nWait for 1.2.0.\n');
  expect(result).toMatchObject({ status: 1, stderr: expect.stringContaining('"## 1.2.0"') });
});
