import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { loadReferences } from '../../../cluster/client/load-references.ts';
import { testAccess } from '../../../cluster/client/test-access.ts';
import { createFrontWithMetrics } from '../../../cluster/kubernetes/http/testing/front-with-metrics.ts';
import { readsProtobuf } from '../../../cluster/kubernetes/http/testing/reads-protobuf.ts';
import {
  formatRecording,
  normalizeRequests,
  parseCommand,
  parseRecording,
  type RecordedCommand,
  type RecordedRequest,
} from '../../../cluster/kubernetes/http/testing/recording.ts';
import { TestCluster } from '../../../cluster/kubernetes/testing/test-cluster.ts';
import { TestServer } from '../../../cluster/kubernetes/testing/test-server.ts';
import { findClients, newest, oldest } from '../../support/clients/find-clients.ts';
import { nightly } from '../../support/nightly.ts';

// RECORD=1 re-records the requests that the newest kubectl sends. Review the diff before you commit
// it.

const folder = join(import.meta.dirname, '../../../cluster/kubernetes/http/testing');
const file = join(folder, 'kubectl-requests.txt');
const needsDecoder = ({ requests }: RecordedCommand) =>
  requests.some(({ type }) => type === 'application/vnd.kubernetes.protobuf');
const commands = parseRecording(readFileSync(file, 'utf8'))
  .filter((each) => readsProtobuf() || !needsDecoder(each))
  .map(({ command }) => command);

const releases = process.env.RECORD ? ([newest] as const) : [newest, oldest];

describe.each(releases)('kubectl %s', async (release) => {
  const kubectl = (await findClients(release))?.kubectl;
  const home = mkdtempSync(join(tmpdir(), 'course-kubectl-'));
  const requestsByCommand = new Map<string, RecordedRequest[]>();
  let server: TestServer;
  let requests: RecordedRequest[] = [];

  beforeAll(async () => {
    const test = new TestCluster(await loadReferences(), testAccess);
    test.deploy('web', 2);
    test.advance(10);
    const front = createFrontWithMetrics(test);
    server = await TestServer.open(test, front, ({ method, url, headers, body }, status) => {
      const [[accept = ''] = [], [type = ''] = []] = [headers.accept, headers['content-type']];
      requests.push({ status, method, url, accept, type, body });
    });
  });

  afterAll(() => {
    server.close();
    rmSync(home, { recursive: true });
    const all = [...requestsByCommand].map(([command, commandRequests]) => ({
      command,
      requests: normalizeRequests(commandRequests),
    }));
    if (process.env.RECORD) writeFileSync(file, formatRecording(all));
  });

  // versions.test.ts always tests what differs between the releases.
  const tier = release === newest ? {} : nightly;

  it.skipIf(!kubectl).each(commands)('%s', tier, async (command) => {
    requests = [];
    requestsByCommand.set(command, requests);
    const { line, expectedError } = parseCommand(command);
    const args = (line.match(/'[^']*'|\S+/g) ?? []).map((word) => word.replaceAll("'", ''));
    const options = {
      cwd: join(folder, 'manifests'),
      env: {
        HOME: home,
        KUBECACHEDIR: join(home, 'cache'),
        PATH: process.env.PATH,
        KUBE_EDITOR: 'sed -i s/Limit:.10/&0/',
      },
      timeout: 120_000,
    };
    const run = promisify(execFile)(kubectl!, [`--server=${server.url}`, ...args], options);
    run.child.stdin?.end();
    if (expectedError) return expect(run).rejects.toThrow(expectedError);
    const { stderr } = await run;
    expect(stderr).not.toMatch(/^(error|Error)/m);
  });
});
