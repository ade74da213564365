// Opens the requested connections and prints the outcome of each. Reads [{ "to": "10.96.0.1",
// "port": 80, "times": 3 }] from stdin and prints [["pod-1 saw 192.0.2.2", "refused", "silence"]].
import { connect } from 'node:net';
import { json } from 'node:stream/consumers';

// Long enough for the kernel to retransmit the SYN once.
const timeoutMs = 2_000;

const concurrency = 50;

const calls = await json(process.stdin);
console.log(JSON.stringify(await Promise.all(calls.map(connectMany))));

// Opens the first connection alone, because the state that it leaves (session affinity) may
// determine all the others.
async function connectMany({ to, port, times }) {
  const outcomes = [await connectOnce(to, port)];
  while (outcomes.length < times) {
    const batchSize = Math.min(concurrency, times - outcomes.length);
    outcomes.push(
      ...(await Promise.all(Array.from({ length: batchSize }, () => connectOnce(to, port)))),
    );
  }
  return outcomes;
}

function connectOnce(host, port) {
  return new Promise((resolve) => {
    let response = '';
    const socket = connect({ host, port, timeout: timeoutMs });
    socket.on('data', (data) => {
      response += data;
    });
    socket.on('end', () => resolve(response));
    socket.on('error', ({ code }) => resolve(code === 'ECONNREFUSED' ? 'refused' : code));
    // On a busy machine this process may itself be late, so handle pending I/O before giving up.
    socket.on('timeout', () => setImmediate(giveUp));
    const giveUp = () => {
      if (!socket.connecting) return;
      socket.destroy();
      resolve('silence');
    };
  });
}
