import { createSocket } from 'node:dgram';
import { containerEnv } from '../container-env.ts';

/**
 * Serves the UDP commands of `agnhost netexec`: `hostname`, `echo <text>` and `clientip`.
 * Upstream: kubernetes test/images/agnhost/netexec/netexec.go, startUDPServer.
 */
export function serveDatagrams(hosts: readonly string[], port: number): void {
  for (const host of hosts) {
    const socket = createSocket('udp4');
    socket.on('message', (data, sender) => {
      const [command = '', ...args] = data.toString().trim().split(' ');
      const replies: Readonly<Record<string, string>> = {
        clientip: `${sender.address}:${sender.port}`,
        echo: args.join(' '),
        hostname: containerEnv.HOSTNAME ?? '',
      };
      const reply = replies[command.toLowerCase()];
      if (reply) socket.send(reply, sender.port, sender.address);
    });
    socket.once('error', ({ message }) => console.error(message));
    socket.bind(port, host);
  }
}
