import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { MachineFault } from '../../grader/index.ts';

/**
 * Throws MachineFault if 127.0.0.1 is unreachable, as it is in some containers. The cluster would
 * start, but no client could connect to it.
 */
export async function checkLoopback(): Promise<void> {
  const server = createServer((socket) => socket.destroy());
  try {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const socket = connect((server.address() as AddressInfo).port, '127.0.0.1');
    await once(socket, 'connect');
    socket.destroy();
  } catch (error) {
    const fix =
      process.platform === 'linux'
        ? 'Bring up its loopback interface: sudo ip link set lo up'
        : 'Bring up its loopback interface: sudo ifconfig lo0 127.0.0.1 up';
    throw new MachineFault(
      `This computer can't reach its own address, 127.0.0.1 (${(error as NodeJS.ErrnoException).code}).`,
      fix,
    );
  } finally {
    server.close();
  }
}
