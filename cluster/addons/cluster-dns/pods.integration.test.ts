import { text } from 'node:stream/consumers';
import { afterEach, expect, it } from 'vitest';
import { PodNetwork } from '../../runtime/network/pod-network.ts';
import { describeIsolated } from '../../runtime/testing/isolation-modes.ts';
import { TestMachine } from '../../runtime/testing/test-machine.ts';
import type { ResolveName } from './answer-packet.ts';
import { answerDatagrams, answerStream } from './listen.ts';

let testMachine: TestMachine;
afterEach(() => testMachine.close());

const addresses = Array.from({ length: 100 }, (_, i) => `127.244.2.${i}`);

const resolveName: ResolveName = async ({ name, type }) => {
  if (name !== 'db.default.svc.cluster.local')
    return { status: 'NXDOMAIN', answers: [], additionals: [] };
  const answers = type === 'A' ? addresses.map((data) => ({ name, type, data }) as const) : [];
  return { status: 'NOERROR', answers, additionals: [] };
};

describeIsolated('a Pod with its own network', () => {
  it('resolves short names through the cluster DNS, using TCP for a long response', async () => {
    const network = new PodNetwork(() => Promise.reject(new Error('there is no Service')));
    network.setNameServer({
      address: '127.96.0.10',
      answerDatagrams: (socket) => answerDatagrams(socket, resolveName),
      answerStream: (stream) => void answerStream(stream, resolveName),
    });
    testMachine = new TestMachine({ network });
    const uid = testMachine.run({ image: 'pause' });
    await testMachine.waitForEvent('started', `${uid}-0`);
    const script =
      'require("dns").lookup("db", { all: true }, (_, all) => console.log(all?.length))';
    expect(await execInPod(uid, ['node', '-e', script])).toBe('100\n');
  });
});

async function execInPod(uid: string, command: readonly string[]): Promise<string> {
  const at = { node: 'node-1', namespace: 'default', pod: 'web', uid, container: 'app' };
  const streams = { stdin: false, stdout: true, stderr: false, tty: false };
  const terminal = await testMachine.machine.openTerminal({ to: 'exec', at, command, ...streams });
  return text(terminal.stdout);
}
