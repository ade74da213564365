// Replies to each connection with this server's name and the source address that it sees.
import { createServer } from 'node:net';

const [name, port] = process.argv.slice(2);
createServer((socket) => {
  socket.on('error', () => {});
  socket.end(`${name} saw ${socket.remoteAddress}`);
}).listen(Number(port), '0.0.0.0', () => console.log('open'));
