import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { reportSkipped } from '../../../test/support/report-skipped.ts';
import { loadReferences } from '../../client/load-references.ts';
import { testAccess } from '../../client/test-access.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import type { ApiFrontend } from './api-frontend.ts';
import { createFrontWithMetrics } from './testing/front-with-metrics.ts';
import { readsProtobuf } from './testing/reads-protobuf.ts';
import {
  parseCommand,
  parseRecording,
  type RecordedRequest,
  revisionPlaceholder,
} from './testing/recording.ts';

const readRecording = (file: string) =>
  parseRecording(readFileSync(join(import.meta.dirname, 'testing', file), 'utf8'));
// The client-node requests were recorded from @kubernetes/client-node 1.4.0, which is too large to
// include.
const commands = [
  ...readRecording('kubectl-requests.txt'),
  ...readRecording('client-node-requests.txt'),
];
const protobuf = 'application/vnd.kubernetes.protobuf';
if (!readsProtobuf()) reportSkipped('requests in protobuf, because their decoder is not here');

const parts = await loadReferences();

/** The expected fields in the response to each command's last request. */
const expectedBodies: Readonly<Record<string, object>> = {
  version: { major: '1', minor: '34' },
  'get deployment web -o yaml': { kind: 'Deployment', spec: { replicas: 2 } },
  'run one --image=busybox --restart=Never': { spec: { restartPolicy: 'Never' } },
  'label deployment web tier=front': { metadata: { labels: { tier: 'front' } } },
  'scale deployment web --replicas=3': { kind: 'Scale', spec: { replicas: 3 } },
  'set image deployment/web nginx=nginx:2': {
    spec: { template: { spec: { containers: [{ name: 'nginx', image: 'nginx:2' }] } } },
  },
  'apply -f bigger-deployment.yaml': { spec: { replicas: 3 } },
  'replace -f deployment.yaml': { spec: { replicas: 2 } },
  'apply -f crontab.yaml': { kind: 'CronTab', spec: { replicas: 1 } },
  'scale database books --replicas=3': { kind: 'Scale', spec: { replicas: 3 } },
  'create token robot': { status: { token: expect.stringMatching(/^[\w-]+\.[\w-]+\.[\w-]+$/) } },
  'auth can-i create pods': { status: { allowed: true } },
  'auth whoami': { status: { userInfo: { username: 'you' } } },
};

describe('recorded client requests get the recorded status codes', () => {
  let cluster: TestCluster;
  let frontend: ApiFrontend;
  let revision = '0';

  beforeAll(() => {
    cluster = new TestCluster(parts, testAccess);
    cluster.deploy('web', 2);
    cluster.advance(10);
    frontend = createFrontWithMetrics(cluster);
  });

  /** Recordings don't include impersonation headers, so derive them from the command's flags. */
  const impersonate = (command: string) => ({
    ...(command.includes('--as=') && { 'impersonate-user': [/--as=(\S+)/.exec(command)![1]!] }),
    'impersonate-group': [...command.matchAll(/--as-group=(\S+)/g)].map(([, group]) => group!),
  });

  function send({ method, url, accept, type, body }: RecordedRequest, command: string) {
    const headers = {
      ...impersonate(command),
      authorization: ['Bearer you'],
      accept: [accept],
      ...(type && { 'content-type': [type] }),
    };
    const fillRevision = (text: string) => text.replace(revisionPlaceholder, revision);
    const response = frontend.handle({
      method,
      url: fillRevision(url),
      headers,
      body: fillRevision(body),
    });
    response.stream?.stop();
    revision = /"resourceVersion":"(\d+)"/.exec(response.body)?.[1] ?? revision;
    cluster.advance(2);
    return response;
  }

  it.each(commands)('$command', ({ command, requests }) => {
    if (!readsProtobuf() && requests.some(({ type }) => type === protobuf)) return;
    const responses = requests.map((request) => ({ ...send(request, command), request }));
    expect(responses.map(({ status }) => status)).toEqual(requests.map(({ status }) => status));
    const last = responses.at(-1);
    const expectedBody = expectedBodies[command];
    const { expectedError } = parseCommand(command);
    // When kubectl raises the error itself, the server's responses were successful.
    if (expectedError && last!.status >= 400) expect(last!.body).toContain(expectedError);
    if (expectedBody) expect(JSON.parse(last!.body)).toMatchObject(expectedBody);
  });
});
