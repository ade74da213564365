import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { testAccess } from '../../client/fake-access.ts';
import { loadReferences } from '../../client/load-references.ts';
import type { ClusterParts } from '../parts.ts';
import { TestCluster } from '../testing/test-cluster.ts';
import type { ApiFront } from './api-front.ts';
import { createFrontWithMetrics } from './testing/front-with-metrics.ts';
import { readsProtobuf } from './testing/reads-protobuf.ts';
import {
  parseCommand,
  parseRecording,
  type RecordedRequest,
  revisionPlaceholder,
} from './testing/recording.ts';

const read = (file: string) =>
  parseRecording(readFileSync(join(import.meta.dirname, 'testing', file), 'utf8'));
// Those of @kubernetes/client-node 1.4.0 were made by its own calls. It is too large to be here.
const commands = [...read('kubectl-requests.txt'), ...read('client-node-requests.txt')];
const protobuf = 'application/vnd.kubernetes.protobuf';
if (!readsProtobuf())
  console.warn('SKIPPED: requests in protobuf, because their decoder is not here');

let parts: ClusterParts;
beforeAll(async () => {
  parts = await loadReferences();
});

/** What the answer to the last request of a command must say. */
const facts: Readonly<Record<string, object>> = {
  version: { major: '1', minor: '32' },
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

describe('what clients ask is answered as it was when it was recorded', () => {
  let test: TestCluster;
  let front: ApiFront;
  let revision = '0';

  beforeAll(() => {
    test = new TestCluster(parts, testAccess);
    test.deploy('web', 2);
    test.advance(10);
    front = createFrontWithMetrics(test);
  });

  /** As whom a command acts is in no record: it says it itself. */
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
    const fill = (text: string) => text.replace(revisionPlaceholder, revision);
    const answer = front.answer({ method, url: fill(url), headers, body: fill(body) });
    answer.stream?.stop();
    revision = /"resourceVersion":"(\d+)"/.exec(answer.body)?.[1] ?? revision;
    test.advance(2);
    return answer;
  }

  it.each(commands)('$command', ({ command, requests }) => {
    if (!readsProtobuf() && requests.some(({ type }) => type === protobuf)) return;
    const answers = requests.map((request) => ({ ...send(request, command), request }));
    expect(answers.map(({ status }) => status)).toEqual(requests.map(({ status }) => status));
    const [last, fact] = [answers.at(-1), facts[command]];
    const { expectedError } = parseCommand(command);
    // What kubectl refuses by itself, it has found out from good answers.
    if (expectedError && last!.status >= 400) expect(last!.body).toContain(expectedError);
    if (fact) expect(JSON.parse(last!.body)).toMatchObject(fact);
  });
});
