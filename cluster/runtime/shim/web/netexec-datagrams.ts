import { createSocket } from 'node:dgram';

/**
 * Answers datagrams as `agnhost netexec` does: `hostname`, `echo <words>`, `clientip`.
 * Upstream: kubernetes test/images/agnhost/netexec/netexec.go, startUDPServer.
 */
export function serveDatagrams(hosts: readonly string[], port: number): void {
  for (const host of hosts) {
    const socket = createSocket('udp4');
    socket.on('message', (data, sender) => {
      const [command = '', ...words] = data.toString().trim().split(' ');
      const answers: Readonly<Record<string, string>> = {
        clientip: `${sender.address}:${sender.port}`,
        echo: words.join(' '),
        hostname: process.env.HOSTNAME ?? '',
      };
      const answer = answers[command.toLowerCase()];
      if (answer) socket.send(answer, sender.port, sender.address);
    });
    socket.once('error', ({ message }) => console.error(message));
    socket.bind(port, host);
  }
}
