// Listens on each `ip:port` argument, for both TCP and UDP, and replies with that address.
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer } from 'node:net';

for (const address of process.argv.slice(2)) {
  const [ip, port] = address.split(':');
  const tcp = createServer((socket) => socket.on('error', () => {}).write(address));
  await once(tcp.listen(Number(port), ip), 'listening');
  const udp = createSocket('udp4', (_, sender) => udp.send(address, sender.port, sender.address));
  await once(udp.bind(Number(port), ip), 'listening');
}
console.log('open');
