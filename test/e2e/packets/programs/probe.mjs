// Reads [{ ip, protocol, port, times, timeoutMs }] from stdin, and prints each probe's distinct
// outcomes: a server's reply, `reject` or `drop`. The argument is the first UDP source port to use.
import { createSocket } from 'node:dgram';
import { connect } from 'node:net';
import { json } from 'node:stream/consumers';

const resendMs = 500;

// A reused source port would follow its old conntrack entry instead of the rules.
let sourcePort = Number(process.argv[2]);

const probes = await json(process.stdin);
console.log(JSON.stringify(await Promise.all(probes.map(listOutcomes))));

async function listOutcomes(probe) {
  const outcomes = new Set();
  for (let i = 0; i < probe.times && !outcomes.has('drop'); i++) outcomes.add(await send(probe));
  return [...outcomes].sort();
}

function send(probe) {
  return new Promise((resolve) => {
    const finish = (outcome) => {
      clearTimeout(timer);
      close();
      resolve(outcome === 'ECONNREFUSED' ? 'reject' : String(outcome));
    };
    const timer = setTimeout(finish, probe.timeoutMs, 'drop');
    const close = (probe.protocol === 'tcp' ? openTcp : openUdp)(probe, finish);
  });
}

function openTcp({ ip, port }, finish) {
  const socket = connect(port, ip)
    .once('data', finish)
    .on('error', ({ code }) => finish(code));
  // A reset leaves no TIME_WAIT socket to delay a later connection.
  return () => (socket.pending ? socket.destroy() : socket.resetAndDestroy());
}

function openUdp({ ip, port }, finish) {
  const socket = createSocket('udp4', finish).on('error', ({ code }) => finish(code));
  let timer;
  // Sending fails with EPERM for a local drop and a local reject alike. Only ICMP tells them apart.
  // It's repeated because kube-proxy deletes conntrack entries after a sync, which can lose a reply.
  const sendDatagram = () => {
    socket.send('?', () => {});
    timer = setTimeout(sendDatagram, resendMs);
  };
  socket.bind(sourcePort++, () => socket.connect(port, ip, sendDatagram));
  return () => {
    clearTimeout(timer);
    socket.close();
  };
}
