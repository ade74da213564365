// A daemon for a test to kill. Once its Pods are running, it prints its directory and the PID of
// a detached process, and blocks while one of them is handing it a connection.
import { setImmediate, setTimeout } from 'node:timers/promises';
import { TestMachine } from './test-machine.ts';

const harness = new TestMachine({ isolated: process.argv[2] === 'true' });
const server = harness.run({ image: 'web' });
const hangingPod = harness.run({ image: 'hang' });
const script = `(setsid sh -c 'echo \${$}; exec sleep 600' &); exec sleep 600`;
const detachingPod = harness.run({ command: ['sh', '-c', script] });
while (!(await harness.log(detachingPod))) await setTimeout(20);
const stray = Number(await harness.log(detachingPod));
await harness.get(server, 8080);
await harness.waitForEvent('started', `${hangingPod}-0`);
void harness.get(server, 8080);
await setImmediate();
const forever = new Int32Array(new SharedArrayBuffer(4));
Atomics.wait(forever, 0, 0, 500);
console.log(JSON.stringify({ folder: harness.folder, stray }));
Atomics.wait(forever, 0, 0);
