// Opens connections, as many as are asked for, and prints how each of them ended.
// Reads [{ "to": "10.96.0.1", "port": 80, "times": 3 }], gives [["pod-1 saw 192.0.2.2", "refused", "silence"]].
import { connect } from 'node:net';
import { json } from 'node:stream/consumers';

// Enough for the kernel to send its first packet twice.
const patienceMs = 2_000;

const atOnce = 50;

const calls = await json(process.stdin);
console.log(JSON.stringify(await Promise.all(calls.map(endsOf))));

// The first one alone, since what it leaves behind may decide about all others.
async function endsOf({ to, port, times }) {
  const ends = [await endOf(to, port)];
  while (ends.length < times) {
    const together = Math.min(atOnce, times - ends.length);
    ends.push(...(await Promise.all(Array.from({ length: together }, () => endOf(to, port)))));
  }
  return ends;
}

function endOf(host, port) {
  return new Promise((resolve) => {
    let told = '';
    const socket = connect({ host, port, timeout: patienceMs });
    socket.on('data', (data) => {
      told += data;
    });
    socket.on('end', () => resolve(told));
    socket.on('error', ({ code }) => resolve(code === 'ECONNREFUSED' ? 'refused' : code));
    // On a busy machine this program may be late itself: first it has to hear what has arrived in the meantime.
    socket.on('timeout', () => setImmediate(giveUp));
    const giveUp = () => {
      if (!socket.connecting) return;
      socket.destroy();
      resolve('silence');
    };
  });
}
