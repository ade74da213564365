// A daemon for a test to kill. Once its Pods are running, it prints its directory and blocks while
// one of them is handing it a connection.
import { setImmediate } from 'node:timers/promises';
import { TestMachine } from './test-machine.ts';

const harness = new TestMachine({ isolated: process.argv[2] === 'true' });
const server = harness.run({ image: 'web' });
const hangingPod = harness.run({ image: 'hang' });
await harness.get(server, 8080);
await harness.waitForEvent('started', `${hangingPod}-0`);
void harness.get(server, 8080);
await setImmediate();
const forever = new Int32Array(new SharedArrayBuffer(4));
Atomics.wait(forever, 0, 0, 500);
console.log(harness.folder);
Atomics.wait(forever, 0, 0);
