// A daemon that a test kills. It says when its Pods run, and then stands still while one of them hands it a connection.
import { setImmediate } from 'node:timers/promises';
import { TestMachine } from './test-machine.ts';

const computer = new TestMachine({ isolated: process.argv[2] === 'true' });
const server = computer.run({ image: 'web' });
const deaf = computer.run({ image: 'hang' });
await computer.get(server, 8080);
await computer.hear('started', `${deaf}-0`);
void computer.get(server, 8080);
await setImmediate();
const forever = new Int32Array(new SharedArrayBuffer(4));
Atomics.wait(forever, 0, 0, 500);
console.log(computer.folder);
Atomics.wait(forever, 0, 0);
