import { execFile, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { promisify } from 'node:util';
import { expect, it, onTestFinished, vi } from 'vitest';
import { createTempDir } from '../../../test/support/create-temp-dir.ts';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { Curlrc } from './curlrc.ts';
import { ServiceListeners } from './service-listeners.ts';

const hasCurl = spawnSync('curl', ['--version']).status === 0;
if (!hasCurl) reportSkipped('the settings for curl, because curl is not installed');

it.skipIf(!hasCurl)(
  "curl reaches a Service at its fallback address and keeps the user's own config",
  async () => {
    const home = createTempDir('curlrc-');
    const listeners = new ServiceListeners(async () => {
      const echo = new PassThrough();
      echo.write('HTTP/1.1 200 OK\r\nContent-Length: 32\r\n\r\n');
      return echo;
    }, 'darwin');
    onTestFinished(() => {
      vi.unstubAllEnvs();
      listeners.close();
    });
    vi.stubEnv('HOME', home);
    writeFileSync(join(home, '.curlrc'), 'request = PUT\n');
    const web = { name: 'Service default/web', address: '127.96.200.2', port: 80 };
    const CURL_HOME = join(home, 'curl');
    new Curlrc(CURL_HOME).update(await listeners.sync([web]));
    const env = { PATH: process.env.PATH, CURL_HOME };
    const { stdout } = await promisify(execFile)('curl', ['-s', web.address], { env });
    expect(stdout).toBe('PUT / HTTP/1.1\r\nHost: 127.96.200');
  },
);
